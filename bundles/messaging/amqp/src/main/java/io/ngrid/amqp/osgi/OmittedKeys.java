package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Finds the keys whose removal would widen access. Karaf can read a file while it is being written, and some defaults are permissive. */
record OmittedKeys(AmqpFile previous, AmqpFile next) {
    /** Throws {@link ConfigurationException} with the lines that select those defaults on purpose. */
    void refuseIfWidening() {
        ConfigFile file = new ConfigFile(next.settings());
        List<String> lines = new ArrayList<>();
        for (String key : new ConfigFile(previous.settings()).otherKeys()) {
            // A line that is cut off has no value. Only the TLS keys have no other way to select their default.
            if (!file.has(key) || (file.delivered(key).isEmpty() && !key.matches("(?i)tls\\..*"))) {
                widerDefault(key).ifPresent(value -> lines.add((key + " = " + value).strip()));
            }
        }
        if (!next.namesRealm() && !Objects.equals(previous.needingRestart().get("realm"), AmqpFile.DEFAULT_REALM)) {
            lines.add("realm = " + AmqpFile.DEFAULT_REALM);
        }
        if (!lines.isEmpty()) {
            throw new ConfigurationException(
                    "it has lost keys whose defaults allow more. Restore them, or add these lines to allow that on purpose: "
                            + String.join("; ", lines));
        }
    }

    private Optional<String> widerDefault(String key) {
        AmqpConfig before = previous.config();
        AmqpConfig after = next.config();
        String name = key.toLowerCase(Locale.ROOT);
        return switch (name) {
            case "auto.create" -> when(!before.get(AmqpSettings.AUTO_CREATE), "true");
            case "port" ->
                when(before.get(AmqpSettings.PORT) == AmqpConfig.OFF, String.valueOf(after.get(AmqpSettings.PORT)));
            case "login.check.interval" ->
                when(
                        !before.get(AmqpSettings.LOGIN_CHECK_INTERVAL).isZero()
                                && before.get(AmqpSettings.LOGIN_CHECK_INTERVAL)
                                                .compareTo(after.get(AmqpSettings.LOGIN_CHECK_INTERVAL))
                                        < 0,
                        Printable.duration(after.get(AmqpSettings.LOGIN_CHECK_INTERVAL)));
            case "tls.certificate", "tls.trusted", "tls.protocols", "tls.ciphers" ->
                when(previous.needingRestart().containsKey(name), "");
            default -> Optional.empty();
        };
    }

    private static Optional<String> when(boolean widens, String value) {
        return widens ? Optional.of(value) : Optional.empty();
    }
}
