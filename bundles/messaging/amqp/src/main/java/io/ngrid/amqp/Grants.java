package io.ngrid.amqp;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The patterns of each role and permission, both with and without {@code strict.access}. */
final class Grants {
    private static final Map<String, Set<Permission>> BUILT_IN =
            Map.of("admin", Set.of(Permission.values()), "manager", Set.of(Permission.SEND, Permission.CONSUME));

    private record Grant(String role, Permission permission) {}

    private final Map<Grant, List<String>> lenient = new HashMap<>();
    private final Map<Grant, List<String>> strict = new HashMap<>();

    /** Replaces the patterns of a role. */
    void put(String role, Permission permission, List<String> patterns) {
        lenient.put(new Grant(lowerCase(role), permission), patterns);
        strict.put(new Grant(strictName(role), permission), patterns);
    }

    /** Records a setting without a value, which selects the default unless access is strict. */
    void putEmpty(String role, Permission permission) {
        strict.put(new Grant(strictName(role), permission), List.of());
    }

    List<String> lenient(String role, Permission permission) {
        return lenient.getOrDefault(new Grant(lowerCase(role), permission), builtIn(lowerCase(role), permission));
    }

    /** A setting for {@code ADMIN} also applies to {@code admin}, as all keys ignore case, but not the reverse. */
    List<String> strict(String role, Permission permission) {
        List<String> own = strict.get(new Grant(strictName(role), permission));
        return own != null
                ? own
                : strict.getOrDefault(new Grant(role.toUpperCase(Locale.ROOT), permission), builtIn(role, permission));
    }

    /** Returns a copy, after it has checked the patterns. */
    Grants validated() {
        lenient.forEach((grant, patterns) -> AmqpConfig.checkedPatterns(
                "role." + grant.role() + "." + lowerCase(grant.permission().name()), patterns));
        Grants copy = new Grants();
        copy.lenient.putAll(lenient);
        copy.strict.putAll(strict);
        return copy;
    }

    private static List<String> builtIn(String role, Permission permission) {
        return BUILT_IN.getOrDefault(role, Set.of()).contains(permission) ? List.of("*") : List.of();
    }

    /** All other spellings of a built-in name are one role of their own. */
    private static String strictName(String role) {
        String lower = lowerCase(role);
        return BUILT_IN.containsKey(lower) && !lower.equals(role) ? role.toUpperCase(Locale.ROOT) : lower;
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
