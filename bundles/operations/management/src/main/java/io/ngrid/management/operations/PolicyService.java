package io.ngrid.management.operations;

import static io.ngrid.spi.settings.Settings.QUEUE;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.content.Catalog;
import io.ngrid.management.status.Gateways;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.gateway.VirtualTopics;
import io.ngrid.spi.selector.Publication;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.NodeStatus.QueueView;
import io.ngrid.spi.view.RefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The policy operations of one actor. */
public record PolicyService(NodeAdmin view, Gateways gateways, Audit audit) implements PolicyOperations {
    private Policies policies() {
        return gateways.policies()
                .orElseThrow(() -> new NotFoundException(
                        "this node has no AMQP server, and so no policies; use a node with the feature ngrid-amqp"));
    }

    @Override
    public List<Policy> list() {
        return policies().list();
    }

    /** Taking the lock is a write, so that the ages of elements are current even in an idle cluster. */
    @Override
    public List<Change> preview(String queues) {
        Policies policies = policies();
        return new SettingsLock(view).run(() -> {
            GatewayNode node = ((GatewayHost) view.managedNode()).gateway();
            List<Change> changes = new ArrayList<>();
            for (QueueView queue : view.statusNow().queues()) {
                boolean named = PolicyOperations.matches(queues, queue.name());
                String topic = queue.settings().topic();
                if (named || (topic != null && PolicyOperations.matches(queues, topic))) {
                    node.queueSettings(queue.name())
                            .filter(settings -> node.origin(queue.name()).isEmpty() && mayBeOfClient(node, settings))
                            .flatMap(settings -> policies.of(settings)
                                    .flatMap(policy -> change(node, queue, settings, policy, named)))
                            .ifPresent(changes::add);
                }
            }
            return changes;
        });
    }

    /** Only subscriptions record their creator. Clients give the codec of whole messages to every other queue. */
    private static boolean mayBeOfClient(GatewayNode node, QueueSettings queue) {
        return queue.deliveries().policy() != null
                || node.subscription(queue.name())
                        .map(found -> found.isOfClient()
                                || VirtualTopics.topicOf(queue.name()).isPresent())
                        .orElse(queue.codec().equals(Publication.MESSAGE_CODEC));
    }

    private static Optional<Change> change(
            GatewayNode node, QueueView queue, QueueSettings before, Policy policy, boolean named) {
        QueueSettings after = policy.applyTo(before);
        if (after.equals(before)) {
            return Optional.empty();
        }
        long size = queue.size()
                + queue.deliveries().inFlight()
                + queue.deliveries().delayed();
        String obstacle = named
                ? obstacle(before, after, policy, size)
                : "only its topic matches; to include it, pass its own name, " + queue.name();
        Duration ttl = after.deliveries().elementTtl();
        long expiring = ttl == null || !obstacle.isEmpty() ? 0 : node.countOlderThan(queue.name(), ttl);
        return Optional.of(new Change(
                before,
                after,
                policy.pattern(),
                differences(before, after),
                expiring,
                obstacle.isEmpty()
                        ? effects(
                                before,
                                after,
                                size,
                                expiring,
                                queue.deliveries().dead())
                        : obstacle,
                !obstacle.isEmpty()));
    }

    private static String obstacle(QueueSettings before, QueueSettings after, Policy policy, long size) {
        if (before.deliveries().policy() == null && policy.wouldOverride(before)) {
            return "it was declared or changed by hand; to include it, run ngrid:queue-set --setting 'policy="
                    + policy.pattern() + "' " + before.name();
        }
        return after.capacity() < size
                ? "it holds " + Units.count(size, "element") + ", more than the new capacity"
                : "";
    }

    private static String differences(QueueSettings before, QueueSettings after) {
        QueueSettings unmarked =
                after.with(after.deliveries().withPolicy(before.deliveries().policy()));
        return SettingsText.differences(SettingsText.of(QUEUE, before), SettingsText.of(QUEUE, unmarked));
    }

    private static String effects(QueueSettings before, QueueSettings after, long size, long expiring, long dead) {
        DeliverySettings next = after.deliveries();
        List<String> effects = new ArrayList<>();
        if (expiring > 0) {
            effects.add(
                    Boolean.TRUE.equals(next.deadLetterExpired())
                            ? "makes dead letters of " + Units.count(expiring, "expired element")
                            : "discards " + Units.count(expiring, "expired element"));
        }
        if (after.fullPolicy() == FullPolicy.DROP_OLDEST
                && size > 0
                && (size == after.capacity() || next.capacityBytes() != null)) {
            effects.add("further offers can discard the oldest of its " + Units.count(size, "element"));
        }
        Long maxDead = Settings.DEAD_LETTERS_MAX.get(next);
        long deadAfter = dead + (Boolean.TRUE.equals(next.deadLetterExpired()) ? expiring : 0);
        if (maxDead != null && deadAfter > maxDead) {
            effects.add("discards " + Units.count(deadAfter - maxDead, "dead letter"));
        }
        if (window(next).compareTo(window(before.deliveries())) < 0) {
            effects.add("forgets the older deduplication keys");
        }
        return String.join("; ", effects);
    }

    private static Duration window(DeliverySettings settings) {
        return Objects.requireNonNullElse(settings.dedupWindow(), DeliverySettings.DEFAULT_DEDUP_WINDOW);
    }

    @Override
    public void apply(Change change) {
        Catalog catalog = new Catalog(view);
        audit.run(
                "queue-set",
                change.queue(),
                () -> new SettingsLock(view).run(() -> {
                    if (!catalog.queue(change.queue()).equals(change.before())) {
                        throw new ConfigurationException("its settings have changed since the preview");
                    }
                    view.managedNode().changeQueue(change.after());
                    catalog.publish();
                    return ("applied policy " + change.policy() + " " + change.differences()).strip()
                            + (change.effects().isEmpty() ? "" : "; " + change.effects());
                }));
    }

    @Override
    public void applyAll(List<Change> changes, Consumer<Change> onChanged, BiConsumer<Change, String> onRefused) {
        int changed = 0;
        for (Change change : changes) {
            try {
                apply(change);
                onChanged.accept(change);
                changed++;
            } catch (ConfigurationException | NotFoundException e) {
                onRefused.accept(change, String.valueOf(e.getMessage()));
            } catch (NGridException e) {
                throw new IllegalStateException(
                        "stopped at " + change.queue() + " after " + Units.count(changed, "queue") + ": "
                                + e.getMessage() + "; run the command again",
                        e);
            }
        }
        if (changed < changes.size()) {
            throw new IllegalStateException("only " + changed + " of " + Units.count(changes.size(), "queue")
                    + " were changed; run the command again");
        }
    }

    @Override
    public Applied applyConfirmed(String queues, String confirmation) {
        List<Change> preview = preview(queues);
        List<Change> changes = Change.applicable(preview);
        if (!Change.confirmation(preview).equals(confirmation.strip())) {
            String reason = "nothing was changed: " + Printable.value(confirmation)
                    + " is not the confirmation of the current preview. A policy or a queue may have changed; check a new preview of the same queues, and pass its confirmation";
            audit.sink().audit(audit.actor(), "policy-apply", queues, false, reason);
            throw new RefusedException(reason);
        }
        List<String> refusals = new ArrayList<>();
        try {
            applyAll(changes, change -> {}, (change, reason) -> refusals.add(change.queue() + ": " + reason));
        } catch (IllegalStateException e) {
            String message = e.getMessage()
                    + (refusals.isEmpty() ? "" : ". The first that was refused is " + refusals.getFirst());
            throw refusals.size() == changes.size()
                    ? new RefusedException(message)
                    : new IllegalStateException(message, e);
        }
        return new Applied(changes.size(), preview.size() - changes.size());
    }
}
