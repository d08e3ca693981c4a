package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.message.Messages;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.VirtualTopics;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Creates a destination on its first use, together with the queue or topic that its name implies.
 *
 * @param use what the client is about to do with it
 */
record Creation(Client client, GatewayNode node, Permission use) {
    /** Composite destinations, destination options and wildcards, as ActiveMQ and Artemis write them. */
    private static final Pattern FOREIGN_SYNTAX = Pattern.compile(",|\\?[\\w.]{1,100}=|(^|\\.)[*>#]($|\\.)");

    /** Blocks. A client that lacks any permission creates nothing. */
    QueueSettings create(Address address) {
        check(address);
        return createChecked(address);
    }

    private void check(Address address) {
        Optional<Address> topic = virtualTopic(address);
        topic.ifPresent(source -> client.rights().check(Permission.CONSUME, source.canonical()));
        boolean enabled = client.rights().autoCreate();
        if (!enabled || !client.rights().allows(Permission.CREATE, address.canonical())) {
            String kind = address.kind() == Address.Kind.TOPIC ? "topic" : "queue";
            throw new Refusal(
                    enabled ? AmqpError.UNAUTHORIZED_ACCESS : AmqpError.NOT_FOUND,
                    "There is no " + kind + " " + Printable.value(address.text()) + ", and "
                            + (enabled
                                    ? "user " + Printable.value(client.user()) + " may not create it"
                                    : "auto.create is off")
                            + ". An administrator can create it with ngrid:" + kind + "-create --codec " + Messages.AMQP
                            + " "
                            + topic.map(source -> "--topic " + source.name() + " ")
                                    .orElse("") + address.name());
        }
        if (FOREIGN_SYNTAX.matcher(address.text()).find()) {
            throw new Refusal(
                    AmqpError.NOT_FOUND,
                    "There is no destination " + Printable.value(address.text())
                            + ", and addresses cannot have wildcards, lists or options. If the name is meant literally, an"
                            + " administrator can create it as " + address.name() + ".");
        }
        if (Addresses.withoutPrefix(node, address.canonical(), address.kind() == Address.Kind.TOPIC) != null) {
            // It would take over the address of the destination without the prefix.
            throw new Refusal(
                    AmqpError.NOT_FOUND,
                    "There is no destination " + Printable.value(address.text())
                            + ". Remove the repeated or escaped prefix from its address.");
        }
        origin(address).or(() -> topic).ifPresent(implied -> {
            client.rights().check(use, implied.canonical());
            if (node.queueSettings(implied.qualifiedName()).isEmpty()) {
                check(implied);
            }
        });
    }

    private QueueSettings createChecked(Address address) {
        origin(address).ifPresent(this::findOrCreate);
        String name = address.qualifiedName();
        QueueSettings settings = virtualTopic(address)
                .map(topic -> QueueSettings.of(name, findOrCreate(topic).codec())
                        .with(DeliverySettings.UNSET.withTopic(topic.name())))
                .orElse(QueueSettings.of(name, Messages.AMQP));
        QueueSettings created = Catalog.create(
                node, origin(address).isPresent() ? settings : client.policies().applyTo(settings));
        node.auditCreation(name, client.user());
        return created;
    }

    private QueueSettings findOrCreate(Address address) {
        return node.queueSettings(address.qualifiedName()).orElseGet(() -> createChecked(address));
    }

    private static Optional<Address> origin(Address letters) {
        return Catalog.impliedOrigin(letters.qualifiedName())
                .map(name -> new Address(Addresses.toAddress(name), Address.Kind.QUEUE));
    }

    private static Optional<Address> virtualTopic(Address queue) {
        return VirtualTopics.topicOf(queue.canonical())
                .filter(topic -> queue.kind() != Address.Kind.TOPIC)
                .map(topic -> new Address(topic, Address.Kind.TOPIC));
    }
}
