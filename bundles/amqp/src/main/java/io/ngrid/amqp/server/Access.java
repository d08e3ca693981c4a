package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Printable;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * Who has logged in, and what the roles allow.
 *
 * @param credential the {@link LocalLogin} that was used, if any
 */
record Access(
        String user,
        Set<String> roles,
        AmqpConfig config,
        @Nullable LocalLogin credential) {
    Access {
        roles = Set.copyOf(roles);
    }

    /** Whether any role has any permission. A realm may have many users who have nothing to do with messaging. */
    boolean allowsAnything() {
        return roles.stream()
                .anyMatch(role -> Arrays.stream(Permission.values())
                        .anyMatch(
                                permission -> !config.patterns(role, permission).isEmpty()));
    }

    boolean allows(Permission permission, String address) {
        for (String role : roles) {
            for (String pattern : config.patterns(role, permission)) {
                if (matches(pattern, address)) {
                    return true;
                }
            }
        }
        return false;
    }

    void check(Permission permission, String address) {
        if (!allows(permission, address)) {
            String verb = permission.name().toLowerCase(Locale.ROOT);
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "User " + Printable.value(user) + " lacks the permission " + verb + " for "
                            + Printable.value(address) + ": add the address to role.ROLE." + verb
                            + " for one of the user's roles");
        }
    }

    /** Matches without backtracking: the earliest occurrence of each literal part leaves the most for the others. */
    static boolean matches(String pattern, String address) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return pattern.equals(address);
        }
        if (!address.regionMatches(0, pattern, 0, star)) {
            return false;
        }
        int position = star;
        for (int next = pattern.indexOf('*', star + 1); next >= 0; next = pattern.indexOf('*', star + 1)) {
            int found = address.indexOf(pattern.substring(star + 1, next), position);
            if (found < 0) {
                return false;
            }
            position = found + next - star - 1;
            star = next;
        }
        String last = pattern.substring(star + 1);
        return address.length() - last.length() >= position && address.endsWith(last);
    }
}
