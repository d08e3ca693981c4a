package io.ngrid.spi.settings;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.Names;
import io.ngrid.api.SingletonRegistration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings in the service properties of a {@link io.ngrid.api.ClusterSingleton}. */
public record SingletonSettings(String name, Duration lease, Duration shutdownGrace) {
    /** The property that makes a service a singleton. */
    public static final String NAME = "ngrid.singleton";

    private static final String LEASE_KEY = "ngrid.lease";
    private static final String GRACE_KEY = "ngrid.shutdown.grace";

    /** All properties, with their descriptions. */
    public static final List<ConfigKey<?>> KEYS = List.of(
            ConfigKey.readSeparately(NAME).described("The name of the singleton and its lock."),
            ConfigKey.readSeparately(LEASE_KEY).described("The time until the singleton moves after its process dies."),
            ConfigKey.readSeparately(GRACE_KEY).described("The time until the method stop is interrupted."));

    private static final Value<Duration> LEASE =
            ListenerSettings.duration(DistributedLock.MIN_LEASE, DistributedLock.MAX_LEASE, "1s to 1h");
    private static final Value<Duration> GRACE =
            ListenerSettings.duration(Duration.ZERO, ConsumerSettings.MAX_SHUTDOWN_GRACE, "0s to 1h");

    /**
     * Parses the settings.
     *
     * @param source identifies the service in error messages
     * @throws io.ngrid.api.ConfigurationException if a property is invalid or unknown
     */
    public static SingletonSettings of(Map<String, ?> properties, String source) {
        Map<String, Object> relevant = new TreeMap<>(properties);
        relevant.keySet().removeIf(key -> !key.startsWith("ngrid."));
        relevant.put("service.pid", source); // ConfigFile reports this as the source of errors
        ConfigFile file = new ConfigFile(relevant);
        String name = file.read(NAME, Value.freeText("name of a singleton").map(Names::checkLock));
        if (name == null) {
            throw file.refused(NAME, "", "name of a singleton");
        }
        Duration lease = file.read(LEASE_KEY, LEASE, DistributedLock.DEFAULT_LEASE);
        Duration grace = file.read(GRACE_KEY, GRACE, SingletonRegistration.DEFAULT_SHUTDOWN_GRACE);
        file.refuseOtherKeys();
        return new SingletonSettings(name, lease, grace);
    }
}
