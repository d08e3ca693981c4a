package io.ngrid.amqp.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Finds an unset variable that has replaced an empty value. Karaf sees no change in that and delivers no update, but an
 * operator who has set {@code tls.trusted} in this way must learn that clients still need no certificate.
 */
final class UndeliveredEdits implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TaskTimer timer = new TaskTimer("ngrid-amqp-file");
    private volatile Map<String, ?> properties = Map.of();
    private volatile Optional<String> problem = Optional.empty();

    UndeliveredEdits() {
        timer.repeat(INTERVAL.toNanos(), this::check);
    }

    /** Sets the properties with which the file is compared. */
    void delivered(Map<String, ?> latest) {
        properties = latest;
        problem = Optional.empty();
    }

    Optional<String> problem() {
        return problem;
    }

    private void check() {
        try {
            ConfigFile file = new ConfigFile(properties);
            file.otherKeys().forEach(key -> file.read(key, Value.TEXT));
            problem = Optional.empty();
        } catch (ConfigurationException e) {
            problem = Optional.of("etc/" + AmqpFile.NAME + " is not applied: " + SettingException.withoutSource(e));
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
