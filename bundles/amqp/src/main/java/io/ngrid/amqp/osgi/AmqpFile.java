package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of {@code io.ngrid.amqp.cfg}.
 *
 * @param settings the values that are not empty, by key
 */
record AmqpFile(Map<String, String> settings) {
    static final String NAME = "io.ngrid.amqp.cfg";
    static final String REALM = "realm";

    /** Omits what Configuration Admin, File Install and Karaf add. */
    static AmqpFile of(Dictionary<String, ?> properties) {
        Map<String, String> settings = new TreeMap<>();
        for (String key : Collections.list(properties.keys())) {
            String value = String.valueOf(properties.get(key)).strip();
            if (!value.isEmpty() && !key.matches("(service|felix|org\\.apache\\.karaf)\\..*")) {
                settings.put(key.toLowerCase(Locale.ROOT), value);
            }
        }
        return new AmqpFile(settings);
    }

    /** Throws {@link io.ngrid.api.ConfigurationException} for an unknown key or an invalid value. */
    AmqpConfig parse() {
        Map<String, String> others = new TreeMap<>(settings);
        others.remove(REALM);
        return AmqpConfig.builder()
                .authenticator(new JaasAuthenticator(settings.getOrDefault(REALM, "karaf")))
                .settings(others)
                .build();
    }
}
