package io.ngrid.jms;

import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The content of {@code io.ngrid.jms.cfg} or of a named factory's file, which the bundles of both JMS APIs read.
 *
 * @param name the name of this bundle's factory
 * @param roles the roles of the connections that name no user
 * @param idleMax how many closed connections of a bundle are kept for reuse
 * @param options the options of Qpid JMS, without their prefix, in the order in which they apply
 */
record JmsSettings(String name, Set<String> roles, int idleMax, Map<String, String> options) {
    static final boolean JAKARTA = ConnectionFactory.class.getName().startsWith("jakarta");
    static final String NAME_KEY = JAKARTA ? "jakarta.name" : "name";
    private static final String ROLES = "roles";
    private static final Set<String> ADMIN = Set.of("admin");
    private static final Value<List<String>> ROLE_NAMES = Value.list("names of roles, separated by commas", ",;");

    /** Throws {@link io.ngrid.api.ConfigurationException} for an unknown key or an invalid value. */
    static JmsSettings parse(ConfigFile file) {
        return parse(file, name(file, "name", "ngrid"), "ngrid-jakarta");
    }

    /** A named factory has no default roles, so that a forgotten line does not grant those of an administrator. */
    static JmsSettings parseNamed(ConfigFile file) {
        for (String key : List.of("name", ROLES)) {
            if (file.read(key, Value.TEXT) == null) {
                throw file.error(key, "is missing or empty; a named factory needs both name and roles", null);
            }
        }
        String name = name(file, "name", "");
        return parse(file, name, name + "-jakarta");
    }

    private static JmsSettings parse(ConfigFile file, String name, String defaultJakartaName) {
        String jakartaName = name(file, "jakarta.name", defaultJakartaName);
        Set<String> roles = roles(file);
        int idleMax = file.read("pool.idle.max", Value.number(0, 999).map(Math::toIntExact), 8);
        return new JmsSettings(JAKARTA ? jakartaName : name, roles, idleMax, QpidOptions.read(file));
    }

    private static String name(ConfigFile file, String key, String defaultName) {
        Value<String> kind = Value.text("the characters A-Z a-z 0-9 . _ -");
        String name = file.read(key, kind, defaultName);
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw file.refused(key, name, kind.allowed());
        }
        return name;
    }

    /** Rejects an edit that selects the default role by omitting the key, as a half-written file does. */
    static void refuseLostRoles(ConfigFile previous, ConfigFile next) {
        if (previous.has(ROLES)
                && !next.has(ROLES)
                && !previous.delivered(ROLES).equals("admin")) {
            throw next.error(
                    ROLES, "is missing, and its default grants more; restore the line, or write roles = admin", null);
        }
    }

    private static Set<String> roles(ConfigFile file) {
        List<String> names = file.read(ROLES, ROLE_NAMES);
        if (names != null && !names.isEmpty()) {
            return Set.copyOf(names);
        }
        if (!file.delivered(ROLES).isEmpty()) {
            throw file.refused(ROLES, file.delivered(ROLES), ROLE_NAMES.allowed());
        }
        if (file.has(ROLES)) {
            throw file.error(ROLES, "is empty; name the roles, as in roles = admin", null);
        }
        return ADMIN;
    }
}
