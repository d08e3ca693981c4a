package io.ngrid.amqp;

import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.settings.ConfigFile;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The patterns of each role and permission. */
final class Grants {
    private static final Map<String, Set<Permission>> BUILT_IN =
            Map.of("admin", Set.of(Permission.values()), "manager", Set.of(Permission.SEND, Permission.CONSUME));

    private static final Pattern KEY = Pattern.compile(
            Stream.of(Permission.values())
                    .map(Permission::name)
                    .collect(Collectors.joining("|", "role\\.(.+)\\.(", ")")),
            Pattern.CASE_INSENSITIVE);

    private record Grant(String role, Permission permission) {}

    private final Map<Grant, List<String>> granted = new HashMap<>();

    /** Replaces the patterns of a role. */
    void put(String role, Permission permission, List<String> patterns) {
        granted.put(new Grant(canonical(role), permission), patterns);
    }

    /** Reads the key of a permission, and refuses any other key. */
    void read(ConfigFile file, String key) {
        Matcher role = KEY.matcher(key);
        if (!role.matches()) {
            // Without the value, which may be a password.
            throw file.error(key, "is not a setting of the AMQP server: correct its spelling, or remove it", null);
        }
        Permission permission = Permission.valueOf(role.group(2).toUpperCase(Locale.ROOT));
        put(role.group(1), permission, file.read(key, AmqpSettings.PATTERNS, List.of()));
    }

    /** A setting for {@code ADMIN} also applies to {@code admin}, as all keys ignore case, but not the reverse. */
    List<String> patterns(String role, Permission permission) {
        List<String> own = granted.get(new Grant(canonical(role), permission));
        return own != null
                ? own
                : granted.getOrDefault(new Grant(role.toUpperCase(Locale.ROOT), permission), builtIn(role, permission));
    }

    /** Returns a copy, after it has checked the patterns. */
    Grants validated() {
        granted.forEach((grant, patterns) -> {
            if (grant.permission() != Permission.LOCK) { // the name of a lock can be any text
                AmqpConfig.checkPatterns(
                        lowerCase("role." + grant.role() + "."
                                + grant.permission().name()),
                        patterns);
            }
        });
        Grants copy = new Grants();
        copy.granted.putAll(granted);
        return copy;
    }

    private static List<String> builtIn(String role, Permission permission) {
        return BUILT_IN.getOrDefault(role, Set.of()).contains(permission) ? List.of("*") : List.of();
    }

    /** All other spellings of a built-in name are one role of their own. */
    private static String canonical(String role) {
        String lower = lowerCase(role);
        return BUILT_IN.containsKey(lower) && !lower.equals(role) ? role.toUpperCase(Locale.ROOT) : lower;
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
