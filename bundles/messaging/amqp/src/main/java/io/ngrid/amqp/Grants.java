package io.ngrid.amqp;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The patterns of each role and permission. */
final class Grants {
    private static final Map<String, Set<Permission>> BUILT_IN =
            Map.of("admin", Set.of(Permission.values()), "manager", Set.of(Permission.SEND, Permission.CONSUME));

    private record Grant(String role, Permission permission) {}

    private final Map<Grant, List<String>> granted = new HashMap<>();

    /** Replaces the patterns of a role. */
    void put(String role, Permission permission, List<String> patterns) {
        granted.put(new Grant(canonical(role), permission), patterns);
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
        granted.forEach((grant, patterns) -> AmqpConfig.checkedPatterns(
                lowerCase("role." + grant.role() + "." + grant.permission().name()), patterns));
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
