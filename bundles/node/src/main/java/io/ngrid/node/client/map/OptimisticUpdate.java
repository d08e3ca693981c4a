package io.ngrid.node.client.map;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An optimistic update of one key, with one timeout for all attempts: read, compute locally, and write if the version
 * is unchanged. Functions and {@code equals} never run on replicas.
 */
final class OptimisticUpdate {
    /** The value of a key and its version; null and 0 if the key is absent. */
    record Current(byte @Nullable [] value, long version) {}

    private final String map;
    private final ClusterCalls calls;
    private final byte[] key;
    private final long deadline;
    private final Function<MapAction.Put, Action> withExpiry;

    OptimisticUpdate(String map, ClusterCalls calls, byte[] key, Function<MapAction.Put, Action> withExpiry) {
        this.withExpiry = withExpiry;
        this.map = map;
        this.calls = calls;
        this.key = key;
        this.deadline = System.nanoTime() + calls.timeoutNanos();
    }

    Current read() {
        Answer.Value answer =
                Failures.expect(Answer.Value.class, calls.read(new Query.Get(map, key), remainingNanos()));
        return new Current(answer.value(), answer.version());
    }

    /** Puts a value. Returns false if the key was changed concurrently. */
    boolean put(Current current, byte[] value) {
        MapAction.Condition condition =
                current.value() == null ? MapAction.Condition.ABSENT : MapAction.Condition.VERSION;
        return tryWrite(withExpiry.apply(new MapAction.Put(map, key, value, condition, current.version())));
    }

    /** Removes the value, if there is one. Returns false if the key was changed concurrently. */
    boolean remove(Current current) {
        return current.value() == null || tryWrite(new MapAction.Remove(map, key, current.version()));
    }

    private boolean tryWrite(Action action) {
        return Failures.expect(Result.Previous.class, calls.write(action, remainingNanos()))
                .done();
    }

    private long remainingNanos() {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
            throw new NotExecutedException(
                    "not executed: timed out because the key in map " + map + " kept being changed concurrently");
        }
        return remaining;
    }
}
