package io.ngrid.amqp.server;

import static io.ngrid.amqp.message.Addresses.covers;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.Rights;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.Value;
import java.util.Arrays;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** The rights of a login under one configuration. */
record Access(Login login, AmqpConfig config) implements Rights {
    boolean allowsAnything() {
        return login.roles().stream()
                .anyMatch(role -> Arrays.stream(Permission.values())
                        .anyMatch(
                                permission -> !config.patterns(role, permission).isEmpty()));
    }

    @Override
    public boolean allows(Permission permission, String address) {
        return login.roles().stream().anyMatch(role -> covers(config.patterns(role, permission), address));
    }

    @Override
    public void check(Permission permission, String address) {
        if (!allows(permission, address)) {
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "User " + Printable.value(login.user()) + " lacks the permission " + Value.word(permission)
                            + " for "
                            + Printable.value(address) + ": add the address to role.ROLE." + Value.word(permission)
                            + " for one of the user's roles");
        }
    }

    @Override
    public boolean autoCreate() {
        return config.get(AmqpSettings.AUTO_CREATE);
    }
}
