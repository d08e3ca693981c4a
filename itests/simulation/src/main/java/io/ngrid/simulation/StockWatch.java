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

/** Follows a map whose values end by themselves, and which steps with conditions change, by what its callers are answered. */
final class StockWatch {
    static final String MAP = "stock";

    private static final long GRAIN = 10_000_000;

    /** A value of a version; it ends within a {@link #GRAIN} of a time. */
    private record Value(long version, long end) {}

    private final Watch watch;
    private final Map<ByteBuffer, Value> values = new HashMap<>();
    private long index;
    private long time;

    StockWatch(Watch watch) {
        this.watch = watch;
    }

    void begins(long entry, long now) {
        index = entry;
        time = now;
    }

    void executed(Action action, Result result) {
        if (action instanceof MapAction.Put put && put.map().equals(MAP) && result instanceof Result.Previous before) {
            put(put, before, Long.MAX_VALUE);
        } else if (action instanceof MapAction.PutWithTtl put
                && put.put().map().equals(MAP)
                && result instanceof Result.Previous before) {
            put(put.put(), before, time + put.ttlNanos());
        } else if (action instanceof MapAction.Remove remove
                && remove.map().equals(MAP)
                && result instanceof Result.Previous before) {
            found(remove.key(), before.version());
            values.remove(ByteBuffer.wrap(remove.key()));
        } else if (action instanceof CompositeAction.Atomically step
                && step.conditions().stream()
                        .allMatch(condition -> condition.map().equals(MAP))
                && result instanceof Result.Step came) {
            judged(step.conditions(), came);
            if (came.verdict() == Result.Verdict.DONE) {
                step.steps().forEach(this::done);
            }
        }
    }

    private void put(MapAction.Put put, Result.Previous before, long end) {
        found(put.key(), before.version());
        values.put(ByteBuffer.wrap(put.key()), new Value(index, end));
    }

    private void done(Action part) {
        if (part instanceof MapAction.Put put && put.map().equals(MAP)) {
            values.put(ByteBuffer.wrap(put.key()), new Value(index, Long.MAX_VALUE));
        } else if (part instanceof MapAction.Remove remove && remove.map().equals(MAP)) {
            values.remove(ByteBuffer.wrap(remove.key()));
        }
    }

    /** Somebody was told the version of a key's value. */
    private void found(byte[] key, long version) {
        watch.require(
                mayHave(key, version),
                "[Q7]",
                () -> "at " + time + " a key has version " + version + ", not " + values.get(ByteBuffer.wrap(key)));
    }

    private void judged(List<CompositeAction.Condition> conditions, Result.Step came) {
        boolean changed = came.verdict() == Result.Verdict.CHANGED;
        for (int i = 0; i < (changed ? came.position() : conditions.size()); i++) {
            CompositeAction.Condition condition = conditions.get(i);
            watch.require(
                    mayHave(condition.key(), condition.version()),
                    "[Q19]",
                    () -> "a step finds version " + condition.version() + ", there is "
                            + values.get(ByteBuffer.wrap(condition.key())));
        }
        if (changed) {
            CompositeAction.Condition condition = conditions.get(came.position());
            Value there = values.get(ByteBuffer.wrap(condition.key()));
            boolean mayDiffer = there == null ? condition.version() != 0 : there.version != condition.version();
            watch.require(
                    mayDiffer || there != null && watch.deliveries.isOver(there.end),
                    "[Q19]",
                    () -> "a step does not find version " + condition.version() + ", which is there: " + there);
        }
    }

    /** Whether a key may have a value of this version by now; 0 for none. */
    private boolean mayHave(byte[] key, long version) {
        @Nullable Value there = values.get(ByteBuffer.wrap(key));
        if (version == 0) {
            return there == null || watch.deliveries.isOver(there.end);
        }
        return there != null
                && there.version == version
                && (there.end == Long.MAX_VALUE || !watch.deliveries.isLongOver(there.end + GRAIN));
    }
}
