package io.ngrid.simulation;

import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Compares every result of the {@link MessagingWorkload}, and its queues after every entry, with the {@link MessagingModel}. */
final class MessagingMonitor {
    final Set<MessagingCase> cases = EnumSet.noneOf(MessagingCase.class);
    final MessagingModel model = new MessagingModel(cases);

    private final InvariantMonitor monitor;
    private final Map<String, ReadOnlyQueue> compared = new HashMap<>();

    /** Every delivery order that {@link MessagingWorkload#RANKED} has had. */
    private final Set<List<Long>> deliveryOrders = new HashSet<>(Set.of(List.of()));

    private boolean modelChanged;
    private boolean active;

    MessagingMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Called before the first entry, in runs that have the workload. */
    void activate() {
        active = true;
    }

    boolean concerns(Action action) {
        return active && (isOurs(queueOf(action)) || action instanceof CompositeAction.Fence);
    }

    private static boolean isOurs(String queue) {
        return Names.isTemporary(queue) || MessagingWorkload.DURABLE_NAMES.contains(queue);
    }

    /** The first queue that an action names, or an empty string. */
    static String queueOf(Action action) {
        if (action instanceof CompositeAction.Atomically step) {
            return step.steps().isEmpty() ? "" : queueOf(step.steps().get(0));
        } else if (action instanceof CompositeAction.CheckCodec check) {
            return check.queue();
        } else if (action instanceof DeliveryAction.SendDeadLetter sent) {
            return sent.queue();
        } else if (action instanceof CompositeAction.OfferEach batch) {
            return batch.offers().get(0).queue();
        } else if (action instanceof QueueAction.OfferWith offer) {
            return offer.queue();
        } else if (action instanceof DeliveryAction.Leasing receive) {
            return receive.queue();
        } else if (action instanceof CatalogAction.DefineQueue define) {
            return define.settings().name();
        } else if (action instanceof CatalogAction.CreateTemporary create) {
            return create.settings().name();
        } else if (action instanceof CatalogAction.RenewTemporary renew) {
            return renew.queues().get(0);
        }
        return action instanceof CatalogAction.DeleteQueue delete ? delete.queue() : ElementMonitor.anyQueueOf(action);
    }

    void beforeApply(LogEntry entry, boolean timersContinue) {
        modelChanged = active && model.advance(entry, monitor.levels.committed(), timersContinue);
    }

    /** Checks the first result of an operation. */
    void executed(Action action, Result result) {
        monitor.require(
                monitor.levels.committed() >= Math.max(ReplayLevels.TOPICS, action.level()),
                "[U1]",
                () -> action + " is in the log at level " + monitor.levels.committed());
        modelChanged = true;
        Result expected = model.execute(action, result);
        boolean matches = expected instanceof Result.Failed rejection
                ? result instanceof Result.Failed failed && failed.reason() == rejection.reason()
                : expected.equals(
                        result instanceof Result.Polled polled
                                ? new Result.Polled(polled.queue(), polled.sequences())
                                : result);
        monitor.require(
                matches,
                ruleOf(action),
                () -> action + " returned " + result + ", expected " + expected
                        + describe(model.queues.get(queueOf(action))));
    }

    /** The leader has shrunk a temporary queue that exceeded its share of memory or disk. */
    void dropped(String name) {
        monitor.require(Names.isTemporary(name), "[Q37]", () -> "the leader drops the elements of " + name);
        ModelQueue queue = model.queues.get(name);
        if (queue != null) {
            queue.shrink();
            modelChanged = true;
        }
    }

    private static String ruleOf(Action action) {
        if (action.level() >= ReplayLevels.CLIENT_FAILOVER) {
            return action instanceof DeliveryAction ? "[Q45]" : "[Q46]";
        } else if (action instanceof DeliveryAction.Receive || action instanceof QueueAction.Poll) {
            return "[Q38]";
        } else if (action instanceof DeliveryAction.ReceiveChosen) {
            return "[Q40]";
        } else if (action instanceof DeliveryAction) {
            return "[Q41]";
        }
        return action instanceof CatalogAction ? "[Q37]" : "[Q36]";
    }

    @SuppressWarnings("ReferenceEquality") // an entry replaces the queues that it changes
    void afterApply(GridState state) {
        if (!active) {
            return;
        }
        for (String name : state.queues().keySet()) {
            monitor.require(model.queues.containsKey(name) || !isOurs(name), "[Q37]", () -> name + " still exists");
        }
        model.queues.forEach((name, expected) -> {
            expected.trimDeadLetters();
            ReadOnlyQueue queue = state.queue(name);
            if (queue == null) {
                monitor.fail("[Q37]", name + " was deleted early");
            } else if (compared.put(name, queue) != queue || modelChanged) {
                monitor.require(
                        queue.ownerDeadline() == model.ownedUntil(name),
                        "[Q37]",
                        () -> "the lease of " + name + " ends at " + queue.ownerDeadline() + ", expected "
                                + model.ownedUntil(name));
                compareAppended(queue, expected);
                compareElements(queue, expected);
                compareCounts(state.counts(queue), expected);
            }
        });
        ModelQueue ranked = model.queues.get(MessagingWorkload.RANKED);
        if (ranked != null && modelChanged) {
            deliveryOrders.add(ModelQueue.sequences(ranked.ready()));
        }
    }

    /** The model appends a publication to all matching subscriptions in the order of the log, so the bodies that are stored must agree. */
    private void compareAppended(ReadOnlyQueue queue, ModelQueue expected) {
        String name = expected.settings.name();
        List<Long> stored = LongStream.range(expected.tail - expected.appended.size(), queue.tail())
                .mapToObj(sequence -> monitor.states.value(queue.created(), sequence))
                .toList();
        monitor.require(
                queue.tail() == expected.tail && stored.containsAll(expected.appended),
                "[Q36]",
                () -> "all or none: " + name + " got " + stored + ", expected " + expected.appended);
        monitor.require(
                stored.equals(expected.appended),
                "[Q36]",
                () -> "one order: " + name + " got " + stored + ", expected " + expected.appended);
        expected.appended.clear();
    }

    private void compareElements(ReadOnlyQueue queue, ModelQueue expected) {
        List<Long> present = new ArrayList<>();
        for (long next = queue.elementFrom(0); next != Long.MAX_VALUE; next = queue.elementFrom(next + 1)) {
            present.add(next);
            if (!expected.elements.containsKey(next)) {
                misplaced(queue, next, "is still in", expected);
            }
        }
        long inFlight = 0;
        for (ModelElement element : expected.elements.values()) {
            if (!present.contains(element.sequence)) {
                misplaced(queue, element.sequence, "is missing from", expected);
            }
            monitor.require(
                    queue.isReady(element.sequence) == element.isReady(),
                    element.key() == null ? "[Q3]" : "[Q41]",
                    () -> "element " + element + " is " + queue.record(element.sequence) + describe(expected));
            inFlight += element.isInFlight() ? 1 : 0;
        }
        monitor.require(
                queue.held().inFlight() == inFlight,
                "[Q41]",
                () -> queue.held().inFlight() + " elements are in flight" + describe(expected));
    }

    private void misplaced(ReadOnlyQueue queue, long sequence, String how, ModelQueue expected) {
        ModelElement.Content content = model.contents.get(monitor.states.value(queue.created(), sequence));
        boolean expires = content != null && content.options().timeToLive().isPresent();
        monitor.fail(
                expires ? "[Q39]" : "[Q3]",
                "element " + sequence + " " + how + " " + expected.settings.name() + describe(expected));
    }

    private void compareCounts(QueueCounts counts, ModelQueue expected) {
        if (Names.isTopic(expected.settings.name())) {
            return;
        }
        monitor.require(
                counts.expired() == expected.expired && counts.dead() == expected.deadLetters.size(),
                "[Q39]",
                () -> counts + ", expected " + expected.expired + " expired and " + expected.deadLetters.size()
                        + " dead" + describe(expected));
        monitor.require(
                counts.dropped() == expected.dropped,
                "[Q37]",
                () -> counts + ", expected " + expected.dropped + " dropped" + describe(expected));
    }

    /** Checks the answer to a browse of the whole queue {@link MessagingWorkload#RANKED}. Other checks detect stale reads. */
    void browsed(List<Long> sequences) {
        monitor.require(
                deliveryOrders.contains(sequences),
                "[Q38]",
                () -> "a browse returned " + sequences + ", which was never the delivery order");
    }

    /** Whether all temporary queues, and all elements with a time to live, are gone. */
    boolean hasAllExpired() {
        return model.queues.values().stream()
                .noneMatch(queue -> queue.isTemporary()
                        || queue.elements.values().stream().anyMatch(element -> element.expires != ModelElement.NEVER));
    }

    private static String describe(@Nullable ModelQueue queue) {
        return queue == null ? "" : "; " + queue.settings.name() + " should have " + queue.elements.values();
    }
}
