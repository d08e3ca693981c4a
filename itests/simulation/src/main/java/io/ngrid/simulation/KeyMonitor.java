package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Checks deduplication [Q26] and the order per key [Q27] in one queue, against a model that uses only the results of
 * operations and their log times. The queue has no delivery limit, so only a rejection creates a dead letter.
 */
final class KeyMonitor {
    static final String QUEUE = "accounts";
    static final int CAPACITY = 24;
    static final Duration WINDOW = Duration.ofSeconds(4);

    /** A key is remembered for up to a second beyond its window, and nothing expires for 5 s after a no-op [Q8]. */
    private static final long RESOLUTION_NANOS = SimulatedCluster.SECOND;

    private static final long GRACE_NANOS = 5 * SimulatedCluster.SECOND;

    private record Remembered(long sequence, long until) {}

    /** The elements of an ordering key. Only {@code first} may be delivered; it is 0 if there are none. */
    private static final class Key {
        final NavigableSet<Long> waiting = new TreeSet<>();
        long first;
    }

    private final InvariantMonitor monitor;
    private final Map<UUID, Remembered> remembered = new HashMap<>();
    private final Map<String, Key> keys = new TreeMap<>();
    private final Map<Long, String> keyOf = new HashMap<>();

    /** For each element in the queue, when its last delay or lease ends; 0 if it has had neither. */
    private final Map<Long, Long> notBefore = new HashMap<>();

    /** The counted deliveries of each element since its offer or retry. */
    private final Map<Long, Integer> attempts = new HashMap<>();

    private long last;
    private long time;
    private long graceEnd;

    KeyMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    static boolean concerns(Action action) {
        if (action instanceof CompositeAction.Atomically step) {
            return step.steps().stream().anyMatch(KeyMonitor::concerns);
        }
        return QUEUE.equals(
                action instanceof QueueAction.OfferWith offer ? offer.queue() : ElementMonitor.anyQueueOf(action));
    }

    void beforeApply(LogEntry entry) {
        long bridged = Math.min(EpochStart.bridgedBy(entry), entry.time() - time);
        if (bridged > 0) { // [T5]
            remembered.replaceAll((key, known) -> new Remembered(known.sequence, known.until + bridged));
        }
        time = entry.time();
        graceEnd = entry.kind() == EntryKind.NO_OP ? time + GRACE_NANOS : graceEnd;
    }

    /** Records the first result of an operation. */
    void executed(Action action, Result result) {
        if (action instanceof QueueAction.OfferWith offer && result instanceof Result.Offered offered) {
            long sequence = offered(offer, offered.verdict());
            monitor.require(
                    offered.sequence() == sequence,
                    "[Q26]",
                    () -> "an offer returned " + offered + ", expected sequence " + sequence);
        } else if (action instanceof CompositeAction.Atomically step && result instanceof Result.Step outcome) {
            for (Action part : step.steps()) {
                if (part instanceof DeliveryAction.Ack && outcome.verdict() == Verdict.DONE) {
                    succeeded(part);
                } else if (part instanceof QueueAction.OfferWith offer
                        && concerns(offer)
                        && outcome.verdict() != Verdict.STALE) {
                    offered(offer, outcome.verdict());
                }
            }
        } else if (action instanceof DeliveryAction.Receive receive) {
            result.elements().forEach(this::delivered);
            result.elements().forEach(sequence -> notBefore.put(sequence, time + receive.leaseNanos()));
        } else if (action instanceof QueueAction.Poll) {
            result.elements().forEach(this::delivered);
            result.elements().forEach(this::remove);
        } else if (action instanceof ElementAction.Retry retry && result instanceof Result.Done) {
            add(retry.sequence(), 0);
            yieldToEarlier(retry.sequence());
        } else if (result instanceof Result.Flag flag && flag.value()) {
            succeeded(action);
        }
    }

    private void succeeded(Action action) {
        if (action instanceof DeliveryAction.Nack nack) {
            returned(nack.delivery().sequence(), nack.delayNanos(), nack.counted());
        } else if (action instanceof DeliveryAction.Release release) {
            returned(release.delivery().sequence(), release.delayNanos(), false);
        } else if (action instanceof DeliveryAction.Extend extend) {
            notBefore.merge(extend.delivery().sequence(), time + extend.leaseNanos(), Math::max);
        } else if (action instanceof DeliveryAction.Settling settling) { // an ack or a rejection
            remove(settling.delivery().sequence());
        } else if (action instanceof ElementAction.Cancel cancel) {
            remove(cancel.sequence());
        } else if (action instanceof DeliveryAction.AddDeadLetters letters) { // from an abandoned poll
            last += letters.bodies().size();
        }
    }

    private void returned(long sequence, long delayNanos, boolean counted) {
        notBefore.put(sequence, time + delayNanos);
        attempts.merge(sequence, counted ? 0 : -1, Integer::sum);
        yieldToEarlier(sequence);
    }

    /** Returns the sequence that the result must have. */
    private long offered(QueueAction.OfferWith offer, Verdict verdict) {
        Remembered known = offer.dedupKey() == null ? null : remembered.get(offer.dedupKey());
        if (verdict == Verdict.DUPLICATE) {
            monitor.require(
                    known != null && time < Math.max(known.until + RESOLUTION_NANOS, graceEnd),
                    "[Q26]",
                    () -> "an offer at " + time + " is a duplicate, but its key is " + known);
            return known == null ? 0 : known.sequence;
        }
        monitor.require(
                known == null || time >= known.until,
                "[Q26]",
                () -> "an offer at " + time + " returned " + verdict + ", but its key is " + known);
        monitor.require(
                (verdict == Verdict.FULL) == (notBefore.size() >= CAPACITY),
                "[Q26]",
                () -> "an offer returned " + verdict + " with " + notBefore.size() + " elements in the queue");
        if (verdict != Verdict.DONE) {
            return 0;
        }
        last++;
        if (offer.dedupKey() != null) {
            remembered.put(offer.dedupKey(), new Remembered(last, time + WINDOW.toNanos()));
        }
        // An element without a key is ordered with no other.
        keyOf.put(last, Objects.requireNonNullElse(Envelope.of(offer.body()).orderingKey(), "none-" + last));
        add(last, offer.delayNanos() == 0 ? 0 : time + offer.delayNanos());
        return last;
    }

    private void add(long sequence, long due) {
        notBefore.put(sequence, due);
        attempts.put(sequence, 0);
        Key key = keys.computeIfAbsent(Objects.requireNonNull(keyOf.get(sequence)), name -> new Key());
        if (key.first == 0) {
            key.first = sequence;
        } else {
            key.waiting.add(sequence);
        }
    }

    /** A first element without attempts lets a retried dead letter of its key precede it. */
    private void yieldToEarlier(long sequence) {
        Key key = Objects.requireNonNull(keys.get(keyOf.get(sequence)));
        if (monitor.levels.committed() >= ReplayLevels.BLOCKED_ELEMENTS && attempts.getOrDefault(key.first, 0) == 0) {
            key.waiting.add(key.first);
            key.first = Objects.requireNonNull(key.waiting.pollFirst());
        }
    }

    private void delivered(long sequence) {
        attempts.merge(sequence, 1, Integer::sum);
        Key key = keys.get(keyOf.getOrDefault(sequence, ""));
        long first = key == null ? 0 : key.first;
        monitor.require(
                first == sequence,
                "[Q27]",
                () -> "element " + sequence + " was delivered, but the first of its key is " + first);
        monitor.require(
                time >= notBefore.getOrDefault(sequence, 0L),
                "[Q27]",
                () -> "element " + sequence + " was delivered before the end of its lease or delay");
    }

    private void remove(long sequence) {
        monitor.require(notBefore.remove(sequence) != null, "[Q27]", () -> "element " + sequence + " left twice");
        keys.computeIfPresent(keyOf.getOrDefault(sequence, ""), (name, key) -> {
            key.waiting.remove(sequence);
            if (key.first == sequence) {
                key.first = Objects.requireNonNullElse(key.waiting.pollFirst(), 0L);
            }
            return key.first == 0 ? null : key;
        });
    }

    /** Checks that no element or deduplication key is lost, and that no key waits without a reason. */
    void afterApply(GridState state) {
        ReadOnlyQueue queue = state.queues().get(QUEUE).getOrNull();
        if (queue == null) {
            return;
        }
        monitor.require(
                queue.totalSize() == notBefore.size(),
                "[Q27]",
                () -> QUEUE + " has " + queue.totalSize() + " elements, expected " + notBefore.keySet());
        remembered.forEach((key, known) -> monitor.require(
                time >= known.until || Deduplication.remembers(queue, key),
                "[Q26]",
                () -> "key " + key + " is forgotten at " + time + ", but is " + known));
        keys.forEach((name, key) -> {
            long due = notBefore.getOrDefault(key.first, 0L);
            monitor.require(
                    due > 0 || queue.readyFrom(key.first) == key.first,
                    "[Q27]",
                    () -> "element " + key.first + " is the first of " + name + ", but is not ready");
        });
    }
}
