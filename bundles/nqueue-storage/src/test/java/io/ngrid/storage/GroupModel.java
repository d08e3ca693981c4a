package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Checkpoints.LiveBodies;
import io.ngrid.spi.storage.Checkpoints.Loaded;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.testkit.MemoryDisk;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** A minimal node for storage tests. Its entries put and release bodies, and its state is the set of live bodies. */
final class GroupModel {
    static final ClusterId CLUSTER = new ClusterId(new UUID(1, 2));

    private final Random random;
    private final StorageOptions options;
    private final List<LogEntry> durable = new ArrayList<>();
    private final List<LogEntry> appended = new ArrayList<>();
    private TreeMap<Long, TreeSet<Long>> live = new TreeMap<>();
    private TreeMap<Long, Long> last = new TreeMap<>();
    private long applied;
    private long ticket;
    private long now;
    BiFunction<Long, Long, byte[]> bodies = GroupModel::body;
    MemoryDisk disk;
    Storage storage;
    Group group;

    GroupModel(MemoryDisk disk, Random random) {
        this(disk, random, Durability.FSYNC);
    }

    GroupModel(MemoryDisk disk, Random random, Durability durability) {
        this(disk, random, options(durability));
    }

    GroupModel(MemoryDisk disk, Random random, StorageOptions options) {
        this.disk = disk;
        this.random = random;
        this.options = options;
        storage = NodeStorage.open(disk, options, random);
        LogEntry first = new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, new byte[10]);
        group = storage.form(first, CLUSTER);
        if (sharesBodies()) {
            storage.raise(options.knownLevel());
        }
        durable.add(first);
        appended.add(first);
        applied = 1;
    }

    static StorageOptions options(Durability durability) {
        return new StorageOptions(new NodeId("node-1"), durability, 16 << 10, 4 << 10, 1 << 10);
    }

    /** Returns options under which a queue segment holds dozens of elements. */
    static StorageOptions withLargeQueueSegments() {
        return new StorageOptions(new NodeId("node-1"), Durability.FSYNC, 16 << 10, 16 << 10, 4 << 10);
    }

    /** Returns options under which most flushes count as bulk, so that checkpoints leave bodies in the log. */
    static StorageOptions withSharedBodies(Durability durability) {
        return new StorageOptions(new NodeId("node-1"), durability, 16 << 10, 16 << 10, 4 << 10).withLargeBodyBytes(4);
    }

    private boolean sharesBodies() {
        return options.largeBodyBytes() != StorageOptions.NEVER;
    }

    /** Offers elements to queue 1 and returns the first sequence. */
    long offer(int count) {
        return offer(1, count);
    }

    long offer(long queue, int count) {
        long first = last.getOrDefault(queue, 0L) + 1;
        for (int i = 0; i < count; i++) {
            add(true, queue, first + i);
        }
        flush();
        applyAll();
        return first;
    }

    /** Removes consecutive elements from queue 1. */
    void poll(long first, int count) {
        for (int i = 0; i < count; i++) {
            add(false, 1, first + i);
        }
        flush();
        applyAll();
    }

    /** Removes nearly all elements from queue 1. */
    void pollMost() {
        for (long sequence : List.copyOf(live.getOrDefault(1L, new TreeSet<>()))) {
            if (random.nextInt(30) > 0) {
                add(false, 1, sequence);
            }
        }
        flush();
        applyAll();
    }

    /** Removes the selected elements, given their queue and sequence. */
    void removeIf(BiPredicate<Long, Long> selected) {
        live.forEach((queue, sequences) -> sequences.stream()
                .filter(sequence -> selected.test(queue, sequence))
                .forEach(sequence -> add(false, queue, sequence)));
        flush();
        applyAll();
    }

    private void add(boolean put, long queue, long sequence) {
        LogEntry entry = entry(put, queue, sequence);
        appended.add(entry);
        group.log().append(++ticket, List.of(entry));
    }

    private LogEntry entry(boolean put, long queue, long sequence) {
        byte[] body = put && sharesBodies() ? bodies.apply(queue, sequence) : new byte[0];
        byte[] payload = ByteBuffer.allocate(17 + body.length)
                .put((byte) (put ? 1 : 2))
                .putLong(queue)
                .putLong(sequence)
                .put(body)
                .array();
        return new LogEntry(appended.size() + 1, 1, 0, EntryKind.COMMAND, payload);
    }

    int append(int count) {
        List<LogEntry> entries = new ArrayList<>();
        TreeMap<Long, TreeSet<Long>> projectedLive = copy(live);
        TreeMap<Long, Long> projectedLast = new TreeMap<>(last);
        for (LogEntry pending : appended.subList((int) applied, appended.size())) {
            applyToModel(pending, projectedLive, projectedLast);
        }
        for (int i = 0; i < count; i++) {
            long queue = 1 + random.nextInt(3);
            TreeSet<Long> sequences = projectedLive.getOrDefault(queue, new TreeSet<>());
            boolean put = sequences.isEmpty() || random.nextInt(5) < 3;
            long sequence = put
                    ? projectedLast.getOrDefault(queue, 0L) + 1 + random.nextInt(3)
                    : random.nextInt(4) > 0
                            ? sequences.first()
                            : new ArrayList<>(sequences).get(random.nextInt(sequences.size()));
            LogEntry entry = entry(put, queue, sequence);
            applyToModel(entry, projectedLive, projectedLast);
            entries.add(entry);
            appended.add(entry);
        }
        group.log().append(++ticket, entries);
        return count;
    }

    void flush() {
        long durable = group.log().flush(++now);
        if (durable < ticket && group.log().isStalled()) { // out of space; the retry succeeds
            now += 1_000_000_000L;
            durable = group.log().flush(now);
        }
        assertThat(durable).isEqualTo(ticket);
        if (options.durability() == Durability.FSYNC) {
            durableUpTo(appended.size());
        }
    }

    private void durableUpTo(long index) {
        durable.clear();
        durable.addAll(appended.subList(0, (int) index));
    }

    /** Truncates unapplied entries from the end of the log. */
    void truncate(int count) {
        int remaining = appended.size() - count;
        assertThat((long) remaining).isGreaterThanOrEqualTo(applied);
        appended.subList(remaining, appended.size()).clear();
        group.log().truncate(++ticket, remaining + 1);
        flush();
    }

    /** Lets enough idle time pass for the log to be sealed. */
    void seal() {
        now += 2_000_000_000L;
        group.log().flush(now);
    }

    /** Applies the log up to the given index. */
    void apply(long index) {
        while (applied < index) {
            LogEntry entry = group.log().entries(applied + 1, 1).get(0);
            applyToModel(entry, live, last);
            group.bodies().applying(entry);
            ByteBuffer in = ByteBuffer.wrap(entry.payload());
            if (in.get() == 1) {
                long queue = in.getLong();
                long sequence = in.getLong();
                group.bodies().put(queue, sequence, bodies.apply(queue, sequence));
            } else {
                long queue = in.getLong();
                long sequence = in.getLong();
                group.bodies().release(queue, sequence, sequence);
            }
            applied++;
        }
    }

    void applyAll() {
        apply(appended.size());
    }

    long applied() {
        return applied;
    }

    FrozenBodies freeze() {
        return group.bodies().freeze(applied, 1, 0);
    }

    /**
     * Freezes, writes and publishes a checkpoint, then compacts the log. Optionally applies more entries in between.
     */
    void checkpoint(boolean applyConcurrently) {
        group.log().compact(publishCheckpoint(applyConcurrently), 0);
        flush();
    }

    /** Like {@link #checkpoint}, without the compaction. Returns the checkpoint's index. */
    long publishCheckpoint(boolean applyConcurrently) {
        FrozenBodies frozen = freeze();
        TreeMap<Long, TreeSet<Long>> frozenLive = copy(live);
        TreeMap<Long, Long> frozenLast = new TreeMap<>(last);
        if (applyConcurrently) {
            append(random.nextInt(20));
            applyAll();
        }
        group.checkpoints().write(frozen, out -> writeState(out, frozenLive, frozenLast), liveBodies(frozenLive));
        if (applyConcurrently) {
            append(random.nextInt(20));
            flush();
            applyAll();
        }
        group.checkpoints().publish();
        assertThat(group.checkpoints().index()).isEqualTo(frozen.index());
        if (durable.size() < frozen.index()) {
            durableUpTo(frozen.index());
        }
        return frozen.index();
    }

    /** Reopens the disk after a crash, replays the log and checks that nothing durable was lost. */
    void recover(MemoryDisk after) throws IOException {
        disk = after;
        storage = NodeStorage.open(disk, options, random);
        assertThat(storage.identity().cluster()).isEqualTo(CLUSTER);
        group = storage.openGroup();
        ticket = 0;
        Loaded loaded = group.checkpoints().load();
        live = new TreeMap<>();
        last = new TreeMap<>();
        applied = 0;
        if (loaded != null) {
            readState(loaded.state(), live, last);
            applied = loaded.index();
        } else {
            applied = 1;
        }
        long end = group.log().last().index();
        assertThat(end).isGreaterThanOrEqualTo(durable.size()).isLessThanOrEqualTo(appended.size());
        appended.subList((int) end, appended.size()).clear();
        durableUpTo(end);
        group.repairs().opened(liveBodies());
        apply(end);
        check();
    }

    void check() {
        TreeMap<Long, TreeSet<Long>> expected = new TreeMap<>();
        TreeMap<Long, Long> expectedLast = new TreeMap<>();
        for (LogEntry entry : appended.subList(0, (int) applied)) {
            applyToModel(entry, expected, expectedLast);
        }
        assertThat(live).isEqualTo(expected);
        assertThat(last).isEqualTo(expectedLast);
        live.forEach((queue, sequences) -> sequences.forEach(
                sequence -> assertThat(group.bodies().read(queue, sequence)).isEqualTo(bodies.apply(queue, sequence))));
    }

    private static LiveBodies liveBodies(TreeMap<Long, TreeSet<Long>> live) {
        return queue -> sequence -> live.getOrDefault(queue, new TreeSet<>()).contains(sequence);
    }

    LiveBodies liveBodies() {
        return liveBodies(copy(live));
    }

    TreeMap<Long, TreeSet<Long>> live() {
        return live;
    }

    private static void applyToModel(LogEntry entry, TreeMap<Long, TreeSet<Long>> live, TreeMap<Long, Long> last) {
        if (entry.kind() != EntryKind.COMMAND) {
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(entry.payload());
        boolean put = in.get() == 1;
        long queue = in.getLong();
        long sequence = in.getLong();
        if (put) {
            live.computeIfAbsent(queue, q -> new TreeSet<>()).add(sequence);
            last.put(queue, sequence);
        } else {
            live.get(queue).remove(sequence);
        }
    }

    static byte[] body(long queue, long sequence) {
        Random bytes = new Random(queue * 1_000_003 + sequence);
        byte[] body = new byte[bytes.nextInt(600)];
        bytes.nextBytes(body);
        return body;
    }

    private static TreeMap<Long, TreeSet<Long>> copy(TreeMap<Long, TreeSet<Long>> live) {
        TreeMap<Long, TreeSet<Long>> copy = new TreeMap<>();
        live.forEach((queue, sequences) -> copy.put(queue, new TreeSet<>(sequences)));
        return copy;
    }

    private static void writeState(DataOutput out, TreeMap<Long, TreeSet<Long>> live, TreeMap<Long, Long> last)
            throws IOException {
        out.writeInt(live.size());
        for (long queue : live.keySet()) {
            out.writeLong(queue);
            out.writeLong(last.get(queue));
            out.writeInt(live.get(queue).size());
            for (long sequence : live.get(queue)) {
                out.writeLong(sequence);
            }
        }
    }

    /** Returns the live elements of a checkpoint, by queue. */
    static TreeMap<Long, TreeSet<Long>> liveAt(Loaded checkpoint) {
        TreeMap<Long, TreeSet<Long>> live = new TreeMap<>();
        readState(checkpoint.state(), live, new TreeMap<>());
        return live;
    }

    private static void readState(DataInput in, TreeMap<Long, TreeSet<Long>> live, TreeMap<Long, Long> last) {
        try {
            for (int queues = in.readInt(); queues > 0; queues--) {
                long queue = in.readLong();
                last.put(queue, in.readLong());
                TreeSet<Long> sequences = new TreeSet<>();
                for (int n = in.readInt(); n > 0; n--) {
                    sequences.add(in.readLong());
                }
                live.put(queue, sequences);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a disk whose checkpoint has the current state, without reading its bodies. */
    void reopen(MemoryDisk damaged) {
        disk = damaged;
        ticket = 0;
        storage = NodeStorage.open(disk, options, random);
        group = storage.openGroup();
        group.repairs().opened(liveBodies());
    }
}
