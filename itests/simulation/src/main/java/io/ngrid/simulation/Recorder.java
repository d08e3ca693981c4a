package io.ngrid.simulation;

import io.ngrid.node.command.Answer;
import io.ngrid.simulation.check.Call;
import io.ngrid.simulation.check.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records the history of a run, and performs the checks that need no later calls. */
final class Recorder {
    private final SimulatedCluster cluster;
    private final History history = new History();
    private final Map<String, Long> versions = new HashMap<>();
    private final Map<String, Long> lastBrowsed = new HashMap<>();
    private final Map<Long, Long> sequences = new HashMap<>();
    private final boolean largeValues;
    private int padding;
    private final List<Loss> losses = new ArrayList<>();

    /** Commit time of each entry, in index order. */
    private final List<Long> committedAt = new ArrayList<>();

    private long lastValue;
    private int lastTaken;
    private long calls;
    private long answered;

    Recorder(SimulatedCluster cluster, boolean largeValues) {
        this.cluster = cluster;
        this.largeValues = largeValues;
        cluster.monitor().onCommit(() -> committedAt.add(cluster.time().now()));
        cluster.monitor().onLoss(this::lost);
    }

    /**
     * Committed entries that were lost to power cuts.
     *
     * @param fromIndex index of the first lost entry
     * @param began when that entry was committed
     * @param ended when another entry replaced it
     */
    private record Loss(long fromIndex, long began, long ended) {
        /** Whether a call's result may depend on the lost entries. */
        boolean affects(Call call) {
            return call.invokedNanos() <= ended && call.returnedNanos() >= began;
        }
    }

    private void lost(long fromIndex) {
        List<Long> lostTimes = committedAt.subList((int) fromIndex - 1, committedAt.size());
        losses.add(new Loss(fromIndex, lostTimes.get(0), cluster.time().now()));
        lostTimes.clear();
    }

    /**
     * The history with lost entries discounted: a result that may depend on a lost entry becomes unknown. All other
     * results must still be consistent.
     */
    History survivingHistory() {
        if (losses.isEmpty()) {
            return history;
        }
        History kept = new History();
        history.queues().forEach(kept::add);
        history.maps().forEach(kept::addMap);
        history.calls().forEach(call -> kept.add(survivingHistory(call)));
        return kept;
    }

    private Call survivingHistory(Call call) {
        boolean isUnaffected = losses.stream().noneMatch(loss -> loss.affects(call) && !isBefore(call, loss));
        if (call.outcome() instanceof Call.NotExecuted || isUnaffected && !(call.outcome() instanceof Call.Unknown)) {
            return call;
        }
        return new Call(
                call.number(),
                call.session(),
                withoutVersion(call.operation()),
                call.invokedNanos(),
                call.returnedNanos(),
                new Call.Unknown());
    }

    /**
     * Drops the version condition. The call that revealed the version may have been discounted, and then the checker
     * cannot map the version to a value.
     */
    private static Call.Operation withoutVersion(Call.Operation operation) {
        if (operation instanceof Call.Put put && put.condition() == Call.Condition.VERSION) {
            return new Call.Put(put.name(), put.key(), put.value(), Call.Condition.ALWAYS, 0);
        }
        return operation instanceof Call.Remove remove ? new Call.Remove(remove.name(), remove.key(), -1) : operation;
    }

    /** Whether a write's entry precedes the lost entries. */
    private boolean isBefore(Call call, Loss loss) {
        StateMonitor states = cluster.monitor().states;
        List<Long> indexes = List.of();
        if (call.operation() instanceof Call.Offer offer && call.outcome() instanceof Call.Flag flag && flag.done()) {
            indexes = offer.values().stream().map(states::writtenAt).toList();
        } else if (call.operation() instanceof Call.Poll && call.outcome() instanceof Call.Values taken) {
            indexes = taken.values().stream().map(states::takenAt).toList();
        }
        return !indexes.isEmpty() && indexes.stream().allMatch(index -> index > 0 && index < loss.fromIndex);
    }

    History history() {
        return history;
    }

    /** Returns a value that is unique within the run. */
    long newValue() {
        return ++lastValue;
    }

    /** Encodes a value. Most are short, some fill pages, and in some runs a few fill whole segments. */
    byte[] bytes(long value) {
        if (largeValues && value % 101 == 0) {
            return Values.encode(value, 70_000);
        }
        return Values.encode(value, value % 17 == 0 ? 900 : (int) (value % 40) + padding);
    }

    long invoked(SimulatedNode node, boolean remote, Call.Operation operation) {
        long number = ++calls;
        String session = node + (remote ? "/client/" : "/") + node.starts();
        history.add(new Call(number, session, operation, cluster.time().now(), Call.NEVER, new Call.Unknown()));
        cluster.trace().detail(number, () -> session + " calls #" + number + " " + operation);
        return number;
    }

    void returned(SimulatedNode node, long number, Call.Operation operation, Call.Outcome outcome) {
        history.complete(number, cluster.time().now(), outcome);
        cluster.trace().detail(number * 31 + outcome.hashCode(), () -> node + " #" + number + " returns " + outcome);
        if (!(outcome instanceof Call.Unknown) && !(outcome instanceof Call.NotExecuted)) {
            answered++;
            requireDurable(operation, outcome);
            lastTaken = outcome instanceof Call.Values taken ? taken.values().size() : lastTaken;
            if (operation instanceof Call.Get get && outcome instanceof Call.Value value) {
                versions.put(get.key(), value.version());
            } else if (outcome instanceof Call.Entries page) {
                page.entries().forEach(entry -> versions.put(entry.key(), entry.version()));
            } else if (operation instanceof Call.Browse browse
                    && outcome instanceof Call.Values seen
                    && !seen.values().isEmpty()) {
                lastBrowsed.put(browse.name(), seen.values().get(seen.values().size() - 1));
            }
        }
    }

    /** A write that was reported as successful must already be on W disks [R2]. */
    private void requireDurable(Call.Operation operation, Call.Outcome outcome) {
        StateMonitor states = cluster.monitor().states;
        if (operation instanceof Call.Offer offer && outcome instanceof Call.Flag flag && flag.done()) {
            offer.values().forEach(value -> requireCommitted(value, states.writtenAt(value), "offer of " + value));
        } else if (operation instanceof Call.Poll && outcome instanceof Call.Values taken) {
            taken.values().forEach(value -> requireCommitted(value, states.takenAt(value), "poll of " + value));
        } else if (operation instanceof Call.Put put && outcome instanceof Call.Previous previous && previous.done()) {
            requireCommitted(put.value(), states.writtenAt(put.value()), "put of " + put.value());
        } else if (operation instanceof Call.PutAll all && outcome instanceof Call.Done) {
            all.values().forEach(value -> requireCommitted(value, states.writtenAt(value), "put of " + value));
        }
    }

    /** Checks and remembers the sequence numbers returned by a browse. */
    void browsed(Answer.Elements answer, List<Long> values) {
        for (int i = 0; i < values.size(); i++) {
            long value = values.get(i);
            long sequence = answer.sequences().get(i);
            sequences.put(value, sequence);
            cluster.monitor()
                    .require(
                            cluster.monitor().states.value(answer.queue(), sequence) == value
                                    || cluster.monitor().states.isLost(value),
                            "[R5]",
                            () -> "element " + sequence + " of queue " + answer.queue() + " was returned as " + value);
        }
    }

    /** The sequence number that follows a previously browsed element, or 0 for none. */
    long sequenceAfter(long value) {
        return value == 0 ? 0 : sequences.getOrDefault(value, -1L) + 1;
    }

    /** The last element browsed in a queue, or 0. */
    long lastBrowsed(String queue) {
        return lastBrowsed.getOrDefault(queue, 0L);
    }

    private void requireCommitted(long value, long index, String what) {
        cluster.monitor()
                .require(
                        index > 0 || cluster.monitor().states.isLost(value),
                        "[R5]",
                        () -> "the " + what + " succeeded, but no committed entry contains it");
        if (index > 0) {
            cluster.monitor().logs.answered(index);
        }
    }

    /** The most recently observed version of a key. */
    long seenVersion(String key) {
        return versions.getOrDefault(key, 0L);
    }

    /** Number of elements returned by the last successful poll. */
    int lastTaken() {
        return lastTaken;
    }

    long calls() {
        return calls;
    }

    /** Number of calls with a definite result. */
    long answered() {
        return answered;
    }

    /** Enlarges the values that are encoded from now on. */
    void padValues(int bytes) {
        padding = bytes;
    }
}
