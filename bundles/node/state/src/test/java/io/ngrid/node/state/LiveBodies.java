package io.ngrid.node.state;

import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.node.state.session.StoredResults;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.FrozenBodies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** An in-memory body store that fails if a body is put twice, released twice, or released before it is put. */
final class LiveBodies implements Bodies {
    private final Map<Long, Map<Long, byte[]>> live = new HashMap<>();
    private final Map<Long, Long> last = new HashMap<>();
    long puts;
    long releases;

    void accept(List<BodyChange> changes) {
        changes.forEach(change -> change.applyTo(this));
    }

    LiveBodies copy() {
        LiveBodies copy = new LiveBodies();
        live.forEach((queue, bodies) -> copy.live.put(queue, new HashMap<>(bodies)));
        copy.last.putAll(last);
        return copy;
    }

    /** The number of live bodies in all queues. */
    long size() {
        return live.values().stream().mapToLong(Map::size).sum();
    }

    @Override
    public void put(long queue, long sequence, byte[] body) {
        if (sequence <= last.getOrDefault(queue, 0L)) {
            throw new AssertionError("put " + queue + "/" + sequence + " after " + last.get(queue));
        }
        last.put(queue, sequence);
        live.computeIfAbsent(queue, key -> new HashMap<>()).put(sequence, body);
        puts++;
    }

    @Override
    public void release(long queue, long first, long last) {
        for (long sequence = first; sequence <= last; sequence++) {
            if (live.getOrDefault(queue, Map.of()).remove(sequence) == null) {
                throw new AssertionError("released " + queue + "/" + sequence + ", which is not live");
            }
            releases++;
        }
    }

    @Override
    public byte[] read(long queue, long sequence) {
        byte[] body = live.getOrDefault(queue, Map.of()).get(sequence);
        if (body == null) {
            throw new AssertionError("read " + queue + "/" + sequence + ", which is not live");
        }
        return body;
    }

    /** Live bodies as queue/sequence, sorted. */
    TreeSet<String> references() {
        TreeSet<String> references = new TreeSet<>();
        live.forEach((queue, bodies) -> bodies.keySet().forEach(sequence -> references.add(queue + "/" + sequence)));
        return references;
    }

    /** Whether the state considers exactly these bodies live. */
    boolean matches(GridState state) {
        ReferencedBodies references = new ReferencedBodies(state);
        return live.entrySet().stream().allMatch(queue -> {
            LongPredicate isLive = references.of(queue.getKey());
            return LongStream.rangeClosed(1, last.getOrDefault(queue.getKey(), 0L) + 2)
                    .allMatch(sequence ->
                            isLive.test(sequence) == queue.getValue().containsKey(sequence));
        });
    }

    /** The bodies that a state references from queues, dead-letter queues and stored results. */
    static TreeSet<String> referencesOf(GridState state) {
        TreeSet<String> references = new TreeSet<>();
        for (ReadOnlyQueue queue : state.queues().values()) {
            queue.forEachRange((first, last) -> {
                for (long sequence = first; sequence <= last; sequence++) {
                    if (!references.add(queue.created() + "/" + sequence)) {
                        throw new AssertionError("in two places: " + queue.created() + "/" + sequence);
                    }
                }
            });
            queue.recordsFrom(0).forEachRemaining(element -> {
                long number = element.record().reasonNumber();
                if (number != 0 && !references.add(StoredReasons.key(queue) + "/" + number)) {
                    throw new AssertionError("two dead letters have reason " + number);
                }
            });
        }
        for (SessionState session : state.sessions().values()) {
            for (StoredResults.Run run : session.results().runs()) {
                if (run.result() instanceof Result.Polled polled) {
                    polled.sequences().forEach(sequence -> {
                        if (!references.add(polled.queue() + "/" + sequence)) {
                            throw new AssertionError("referenced twice: " + polled.queue() + "/" + sequence);
                        }
                    });
                }
            }
        }
        return references;
    }

    @Override
    public boolean inMemory(long queue, long sequence) {
        return true;
    }

    @Override
    public FrozenBodies freeze(long index, long epoch, long time) {
        return () -> index;
    }

    @Override
    public long memoryBytes() {
        return 0;
    }
}
