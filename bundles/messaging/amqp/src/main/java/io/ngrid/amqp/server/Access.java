package io.ngrid.amqp.server;

import static io.ngrid.amqp.message.Addresses.covers;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.link.Rights;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Wildcards;
import io.ngrid.spi.settings.Value;
import java.util.Arrays;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** The rights of a login under one configuration. */
record Access(Login login, AmqpConfig config) implements Rights {
    /** Whether the user has a permission that AMQP can use. */
    boolean allowsAmqp() {
        return hasAnyOf(Permission.SEND, Permission.CONSUME, Permission.CREATE);
    }

    boolean allowsAnything() {
        return hasAnyOf(Permission.values());
    }

    private boolean hasAnyOf(Permission... permissions) {
        return Arrays.stream(permissions)
                .anyMatch(permission -> patterns(permission).findAny().isPresent());
    }

    /** Whether one of the user's roles has the permission for a map or lock, whose name has no escapes. */
    boolean allowsName(Permission permission, String name) {
        return patterns(permission).anyMatch(pattern -> Wildcards.matches(pattern, name));
    }

    private Stream<String> patterns(Permission permission) {
        return login.roles().stream().flatMap(role -> config.patterns(role, permission).stream());
    }

    /** The reason for closing a connection that the user's permissions no longer allow. */
    Refusal noneLeft() {
        return new Refusal(
                AmqpError.UNAUTHORIZED_ACCESS,
                "User " + Printable.value(login.user())
                        + " has no permission any more: set role.ROLE.send or role.ROLE.consume");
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
