package io.ngrid.node.client;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.MapAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import org.jspecify.annotations.Nullable;

/**
 * The rounds of one call on one key, within one time-out: read, decide here, and write if the value is still the one that
 * was read. Functions and {@code equals} never run on replicas.
 */
final class MapRounds {
    /**
     * What a key has.
     *
     * @param value the value, or null
     * @param version its version, 0 if absent
     */
    record Present(byte @Nullable [] value, long version) {}

    private final String map;
    private final ClusterCalls door;
    private final byte[] key;
    private final long deadline;

    MapRounds(String map, ClusterCalls door, byte[] key) {
        this.map = map;
        this.door = door;
        this.key = key;
        this.deadline = System.nanoTime() + door.timeoutNanos();
    }

    Present read() {
        Answer.Value answer = Failures.expect(Answer.Value.class, door.read(new Query.Get(map, key), left()));
        return new Present(answer.value(), answer.version());
    }

    /** Puts a value; false if others were faster. */
    boolean put(Present present, byte[] value) {
        MapAction.Condition condition =
                present.value() == null ? MapAction.Condition.ABSENT : MapAction.Condition.VERSION;
        return isDone(new MapAction.Put(map, key, value, condition, present.version()));
    }

    /** Removes the value, if there is one; false if others were faster. */
    boolean remove(Present present) {
        return present.value() == null || isDone(new MapAction.Remove(map, key, present.version()));
    }

    private boolean isDone(Action action) {
        return Failures.expect(Result.Previous.class, door.write(action, left()))
                .done();
    }

    private long left() {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
            throw new NotExecutedException(
                    "not executed: others changed the key of map " + map + " again and again until the time-out");
        }
        return left;
    }
}
