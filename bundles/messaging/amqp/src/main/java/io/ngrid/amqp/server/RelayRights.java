package io.ngrid.amqp.server;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.api.Names;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rights of a login as the relay of a node asks for them. A pattern covers the same queues and topics as it does for AMQP. */
record RelayRights(Access access, GatewayNode node) implements ClientRights {
    @Override
    public boolean allows(Use use, String name) {
        return switch (use) {
            case READ, WRITE, LOCK -> access.allowsName(permission(use), name);
            case SEND, CONSUME, CREATE, MANAGE ->
                !Names.unqualified(name).isEmpty() && access.allows(permission(use), address(name));
        };
    }

    @Override
    public @Nullable String obstacle(Use use, String queue) {
        Optional<QueueSettings> found = node.queueSettings(queue);
        if (use == Use.CREATE) {
            return found.isPresent() || access.autoCreate()
                    ? null
                    : "It does not exist, and auto.create is off: ask an administrator to create it";
        }
        try {
            found.ifPresent(settings ->
                    Addresses.sourcesOf(node, settings).forEach(source -> access.check(permission(use), source)));
            return null;
        } catch (Refusal | NodeClosedException e) {
            return e.getMessage();
        }
    }

    private static String address(String name) {
        return Addresses.toAddress(Names.unqualified(name));
    }

    private static Permission permission(Use use) {
        return switch (use) {
            case SEND -> Permission.SEND;
            case CONSUME -> Permission.CONSUME;
            case CREATE -> Permission.CREATE;
            case MANAGE -> Permission.MANAGE;
            case READ -> Permission.READ;
            case WRITE -> Permission.WRITE;
            case LOCK -> Permission.LOCK;
        };
    }
}
