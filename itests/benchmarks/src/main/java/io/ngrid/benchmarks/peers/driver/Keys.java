package io.ngrid.benchmarks.peers.driver;

import io.ngrid.benchmarks.LoadGenerator;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Writes numbered values to a map, and checks that each read returns the last one. A key has one thread at a time. */
final class Keys {
    /** A multiple of every number of threads, so that no two threads share a key. */
    static final int COUNT = 512;

    private static final int VALUE_BYTES = 100;

    private final Grid grid;
    private final AtomicLong writes = new AtomicLong();
    private final AtomicReferenceArray<byte[]> written = new AtomicReferenceArray<>(COUNT);

    Keys(Grid grid) {
        this.grid = grid;
    }

    /** The key for a call of a thread. */
    static int of(int threads, int thread, long call) {
        return (int) ((call * threads + thread) % COUNT);
    }

    void put(int key) throws Exception {
        byte[] value = ByteBuffer.allocate(VALUE_BYTES)
                .putLong(writes.incrementAndGet())
                .array();
        grid.put("key-" + key, value);
        written.set(key, value);
    }

    void get(int key) throws Exception {
        if (!Arrays.equals(grid.get("key-" + key), written.get(key))) {
            throw new IllegalStateException("key " + key + " does not have the value of its last write");
        }
    }

    void fillOnce() throws Exception {
        if (writes.get() == 0) {
            oneCallPerKey().run((thread, call) -> put(of(Row.MAX_THREADS, thread, call)));
        }
    }

    void getAll() throws Exception {
        oneCallPerKey().run((thread, call) -> get(of(Row.MAX_THREADS, thread, call)));
    }

    private static LoadGenerator oneCallPerKey() {
        return new LoadGenerator(Row.MAX_THREADS, Duration.ofDays(1), COUNT / Row.MAX_THREADS, 0);
    }
}
