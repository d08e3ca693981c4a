package io.ngrid.amqp.server;

import static io.ngrid.amqp.message.Addresses.covers;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.Rights;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * The rights of a login under one configuration.
 *
 * @param notices collects the uses of rules that {@code strict.access} would end
 */
record Access(Login login, AmqpConfig config, AccessNotices notices) implements Rights {
    boolean allowsAnything() {
        return login.roles().stream()
                .anyMatch(role -> Arrays.stream(Permission.values())
                        .anyMatch(
                                permission -> !config.patterns(role, permission).isEmpty()));
    }

    @Override
    public boolean allows(Permission permission, String address) {
        if (login.roles().stream()
                .anyMatch(role -> covers(config.strictPatterns(role, permission), address)
                        && covers(config.patterns(role, permission), address))) {
            return true;
        }
        Optional<String> lenient = login.roles().stream()
                .filter(role -> covers(config.patterns(role, permission), address))
                .findFirst();
        lenient.ifPresent(role -> notices.needsPatterns(key(role, permission), config.patterns(role, permission)));
        return lenient.isPresent();
    }

    @Override
    public void check(Permission permission, String address) {
        if (!allows(permission, address)) {
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "User " + Printable.value(login.user()) + " lacks the permission " + Value.word(permission)
                            + " for "
                            + Printable.value(address) + ": add the address to " + key("ROLE", permission)
                            + " for one of the user's roles");
        }
    }

    @Override
    public void checkIfStrict(Permission permission, String address) {
        if (config.strictAccess()) {
            check(permission, address);
        } else if (!allows(permission, address)) {
            login.roles().stream()
                    .sorted()
                    .filter(role -> !config.patterns(role, permission).isEmpty())
                    .findFirst()
                    .ifPresent(role -> {
                        notices.needsPatterns(key(role, permission), config.patterns(role, permission));
                        notices.needsPatterns(key(role, permission), List.of(Addresses.toName(address)));
                    });
        }
    }

    @Override
    public void refuseIfStrict(Refusal refusal, String note) {
        if (config.strictAccess()) {
            throw refusal;
        }
        notices.note(note);
    }

    @Override
    public boolean autoCreate() {
        return config.autoCreate();
    }

    private static String key(String role, Permission permission) {
        return "role." + role + "." + Value.word(permission);
    }
}
