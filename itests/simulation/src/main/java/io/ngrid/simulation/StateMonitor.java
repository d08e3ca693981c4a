package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes the reference state by applying the committed log. Every node must have the same state at the same index
 * [R6]. Also records the index at which each value was written and taken.
 */
final class StateMonitor implements LogMonitor.CommitListener {
    private record Element(long queue, long sequence) {}

    private final InvariantMonitor monitor;
    private final ReasonMonitor reasons;
    private final List<GridState> states = new ArrayList<>(List.of(GridState.EMPTY));

    /** The fingerprints of {@link #states}, each of which is compared with all nodes. */
    private final IdentityHashMap<GridState, Long> fingerprints = new IdentityHashMap<>();

    private final Map<Element, Long> values = new HashMap<>();
    private final Map<Long, Long> writtenAt = new HashMap<>();
    private final Map<Long, Long> takenAt = new HashMap<>();

    /** States produced by entries that were later lost to power cuts, by index. A node may still be in one of them. */
    private final Map<Long, List<GridState>> lostStates = new HashMap<>();

    private final Set<Long> lostValues = new HashSet<>();
    private final Set<String> operations = new HashSet<>();

    /** Operations that count as executed with an empty result, whatever their queue holds when a copy reaches the log. */
    private final Set<String> servedAsReads = new HashSet<>();

    private long epoch;
    private GridState stateAtEpochStart = GridState.EMPTY;

    StateMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
        this.reasons = new ReasonMonitor(monitor);
    }

    @Override
    public void committed(LogEntry entry) {
        monitor.committed();
        monitor.levels.committed(entry);
        monitor.members.committed(entry);
        try {
            GridState before = states.get(states.size() - 1);
            if (entry.epoch() != epoch) {
                epoch = entry.epoch();
                stateAtEpochStart = before;
            }
            boolean timersContinue = monitor.levels.committed() >= FeatureLevel.PROMPT_TIMERS // [Q8]
                    || EpochStart.isPlanned(entry)
                    || (before.level() >= ReplayLevels.PLANNED_TRANSFERS
                            && before.queues().isEmpty()
                            && before.maps().isEmpty());
            monitor.deliveries.beforeApply(entry, timersContinue);
            monitor.keys.beforeApply(entry);
            monitor.messaging.beforeApply(entry, timersContinue);
            monitor.fair.beforeApply(entry, timersContinue);
            monitor.locks.beforeApply(entry);
            monitor.boundedQueue.beforeApply(entry.time());
            monitor.ttlMap.beforeApply(entry.index(), entry.time());
            ApplyResult applied = before.apply(entry);
            states.add(applied.state());
            monitor.heldEntries.beforeActions(entry, applied);
            applied.bodies()
                    .forEach(change -> change.forEachNew((queue, sequence, body) -> {
                        if (queue != StoredReasons.createdOf(queue)) {
                            return; // the reason of a dead letter
                        }
                        long value = Values.decode(Envelope.payload(body));
                        values.put(new Element(queue, sequence), value);
                        writtenAt.putIfAbsent(value, entry.index());
                    }));
            Command command = entry.kind() == EntryKind.COMMAND ? CommandCodec.decode(entry.payload()) : null;
            if (command instanceof Command.Execute execute) {
                execute.readEmpty().forEach(sequence -> servedAsReads.add(execute.session() + "/" + sequence));
                checkRetry(entry, execute, before);
            } else if (command instanceof Command.Batch batch) {
                batch.readEmpty().forEach(sequence -> servedAsReads.add(batch.session() + "/" + sequence));
            } else if (command instanceof Command.DropElements drop) {
                monitor.messaging.dropped(drop.queue());
            }
            if (command instanceof Command.Execute execute && applied.outcome() instanceof Outcome.Executed executed) {
                executed(entry.index(), execute.action(), executed.result());
                answered(execute.session() + "/" + execute.sequence(), execute.action(), executed.result());
            } else if (command instanceof Command.Batch batch
                    && applied.outcome() instanceof Outcome.Batch batchOutcome) {
                executed(entry.index(), batch, batchOutcome);
            }
            monitor.deliveries.afterApply(applied.state());
            if (lostStates.isEmpty()) {
                reasons.afterApply(before, applied);
                monitor.elements.afterApply(applied.state());
                monitor.keys.afterApply(applied.state());
                monitor.workers.afterApply(applied.state());
                monitor.messaging.afterApply(applied.state());
                monitor.fair.afterApply(applied.state());
                monitor.locks.afterApply(applied.state());
                monitor.heldEntries.afterApply(applied);
                monitor.schedule.afterApply(applied);
            }
        } catch (RuntimeException e) {
            monitor.fail("[R6]", "entry " + entry + " cannot be applied: " + e);
        }
    }

    /**
     * A leader has applied all entries of earlier epochs, so it must not append their bodies again [S3]. The state forgets what a
     * closed session has settled, and rejects its writes instead.
     */
    private void checkRetry(LogEntry entry, Command.Execute execute, GridState before) {
        monitor.require(
                execute.action().bytes() < 1_000
                        || !lostStates.isEmpty()
                        || before.sessionOwner(execute.session()) == null
                        || !stateAtEpochStart.isSettled(execute.session(), execute.sequence()),
                "[S3]",
                () -> "entry " + entry.index() + " repeats the body of a write that an earlier epoch has settled");
    }

    /** Passes a result to the other monitors. It may be the cached result of a retry. */
    private void answered(String operation, Action action, Result result) {
        monitor.workers.executed(action, result);
        if (HeldEntryMonitor.concerns(action)) {
            if (operations.add(operation)) {
                monitor.heldEntries.executed(action, result);
            }
            return;
        }
        if (action instanceof MapAction.Add && operations.contains(operation)) {
            monitor.reached(CoordinationCase.ADDITION_REPEATED_IN_LOG);
        }
        if (monitor.fair.concerns(action)) {
            if (operations.add(operation) && !servedAsReads.contains(operation)) {
                monitor.fair.executed(action, result);
            }
            return;
        }
        if (monitor.messaging.concerns(action)) {
            if (operations.add(operation) && !servedAsReads.contains(operation)) {
                monitor.messaging.executed(action, result);
            }
            return;
        }
        if (KeyMonitor.concerns(action) || LockMonitor.concerns(action)) {
            if (operations.add(operation)) {
                if (KeyMonitor.concerns(action)) {
                    monitor.keys.executed(action, result);
                } else {
                    monitor.locks.executed(action, result);
                }
            }
            return;
        }
        if (ElementMonitor.queueOf(action) == null) {
            monitor.deliveries.executed(operation, action, result);
        }
        if (operations.add(operation) && lostStates.isEmpty()) {
            monitor.boundedQueue.executed(action, result);
            monitor.ttlMap.executed(action, result);
            monitor.elements.executed(action, result);
        }
    }

    @Override
    public void lost(long fromIndex) {
        monitor.lost(fromIndex);
        monitor.deliveries.disable();
        List<GridState> discarded = states.subList((int) fromIndex, states.size());
        for (GridState state : discarded) {
            lostStates
                    .computeIfAbsent(state.appliedIndex(), index -> new ArrayList<>())
                    .add(state);
        }
        discarded.clear();
        monitor.levels.lost(latest());
        monitor.members.lost(latest().configuration());
        for (Map<Long, Long> at : List.of(writtenAt, takenAt)) {
            at.forEach((value, index) -> {
                if (index >= fromIndex) {
                    lostValues.add(value);
                }
            });
            at.values().removeIf(index -> index >= fromIndex);
        }
    }

    /** Whether the entry that wrote or took a value was lost to a power cut. */
    boolean isLost(long value) {
        return lostValues.contains(value);
    }

    private void executed(long index, Command.Batch batch, Outcome.Batch batchOutcome) {
        Iterator<Outcome> outcomes = batchOutcome.parts().stream()
                .flatMap(part -> Collections.nCopies(part.count(), part.outcome()).stream())
                .iterator();
        long sequence = batch.first();
        for (Command.Step step : batch.steps()) {
            for (int i = 0; i < step.count(); i++, sequence++) {
                if (outcomes.next() instanceof Outcome.Executed executed) {
                    executed(index, step.action(i), executed.result());
                    answered(batch.session() + "/" + sequence, step.action(i), executed.result());
                }
            }
        }
    }

    private void executed(long index, Action action, Result result) {
        reasons.executed(action, result);
        if (result instanceof Result.Polled polled) {
            for (long sequence : polled.sequences()) {
                Long value = values.get(new Element(polled.queue(), sequence));
                if (value != null) {
                    takenAt.putIfAbsent(value, index);
                }
            }
        } else if (result instanceof Result.Previous previous
                && previous.done()
                && action instanceof MapAction.Put put) {
            writtenAt.putIfAbsent(Values.decode(put.value()), index);
        } else if (result instanceof Result.Done && action instanceof MapAction.PutAll all) {
            all.values().forEach(value -> writtenAt.putIfAbsent(Values.decode(value), index));
        }
    }

    /** The value stored in a queue under a sequence number, or -1. */
    long value(long queue, long sequence) {
        return values.getOrDefault(new Element(queue, sequence), -1L);
    }

    /** Index of the entry that wrote a value, or -1. */
    long writtenAt(long value) {
        return writtenAt.getOrDefault(value, -1L);
    }

    /** Index of the entry that took a value, or -1. */
    long takenAt(long value) {
        return takenAt.getOrDefault(value, -1L);
    }

    /** Compares a node's state with the reference state at the same index. */
    void applied(String node, GridState state, boolean deep) {
        long index = state.appliedIndex();
        if (lostStates.getOrDefault(index, List.of()).stream()
                .anyMatch(lost -> fingerprint(lost) == fingerprint(state))) {
            return;
        }
        monitor.require(
                index < states.size(),
                "[R6]",
                () -> node + " has applied " + index + ", but the commit index is " + (states.size() - 1));
        if (index < states.size()) {
            GridState expected = states.get((int) index);
            monitor.require(
                    fingerprint(state) == fingerprints.computeIfAbsent(expected, StateMonitor::fingerprint)
                            && (!deep
                                    || state.equals(expected)
                                            && state.hashCode() == expected.hashCode()
                                            && hasEqualCheckpoint(state, expected)),
                    "[R6]",
                    () -> node + " has a different state at index " + index + ": " + state + ", expected " + expected);
        }
    }

    /** A cheap summary that can be compared after every event. */
    private static long fingerprint(GridState state) {
        long fingerprint = state.appliedEpoch() * 31 + state.time();
        for (ReadOnlyQueue queue : state.queues().values()) {
            fingerprint = fingerprint * 31 + queue.hashCode();
        }
        for (MapState map : state.maps().values()) {
            fingerprint = ((fingerprint * 31 + map.bytes()) * 31 + map.puts()) * 31 + map.removes();
        }
        return fingerprint * 31 + state.sessions().size();
    }

    /** Packed checkpoints of equal states can have different bytes. */
    private static boolean hasEqualCheckpoint(GridState state, GridState expected) {
        byte[] checkpoint = bytes(state);
        try {
            return Arrays.equals(checkpoint, bytes(expected))
                    || (state.level() >= ReplayLevels.COMPACT_STATE
                            && StateCodec.read(new DataInputStream(new ByteArrayInputStream(checkpoint)))
                                    .equals(expected));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(GridState state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            StateCodec.write(state, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    GridState latest() {
        return states.get(states.size() - 1);
    }

    /** The state after a committed entry. */
    GridState at(long index) {
        return states.get((int) index);
    }
}
