package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a key that could miss its entry, because an equal key can be stored with other bytes. Calls that encode no key, such as
 * iteration, are never refused, so that such a map can be repaired. A key that is only stored in another of its {@link KeySpellings} is
 * redirected to its entry instead.
 *
 * <p>{@link KeyClasses} examines the keys of calls. The keys of this node's replica are examined in passes, a few at a time, to find a
 * class that has changed. That is done by the threads that use the map, because decoding runs application code. Thread-safe.
 */
public final class KeyChecks {
    static final int KEYS_PER_STEP = 256;
    static final long STEP_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Passes are repeated, because another node may write keys with another version of their class. */
    static final long PASS_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The first step precedes every call, and is large enough to cover most maps. */
    private static final int FIRST_STEP_FACTOR = 40;

    private static final int BYTES_PER_STEP = 256 << 10;

    /** @param created identifies the map, whose name can be used again */
    private record Problem(long created, ByteKey key, String cause) {
        boolean isIn(MapState map) {
            return map.created() == created && map.entries().get(key) != null;
        }
    }

    private final Supplier<@Nullable GridState> replica;
    private final LongSupplier clock;
    private final Map<String, Problem> problems = new ConcurrentSkipListMap<>();

    /** By codec and map, so that a program that opens a handle for each call does not repeat the work. Guarded by this. */
    private final Map<Codec<?>, Map<String, Progress>> progress = new WeakHashMap<>();

    public KeyChecks(Supplier<@Nullable GridState> replica, LongSupplier clock) {
        this.replica = replica;
        this.clock = clock;
    }

    /** Returns the check that a handle runs whenever it encodes the key of a call. */
    public KeyCheck of(String map, Codec<?> codec) {
        return KeyRules.applyTo(codec) ? progressOf(map, codec) : KeyCheck.NONE;
    }

    private synchronized Progress progressOf(String map, Codec<?> codec) {
        return progress.computeIfAbsent(codec, key -> new HashMap<>()).computeIfAbsent(map, Progress::new);
    }

    /** The problems of the maps that still have entries, by name. */
    public Stream<NodeCondition> conditions() {
        problems.entrySet().removeIf(each -> {
            MapState map = mapState(each.getKey());
            return map == null || map.created() != each.getValue().created();
        });
        return problems.entrySet().stream()
                .filter(each -> hasEntries(mapState(each.getKey())))
                .map(each -> NodeCondition.of(
                        FindingType.KEYS_MISMATCH,
                        "map",
                        each.getKey(),
                        "Calls with a key of map " + each.getKey() + " are refused, because "
                                + each.getValue().cause() + "."));
    }

    private @Nullable MapState mapState(String name) {
        GridState state = replica.get();
        return state == null ? null : state.map(name);
    }

    private static boolean hasEntries(@Nullable MapState map) {
        return map != null && map.size() > 0;
    }

    private static <K> boolean isSameKey(Codec<K> keys, ByteKey stored, byte[] encoded, int level) {
        try {
            return Arrays.equals(encoded, keys.encode(keys.decode(stored.bytes().clone()), level));
        } catch (CodecException e) {
            return false; // another application has written a key that this codec cannot represent
        }
    }

    /** The checks of one codec in one map. It must not reference the codec, whose bundle may be stopped. */
    private final class Progress implements KeyCheck {
        private final String map;
        private final KeyRules rules;
        private final ReentrantLock lock = new ReentrantLock();
        private volatile boolean used;

        // Written under the lock.
        private volatile long due;
        private volatile @Nullable Problem problem;

        /** Whether a first step has found no problem. Until then, no call overtakes a step. */
        private volatile boolean cleared;

        private @Nullable ByteKey last;

        Progress(String map) {
            this.map = map;
            this.rules = new KeyRules(map);
        }

        @Override
        public boolean needsCurrentReplica() {
            return !used || problem != null;
        }

        @Override
        public <K> void require(Codec<K> keys, K key, byte[] encoded, int level) {
            rules.requireStableClass(keys, key, encoded, level);
            continueIfDue(keys);
            used = true;
            Problem found = problem;
            if (found != null) {
                throw rules.mismatchRefusal(found.cause());
            }
        }

        @Override
        public byte[] stored(Codec<?> keys, byte[] encoded, int level, Runnable awaitReplica) {
            if (!KeyRules.hasSpellings(keys, encoded)) {
                return encoded;
            }
            awaitReplica.run();
            MapState state = mapState(map);
            if (state == null || state.entries().get(new ByteKey(encoded)) != null) {
                return encoded;
            }
            return new KeySpellings(encoded)
                    .findIn(state, stored -> isSameKey(keys, stored, encoded, level))
                    .bytes()
                    .clone();
        }

        private void continueIfDue(Codec<?> keys) {
            if (!cleared) {
                lock.lock();
            } else if (clock.getAsLong() - due < 0 || !lock.tryLock()) {
                return;
            }
            try {
                MapState state = mapState(map);
                Problem known = problem;
                if (known != null && state != null && known.isIn(state)) {
                    problems.put(map, known); // the pass of another codec may have ended the finding
                } else if (state == null || state.size() == 0) {
                    problem = null;
                    problems.remove(map);
                } else if (!cleared || clock.getAsLong() - due >= 0) {
                    step(keys, state, cleared ? 1 : FIRST_STEP_FACTOR);
                }
            } finally {
                lock.unlock();
            }
        }

        private void step(Codec<?> keys, MapState state, int factor) {
            Iterator<Map.Entry<ByteKey, StoredValue>> entries = state.entries().after(last);
            long bytes = 0;
            for (int count = 0;
                    entries.hasNext() && count < factor * KEYS_PER_STEP && bytes < (long) factor * BYTES_PER_STEP;
                    count++) {
                ByteKey key = entries.next().getKey();
                last = key;
                bytes += key.length();
                String cause = KeyRules.mismatch(keys, key.bytes(), state.keyLevel());
                if (cause != null) {
                    Problem found = new Problem(state.created(), key, cause);
                    last = null;
                    problem = found;
                    cleared = false;
                    problems.put(map, found);
                    return;
                }
            }
            if (!entries.hasNext()) {
                last = null;
                problems.remove(map);
            }
            due = clock.getAsLong() + (entries.hasNext() ? STEP_PAUSE_NANOS : PASS_PAUSE_NANOS);
            problem = null;
            cleared = true;
        }
    }
}
