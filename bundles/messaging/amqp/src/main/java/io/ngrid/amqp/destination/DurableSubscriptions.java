package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.gateway.Subscription;
import java.util.List;
import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * Creates, replaces and deletes the queues of durable subscriptions for one client, as far as its user may. All methods block, and are
 * safe to repeat. Only the sole holder of a subscription's {@link Claim} may change it.
 */
final class DurableSubscriptions {
    /**
     * What a request for a subscription requires.
     *
     * @param selector in the stored spelling if the subscription exists, so that all its consumers agree on it
     * @param joined the subscription, if it exists as requested
     * @param replaced the subscription with another topic or selector that has to be deleted first
     */
    record Plan(
            String queue,
            Selector selector,
            @Nullable Subscription joined,
            @Nullable Subscription replaced) {}

    /** The subscription has a consumer, which may be just closing. */
    static final class InUse extends RuntimeException {
        private static final long serialVersionUID = 1;

        InUse(SubscriptionId id, String queue) {
            super("The " + id + " was not replaced or deleted, because its queue " + queue
                    + " has a consumer. Stop the consumers"
                    + " that ngrid:queue-info lists; a worker or program counts for a minute after its last call.");
        }
    }

    private final Directory directory;
    private final Client client;
    private final SubscriptionRules rules;

    DurableSubscriptions(Directory directory, Client client) {
        this.directory = directory;
        this.client = client;
        this.rules = new SubscriptionRules(client);
    }

    /** Returns a client's existing subscription, if the user may use it. */
    Subscription find(GatewayNode node, SubscriptionId id, boolean shared) {
        node.catchUp();
        Subscription found = id.among(node.subscriptions())
                .orElseThrow(() -> new Refusal(
                        AmqpError.NOT_FOUND,
                        "No AMQP client has created the durable " + id
                                + ", or an operator has changed it. Only an administrator can delete a declared one."));
        rules.checkUse(id, found, shared);
        return found;
    }

    /** Checks a request without changing anything. */
    Plan plan(GatewayNode node, SubscriptionId id, String topic, Selector selector, boolean shared) {
        node.catchUp();
        List<Subscription> named = id.queues(topic)
                .map(node::subscription)
                .flatMap(Optional::stream)
                .filter(each -> each.topic().equals(topic))
                .toList();
        Subscription own = id.among(named).orElse(null);
        Plan plan;
        if (own == null) {
            plan = onNewTopic(node, id, topic, selector, named.isEmpty() ? adoptable(node, id, topic) : named);
        } else {
            Selector stored = directory.selectors.of(own.settings());
            plan = stored.isSameAs(selector)
                    ? new Plan(own.name(), stored, own, null)
                    : new Plan(own.name(), selector, null, own);
        }
        if (plan.joined() != null) {
            rules.checkUse(id, plan.joined(), shared);
        } else if (node.wasDeletedByOperator(plan.queue())) {
            throw SubscriptionRules.deletedByOperator(
                    id,
                    plan.queue(),
                    topic,
                    Catalog.require(node, Names.ofTopic(topic)).codec(),
                    selector);
        }
        if (plan.replaced() != null) {
            rules.checkDeletion(plan.replaced());
        }
        return plan;
    }

    private List<Subscription> adoptable(GatewayNode node, SubscriptionId id, String topic) {
        Optional<Subscription> declared = id.declaredQueue(topic)
                .flatMap(node::subscription)
                .filter(found -> found.topic().equals(topic) && !found.isOfClient());
        declared.ifPresent(rules::checkAdoption);
        return declared.stream().toList();
    }

    /** Joins a declared subscription, or chooses a free name. Either replaces the client's subscription to another topic. */
    private Plan onNewTopic(
            GatewayNode node, SubscriptionId id, String topic, Selector selector, List<Subscription> declared) {
        Subscription previous = id.among(node.subscriptions()).orElse(null);
        if (declared.isEmpty()) {
            String free = id.queues(topic)
                    .filter(name -> node.queueSettings(name).isEmpty())
                    .findFirst()
                    .orElseThrow(() ->
                            taken(id, id.queue(topic), ", which exists and does not subscribe to the topic. Choose"));
            return new Plan(free, selector, null, previous);
        }
        Subscription joined = declared.getFirst();
        Selector stored = directory.selectors.of(joined.settings());
        if (!selector.isAll() && !(Catalog.selector(joined.settings()).isPresent() && stored.isSameAs(selector))) {
            throw taken(
                    id,
                    joined.name(),
                    ", which was not created by an AMQP client and keeps its own filter. Omit the selector and noLocal, or choose");
        }
        Provenance provenance = joined.provenance();
        boolean isCopy = provenance != null && provenance.kind() == Provenance.Kind.COPY;
        return new Plan(joined.name(), stored, joined, isCopy ? null : previous);
    }

    private static Refusal taken(SubscriptionId id, String queue, String reason) {
        return new Refusal(
                AmqpError.PRECONDITION_FAILED,
                "The " + id + " needs the queue " + queue + reason + " another name for the subscription.");
    }

    /**
     * Makes the subscription exist with this topic and selector, and returns the name of its queue. One with another topic or selector is
     * deleted first, so that a crash never leaves two.
     */
    String subscribe(GatewayNode node, SubscriptionId id, String topic, Selector selector, boolean shared) {
        String codec = Catalog.require(node, Names.ofTopic(topic)).codec();
        Plan plan = plan(node, id, topic, selector, shared);
        Subscription replaced = plan.replaced();
        if (replaced != null) {
            delete(node, id, replaced);
        }
        if (plan.joined() == null) {
            // A replacement keeps the limits that an operator has set.
            QueueSettings settings = replaced != null && replaced.name().equals(plan.queue())
                    ? replaced.settings()
                    : client.policies()
                            .applyTo(QueueSettings.of(plan.queue(), codec)
                                    .with(DeliverySettings.UNSET.withTopic(topic)));
            HeaderFilter filter = HeaderFilter.selector(Selectors.text(selector));
            node.subscribe(
                    settings.with(settings.deliveries().withTopic(topic).withFilter(filter)),
                    rules.provenance(id, shared));
        }
        return plan.queue();
    }

    /** Deletes a queue with its messages, if it belongs to the subscription. Closing a link to a declared one only ends the link. */
    void unsubscribe(GatewayNode node, SubscriptionId id, String queue) {
        node.catchUp();
        id.among(node.subscription(queue).stream().toList()).ifPresent(found -> {
            rules.checkDeletion(found);
            delete(node, id, found);
        });
    }

    private void delete(GatewayNode node, SubscriptionId id, Subscription subscription) {
        String queue = subscription.name();
        if (node.isConsumed(queue) || directory.claims.table(node).isHeld(Claims.ofReaders(queue))) {
            throw new InUse(id, queue);
        }
        try {
            node.unsubscribe(subscription, client.user());
        } catch (NotExecutedException e) {
            node.catchUp();
            if (node.queueSettings(queue).isPresent()) {
                throw e;
            }
        }
    }
}
