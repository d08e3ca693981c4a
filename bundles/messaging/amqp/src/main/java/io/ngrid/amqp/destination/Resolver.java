package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.message.Messages;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Finds or creates the destinations that one client names, as far as its roles allow. */
final class Resolver {

    private final Client client;
    private final Consumer<Runnable> checks;

    /** @param checks runs each check of a permission that has to last as long as the destination is used */
    Resolver(Client client, Consumer<Runnable> checks) {
        this.client = client;
        this.checks = checks;
    }

    private void authorize(Permission permission, String address) {
        checks.accept(() -> client.rights().check(permission, address));
    }

    /**
     * Like {@link #resolve}, from the replica alone and without blocking. The result is empty unless the replica shows the destination and
     * allows its use, so a client is refused only after the replica has caught up.
     */
    Optional<QueueSettings> known(@Nullable GatewayNode node, Address given, Permission permission) {
        if (node == null) {
            return Optional.empty();
        }
        Address address = given.unprefixed(node);
        Optional<QueueSettings> found = node.queueSettings(address.qualifiedName());
        try {
            found.ifPresent(queue -> {
                authorizeAddress(address, permission);
                authorizeContent(node, queue, permission);
            });
            return found;
        } catch (Refusal unconfirmed) {
            return Optional.empty();
        }
    }

    /**
     * Blocks, and returns the settings of the queue or topic. The permission is checked before the lookup, so that a refusal does not show what
     * exists. A sender also gets settings for a temporary destination that has ended, which can happen to it at any later time as well.
     */
    QueueSettings resolve(GatewayNode node, Address given, Permission permission) {
        node.catchUp();
        Address address = given.unprefixed(node);
        authorizeAddress(address, permission);
        QueueSettings found = node.queueSettings(address.qualifiedName())
                .or(() -> address.kind() == Address.Kind.UNSPECIFIED
                        ? node.queueSettings(Names.ofTopic(address.name()))
                        : Optional.empty())
                .orElseGet(() -> missing(node, address, permission));
        authorizeContent(node, found, permission);
        return found;
    }

    private QueueSettings missing(GatewayNode node, Address address, Permission permission) {
        if (address.kind() != Address.Kind.TEMPORARY) {
            return new Creation(client, node, permission).create(address);
        } else if (permission == Permission.SEND) {
            return QueueSettings.of(address.name(), Messages.AMQP);
        }
        throw Refusals.gone(address.name());
    }

    private void authorizeAddress(Address address, Permission permission) {
        if (address.kind() != Address.Kind.TEMPORARY) {
            authorize(permission, address.canonical());
        }
        if (address.name().startsWith(Catalog.INTERNAL)) {
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    "Addresses that start with " + Catalog.INTERNAL
                            + " are reserved for the server: choose another one.");
        }
    }

    private void authorizeContent(GatewayNode node, QueueSettings queue, Permission permission) {
        if (queue.deliveries().topic() != null && Names.isTemporary(queue.name())) {
            throw new Refusal(
                    AmqpError.UNAUTHORIZED_ACCESS,
                    queue.name() + " is a subscription, which has no address: use its topic instead.");
        }
        Addresses.sourcesOf(node, queue).forEach(source -> authorize(permission, source));
    }
}
