package io.ngrid.simulation.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** All calls of one run in invocation order, and the settings of its queues. */
public final class History {
    /**
     * The settings of a queue.
     *
     * @param name its name
     * @param capacity its capacity
     * @param dropsOldest whether an offer to the full queue drops the oldest elements instead of being rejected
     */
    public record Queue(String name, long capacity, boolean dropsOldest) {}

    private final List<Queue> queues = new ArrayList<>();
    private final List<String> maps = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();

    /** Adds a queue. */
    public void add(Queue queue) {
        queues.add(queue);
    }

    /** Adds a map. */
    public void addMap(String name) {
        maps.add(name);
    }

    /** Adds a call. Calls must be numbered from 1 without gaps. */
    public void add(Call call) {
        if (call.number() != calls.size() + 1) {
            throw new IllegalArgumentException("call " + call.number() + " does not follow " + calls.size());
        }
        calls.add(call);
    }

    /** Records the outcome of a call that was passed to {@link #add(Call)}. */
    public void complete(long number, long returnedNanos, Call.Outcome outcome) {
        Call call = calls.get((int) number - 1);
        calls.set(
                (int) number - 1,
                new Call(number, call.session(), call.operation(), call.invokedNanos(), returnedNanos, outcome));
    }

    /** The queues. */
    public List<Queue> queues() {
        return Collections.unmodifiableList(queues);
    }

    /** Names of the maps. */
    public List<String> maps() {
        return Collections.unmodifiableList(maps);
    }

    /** The calls in invocation order. */
    public List<Call> calls() {
        return Collections.unmodifiableList(calls);
    }
}
