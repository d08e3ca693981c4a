package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.Printable;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the maps in which a key can miss its entry, because an equal key is stored with other bytes. It only reports them, so that
 * existing programs keep working.
 *
 * <p>The keys of this node's replica are examined in passes, a few at a time. That is done by the threads that use the map, because
 * decoding runs application code. Thread-safe.
 */
public final class KeyChecks {
    static final int KEYS_PER_STEP = 256;
    static final long STEP_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Passes are repeated, because another node may write keys with another version of their class. */
    static final long PASS_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(KeyChecks.class);
    private static final int BYTES_PER_STEP = 256 << 10;
    private static final String KRYO = "kryo";

    /** Other codecs need not encode a decoded key as before. */
    private static final Set<String> CHECKED = Set.of(KRYO, "json");

    /** @param created identifies the map, whose name can be used again */
    private record Problem(long created, String cause) {}

    private final String node;
    private final Supplier<@Nullable GridState> replica;
    private final LongSupplier clock;
    private final Map<String, Problem> problems = new ConcurrentSkipListMap<>();

    /** By codec and map, so that a program that opens a handle for each call does not repeat the work. Guarded by this. */
    private final Map<Codec<?>, Map<String, Progress>> progress = new WeakHashMap<>();

    public KeyChecks(String node, Supplier<@Nullable GridState> replica, LongSupplier clock) {
        this.node = node;
        this.replica = replica;
        this.clock = clock;
    }

    /**
     * Returns the check that a handle runs whenever it encodes a key. The check takes the result of {@link Codec#forKeys}, and neither
     * waits nor throws an exception.
     */
    public Consumer<Codec<?>> of(String map, Codec<?> codec) {
        return CHECKED.contains(codec.name()) ? progressOf(map, codec)::continueIfDue : keys -> {};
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
                        "Keys of map " + each.getKey() + " can miss their entries, because "
                                + each.getValue().cause() + "."));
    }

    private @Nullable MapState mapState(String name) {
        GridState state = replica.get();
        return state == null ? null : state.map(name);
    }

    private static boolean hasEntries(@Nullable MapState map) {
        return map != null && map.size() > 0;
    }

    /**
     * Returns why a key that equals a stored one can have other bytes, or null. The text omits the key, which can be personal data.
     *
     * @param varied the classes whose {@code equals} has been examined
     */
    private static <K> @Nullable String cause(Codec<K> keys, byte[] stored, int level, Set<Class<?>> varied) {
        try {
            K key = keys.decode(stored.clone());
            String type = Printable.value(key.getClass().getName());
            if (!Arrays.equals(stored, keys.encode(key, level))) {
                return "class " + type + " no longer encodes a stored key to the same bytes, as happens when a field"
                        + " is removed, renamed or moved, or when a superclass is renamed";
            }
            // The json codec refuses such a class itself.
            String ignored = keys.name().equals(KRYO) && varied.add(key.getClass())
                    ? new KeyVariants<>(keys, stored, level).findIgnored()
                    : null;
            return ignored == null
                    ? null
                    : "equals of class " + type + " ignores " + Printable.value(ignored) + ", which is stored";
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return null; // another application may have written a class that this codec lacks
        }
    }

    /** The pass of one codec through one map. It must not reference the codec, whose bundle may be stopped. */
    private final class Progress {
        private final String map;
        private final AtomicBoolean busy = new AtomicBoolean();
        private volatile long due = clock.getAsLong();

        // Guarded by busy.
        private @Nullable ByteKey last;
        private @Nullable Problem logged;

        Progress(String map) {
            this.map = map;
        }

        void continueIfDue(Codec<?> keys) {
            if (clock.getAsLong() - due >= 0 && busy.compareAndSet(false, true)) {
                try {
                    MapState state = mapState(map);
                    if (state != null && state.size() > 0) {
                        long pause = step(keys, state) ? PASS_PAUSE_NANOS : STEP_PAUSE_NANOS;
                        due = clock.getAsLong() + pause;
                    }
                } finally {
                    busy.set(false);
                }
            }
        }

        /** Returns whether the pass has ended. */
        private boolean step(Codec<?> keys, MapState state) {
            Iterator<Map.Entry<ByteKey, StoredValue>> entries = state.entries().after(last);
            Set<Class<?>> varied = new HashSet<>();
            long bytes = 0;
            for (int count = 0; entries.hasNext(); count++) {
                if (count == KEYS_PER_STEP || bytes >= BYTES_PER_STEP) {
                    return false;
                }
                ByteKey key = entries.next().getKey();
                last = key;
                bytes += key.length();
                String cause = cause(keys, key.bytes(), state.keyLevel(), varied);
                if (cause != null) {
                    last = null;
                    report(new Problem(state.created(), cause));
                    return true;
                }
            }
            last = null;
            problems.remove(map);
            return true;
        }

        private void report(Problem problem) {
            if (!problem.equals(problems.put(map, problem)) && !problem.equals(logged)) {
                logged = problem;
                LOG.warn(
                        "event=keys_mismatch node={} map={}: keys can miss their entries, because {}",
                        node,
                        map,
                        problem.cause());
            }
        }
    }
}
