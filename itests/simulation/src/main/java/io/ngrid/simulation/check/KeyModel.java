package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.Done;
import io.ngrid.simulation.check.Call.Get;
import io.ngrid.simulation.check.Call.Outcome;
import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Call.Put;
import io.ngrid.simulation.check.Call.Remove;
import io.ngrid.simulation.check.Call.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The sequential model of one map key. Versions increase, and are known only where some call returned them. A replaced
 * value never comes back, which allows dead ends to be pruned early. A call may not replace a value if another call
 * reported replacing it, if a call that observed it is still unplaced, or if the new value is not the next one in
 * version order.
 */
final class KeyModel implements SequentialModel {
    private static final long ABSENT_VALUE = 0;

    /** The current value, and the number of values with known versions written so far. */
    private record State(long value, int written) {}

    private record Step(int call, State before) {}

    private final List<TimedCall> calls;
    private final Map<Long, Long> versions = new HashMap<>();
    private final Map<Long, Integer> replacers = new HashMap<>();

    /** The rank, from 0, of each value with a known version. */
    private final Map<Long, Integer> versionRanks = new HashMap<>();

    /** For each value, the number of unplaced calls that observed it. */
    private final Map<Long, Integer> pendingObservers = new HashMap<>();

    private final boolean needsPresence;
    private final Deque<Step> history = new ArrayDeque<>();
    private State state = new State(ABSENT_VALUE, 0);

    /**
     * Starts with an absent key.
     *
     * @param calls the calls on the key
     * @param written the values with known versions, by version; all of them were written
     */
    KeyModel(List<TimedCall> calls, SortedMap<Long, Long> written) {
        this.calls = calls;
        this.needsPresence = calls.stream()
                .anyMatch(call -> !call.answered
                        && call.certain
                        && call.call.operation() instanceof Put put
                        && put.condition() == Call.Condition.PRESENT);
        written.forEach((version, value) -> {
            versions.put(value, version);
            versionRanks.put(value, versionRanks.size());
        });
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).seen().forEach(value -> pendingObservers.merge(value, 1, Integer::sum));
            Outcome outcome = calls.get(i).call.outcome();
            if (outcome instanceof Previous previous && previous.done() && previous.value() != ABSENT_VALUE) {
                replacers.put(previous.value(), i);
            }
        }
    }

    @Override
    public long rank(int i) {
        TimedCall call = calls.get(i);
        if (isReadOnly(i)) {
            return 0;
        }
        if (call.call.outcome() instanceof Previous) {
            return 1;
        }
        return call.certain ? 2 + Math.min(call.latest, Long.MAX_VALUE - 10) : Long.MAX_VALUE;
    }

    @Override
    public boolean isReadOnly(int i) {
        TimedCall call = calls.get(i);
        return call.call.operation() instanceof Get
                || call.call.outcome() instanceof Previous previous && !previous.done();
    }

    @Override
    public boolean tryApply(int i) {
        State next = next(i);
        if (next == null) {
            return false;
        }
        history.push(new Step(i, state));
        calls.get(i).seen().forEach(value -> pendingObservers.merge(value, -1, Integer::sum));
        state = next;
        return true;
    }

    @Override
    public void undo() {
        Step step = history.pop();
        calls.get(step.call).seen().forEach(value -> pendingObservers.merge(value, 1, Integer::sum));
        state = step.before;
    }

    private @Nullable State next(int i) {
        TimedCall call = calls.get(i);
        Outcome outcome = call.call.outcome();
        if (outcome instanceof Value value) {
            return value.value() == state.value ? state : null;
        }
        boolean conditionHolds = conditionHolds(call.call.operation());
        if (outcome instanceof Previous previous) {
            if (previous.value() != state.value || previous.done() != conditionHolds) {
                return null;
            }
            return conditionHolds ? replaced(i) : state;
        }
        if (outcome instanceof Done && !conditionHolds) {
            return state; // a removal that does not report whether the key was present
        }
        if (!call.certain && call.call.operation() instanceof Put && !(needsPresence && state.value == ABSENT_VALUE)) {
            return null; // prune: its value was never observed or reported as replaced, and no other call needs it
        }
        return conditionHolds ? replaced(i) : null;
    }

    private boolean conditionHolds(Call.Operation operation) {
        boolean present = state.value != ABSENT_VALUE;
        if (operation instanceof Put put) {
            return switch (put.condition()) {
                case ALWAYS -> true;
                case ABSENT -> !present;
                case PRESENT -> present;
                case VERSION -> present && isVersion(put.version());
            };
        }
        return present && (((Remove) operation).version() < 0 || isVersion(((Remove) operation).version()));
    }

    /** A client can only know a version that some call returned. */
    private boolean isVersion(long version) {
        Long known = versions.get(state.value);
        return known != null && known == version;
    }

    private @Nullable State replaced(int i) {
        Integer replacer = replacers.get(state.value);
        int others = pendingObservers.getOrDefault(state.value, 0)
                - (calls.get(i).seen().contains(state.value) ? 1 : 0);
        if (others > 0 || replacer != null && replacer != i) {
            return null;
        }
        if (!(calls.get(i).call.operation() instanceof Put put)) {
            return new State(ABSENT_VALUE, state.written);
        }
        Integer versionRank = versionRanks.get(put.value());
        if (versionRank == null) {
            return new State(put.value(), state.written);
        }
        return versionRank == state.written ? new State(put.value(), state.written + 1) : null;
    }

    @Override
    public long hash() {
        return state.value * 0x9E3779B97F4A7C15L + state.written;
    }
}
