package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks a map with expiring values and conditional atomic steps against the results of its operations. */
final class TtlMapMonitor {
    static final String MAP = "stock";

    private static final long RESOLUTION_NANOS = 10_000_000;

    /** A versioned value that expires within {@link #RESOLUTION_NANOS} of {@code expiry}. */
    private record Value(long version, long expiry) {}

    private final InvariantMonitor monitor;
    private final Map<ByteBuffer, Value> values = new HashMap<>();
    private long index;
    private long time;

    TtlMapMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    void beforeApply(long entry, long now) {
        index = entry;
        time = now;
    }

    void executed(Action action, Result result) {
        if (action instanceof MapAction.Put put
                && put.map().equals(MAP)
                && result instanceof Result.Previous previous) {
            put(put, previous, Long.MAX_VALUE);
        } else if (action instanceof MapAction.PutWithTtl put
                && put.put().map().equals(MAP)
                && result instanceof Result.Previous previous) {
            put(put.put(), previous, time + put.ttlNanos());
        } else if (action instanceof MapAction.Remove remove
                && remove.map().equals(MAP)
                && result instanceof Result.Previous previous) {
            checkVersion(remove.key(), previous.version());
            values.remove(ByteBuffer.wrap(remove.key()));
        } else if (action instanceof CompositeAction.Atomically step
                && step.conditions().stream()
                        .allMatch(condition -> condition.map().equals(MAP))
                && result instanceof Result.Step outcome) {
            checkConditions(step.conditions(), outcome);
            if (outcome.verdict() == Result.Verdict.DONE) {
                step.steps().forEach(this::applyStep);
            }
        }
    }

    private void put(MapAction.Put put, Result.Previous previous, long expiry) {
        checkVersion(put.key(), previous.version());
        values.put(ByteBuffer.wrap(put.key()), new Value(index, expiry));
    }

    private void applyStep(Action part) {
        if (part instanceof MapAction.Put put && put.map().equals(MAP)) {
            values.put(ByteBuffer.wrap(put.key()), new Value(index, Long.MAX_VALUE));
        } else if (part instanceof MapAction.Remove remove && remove.map().equals(MAP)) {
            values.remove(ByteBuffer.wrap(remove.key()));
        }
    }

    /** Checks the version that an operation returned for a key. */
    private void checkVersion(byte[] key, long version) {
        monitor.require(
                mayHave(key, version),
                "[Q7]",
                () -> "at " + time + " a key has version " + version + ", not " + values.get(ByteBuffer.wrap(key)));
    }

    private void checkConditions(List<CompositeAction.Condition> conditions, Result.Step outcome) {
        boolean changed = outcome.verdict() == Result.Verdict.CHANGED;
        for (int i = 0; i < (changed ? outcome.position() : conditions.size()); i++) {
            CompositeAction.Condition condition = conditions.get(i);
            monitor.require(
                    mayHave(condition.key(), condition.version()),
                    "[Q19]",
                    () -> "a step finds version " + condition.version() + ", but the value is "
                            + values.get(ByteBuffer.wrap(condition.key())));
        }
        if (changed) {
            CompositeAction.Condition condition = conditions.get(outcome.position());
            Value current = values.get(ByteBuffer.wrap(condition.key()));
            boolean mayDiffer = current == null ? condition.version() != 0 : current.version != condition.version();
            monitor.require(
                    mayDiffer || current != null && monitor.deliveries.mayHaveExpired(current.expiry),
                    "[Q19]",
                    () -> "a step does not find version " + condition.version() + ", although it is current: "
                            + current);
        }
    }

    /** Whether a key can have this version now. Version 0 means absent. */
    private boolean mayHave(byte[] key, long version) {
        @Nullable Value current = values.get(ByteBuffer.wrap(key));
        if (version == 0) {
            return current == null || monitor.deliveries.mayHaveExpired(current.expiry);
        }
        return current != null
                && current.version == version
                && (current.expiry == Long.MAX_VALUE
                        || !monitor.deliveries.mustHaveExpired(current.expiry + RESOLUTION_NANOS));
    }
}
