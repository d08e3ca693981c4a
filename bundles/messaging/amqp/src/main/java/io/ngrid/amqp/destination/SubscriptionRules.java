package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.Printable;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.gateway.Subscription;
import java.util.Objects;
import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Checks the permissions of one client's user for durable subscriptions. A failed check throws a {@link Refusal}. Thread-safe.
 * No method blocks.
 */
final class SubscriptionRules {
    private final Client client;
    private final String user;

    SubscriptionRules(Client client) {
        this.client = client;
        String name = client.user();
        this.user = name.length() <= Provenance.MAX_USER ? name : Digests.shorten(name, Provenance.MAX_USER, name);
    }

    /** Returns the provenance to store with a subscription that this client creates. */
    Provenance provenance(SubscriptionId id, boolean shared) {
        String clientId = id.name().isEmpty() ? "" : Objects.requireNonNullElse(id.clientId(), "");
        return new Provenance(
                shared ? Provenance.Kind.SHARED : Provenance.Kind.UNSHARED,
                user,
                shortened(clientId),
                shortened(id.name()));
    }

    private static String shortened(String text) {
        return text.length() <= Provenance.MAX_USER
                ? text
                : text.substring(0, text.offsetByCodePoints(0, Provenance.MAX_USER / 2 - 2)) + "...";
    }

    /**
     * Checks that the user may consume from an existing subscription. The permission for the topic suffices for another user's
     * subscription only if it was created as shared, and the client also requests it as {@code shared}.
     */
    void checkUse(SubscriptionId id, Subscription subscription, boolean shared) {
        if (id.declaredQueue(subscription.topic()).equals(Optional.of(subscription.name()))) {
            client.rights().check(Permission.CONSUME, Addresses.toAddress(subscription.name()));
        }
        Provenance provenance = subscription.provenance();
        check(subscription, shared && provenance != null && provenance.kind() == Provenance.Kind.SHARED);
    }

    /** Checks that the client may join the subscription that is declared for its ID. Any client can choose any ID, so the topic does not suffice. */
    void checkAdoption(Subscription declared) {
        client.rights().check(Permission.CONSUME, Addresses.toAddress(declared.name()));
    }

    void checkDeletion(Subscription subscription) {
        check(subscription, false);
    }

    /** A subscription of another creator also requires the permission for its own name. */
    private void check(Subscription subscription, boolean topicSuffices) {
        client.rights().check(Permission.CONSUME, Addresses.toAddress(subscription.topic()));
        Provenance provenance = subscription.provenance();
        boolean mayBeOwn = provenance == null
                ? subscription.isOfClient()
                : provenance.user().equals(user);
        if (!topicSuffices && !mayBeOwn) {
            client.rights().check(Permission.CONSUME, Addresses.toAddress(subscription.name()));
        }
    }

    /** A client must not recreate a subscription that an operator has deleted. */
    static Refusal deletedByOperator(SubscriptionId id, String queue, String topic, String codec, Selector selector) {
        // Within double quotes, Karaf's shell still interprets these three characters.
        String text = Selectors.text(selector).replaceAll("[\\\\\"$]", "\\\\$0");
        // The shell would not turn an escaped tab or line break back into that character.
        String command = !Printable.of(text).equals(text)
                ? "the Java API, as the queue " + queue
                : "ngrid:queue-create --codec " + codec + " --topic " + topic
                        + (selector.isAll() ? "" : " --filter \"selector(" + text + ")\"") + " " + queue;
        return new Refusal(
                AmqpError.NOT_FOUND,
                "An operator has deleted the " + id + ". Choose another name, or let an administrator"
                        + " create it again with " + command + ", and grant consume on that name.");
    }
}
