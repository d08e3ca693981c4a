package io.ngrid.services;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.Names;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** The settings in the service properties of a {@link io.ngrid.api.ClusterSingleton}. */
record SingletonSettings(String name, Duration lease) {
    /** The property that makes a service a singleton. */
    static final String NAME = "ngrid.singleton";

    private static final Value<Duration> LEASE = new Value<>(Value.DURATION.allowed() + ", 1s to 1h", text -> {
        Duration lease = Value.DURATION.reader().apply(text);
        if (lease.compareTo(DistributedLock.MIN_LEASE) < 0 || lease.compareTo(DistributedLock.MAX_LEASE) > 0) {
            throw new IllegalArgumentException("not allowed: " + text);
        }
        return lease;
    });

    /**
     * Parses the settings.
     *
     * @param source identifies the service in error messages
     * @throws io.ngrid.api.ConfigurationException if a property is invalid or unknown
     */
    static SingletonSettings of(Map<String, ?> properties, String source) {
        Map<String, Object> relevant = new TreeMap<>(properties);
        relevant.keySet().removeIf(key -> !key.startsWith("ngrid."));
        relevant.put("service.pid", source); // ConfigFile reports this as the source of errors
        ConfigFile file = new ConfigFile(relevant);
        String name = file.read(NAME, Value.text("name of a singleton").map(text -> Names.check("singleton", text)));
        if (name == null) {
            throw file.refused(NAME, "", "name of a singleton");
        }
        Duration lease = file.read("ngrid.lease", LEASE, DistributedLock.DEFAULT_LEASE);
        file.refuseOtherKeys();
        return new SingletonSettings(name, lease);
    }
}
