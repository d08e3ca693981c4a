package io.ngrid.simulation;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Three simulated nodes of an earlier feature level, whose power was cut under load while their logs ended at different entries.
 *
 * @param committed the entries that were committed by then
 * @param hash the hash of the state after those entries, as the recording release computed it
 * @param disks the files of each node
 */
record RecordedCluster(List<LogEntry> committed, long hash, List<MemoryDisk> disks) {

    static final int NODES = 3;
    static final Options OPTIONS = new Options(NODES, 0, 0, 3, Components.real());

    private static final int MIN_ENTRIES = 1_200;
    private static final long FIRST_SEED = 9_100_001;

    /** After these, a recording would not have three intact voters. */
    static final Set<Fault> DAMAGING = EnumSet.range(Fault.WRITE_ERROR, Fault.REMOVAL);

    private static final Set<Variation> UNSUITABLE =
            EnumSet.of(Variation.LARGE_VALUES, Variation.UNLISTED_NODE, Variation.UPGRADE, Variation.DEADLINES);

    /** Records the levels in the further arguments into the directory in the first. This release must serve at them. */
    public static void main(String[] arguments) throws IOException {
        for (String argument : List.of(arguments).subList(1, arguments.length)) {
            int level = Integer.parseInt(argument);
            record(level).write(Path.of(arguments[0], name(level)));
        }
    }

    private static String name(int level) {
        return "level-" + level + ".bin.gz";
    }

    private static RecordedCluster record(int level) {
        for (long seed = FIRST_SEED + 10_000L * level; ; seed++) {
            Plan plan = Plan.of(seed, OPTIONS);
            if (!isSuitable(plan)) {
                continue;
            }
            SimulatedCluster cluster = Simulation.begin(plan, OPTIONS, level);
            if (cluster.time().tryRunUntil(() -> hasDifferentTails(cluster), 30 * SimulatedCluster.SECOND)) {
                cluster.nodes().forEach(node -> node.crash(Loss.ALL));
                return new RecordedCluster(
                        cluster.monitor().logs.committedEntries(),
                        cluster.monitor().states.latest().hash(),
                        cluster.nodes().stream().map(SimulatedNode::disk).toList());
            }
        }
    }

    private static boolean isSuitable(Plan plan) {
        return plan.hasMessaging()
                && !plan.hasScaledLimits()
                && plan.variations().containsAll(EnumSet.of(Variation.CONSUMERS, Variation.OPERATORS))
                && Collections.disjoint(plan.variations(), UNSUITABLE)
                && Collections.disjoint(plan.meanIntervals().keySet(), DAMAGING);
    }

    /** The longest log then ends with an uncommitted entry, and the shortest lacks a committed one. */
    private static boolean hasDifferentTails(SimulatedCluster cluster) {
        LogMonitor logs = cluster.monitor().logs;
        return logs.committedIndex() >= MIN_ENTRIES
                && logs.copies().stream().anyMatch(copy -> copy.durable.end() > logs.committedIndex())
                && logs.copies().stream().anyMatch(copy -> copy.durable.end() < logs.committedIndex());
    }

    /** Gives the files to the nodes of a cluster that has not started, and the committed entries to its monitors. */
    void mountOn(SimulatedCluster cluster) {
        committed.forEach(cluster.monitor().logs::committedEarlier);
        cluster.monitor().time.allowPauses();
        for (int node = 0; node < NODES; node++) {
            cluster.nodes().get(node).mount(disks.get(node));
        }
    }

    private void write(Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(committed.size());
            for (LogEntry entry : committed) {
                out.writeLong(entry.epoch());
                out.writeLong(entry.time());
                out.writeUTF(entry.kind().name());
                write(entry.payload(), out);
            }
            out.writeLong(hash);
            for (MemoryDisk disk : disks) {
                write(disk, "", out);
            }
        }
    }

    private static void write(MemoryDisk disk, String directory, DataOutputStream out) throws IOException {
        List<String> names = disk.list(directory);
        out.writeInt(names.size());
        for (String name : names) {
            String path = directory.isEmpty() ? name : directory + "/" + name;
            boolean isFile = disk.files().contains(path);
            out.writeUTF(path);
            out.writeBoolean(isFile);
            if (isFile) {
                write(disk.content(path), out);
            } else {
                write(disk, path, out);
            }
        }
    }

    private static void write(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static boolean exists(int level) {
        return RecordedCluster.class.getResource("/recorded/" + name(level)) != null;
    }

    static RecordedCluster read(int level) throws IOException {
        InputStream resource = Objects.requireNonNull(
                RecordedCluster.class.getResourceAsStream("/recorded/" + name(level)),
                () -> "level " + level + " has no recording; see docs/internals/releasing.md");
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(resource))) {
            List<LogEntry> committed = new ArrayList<>();
            for (int index = 1, count = in.readInt(); index <= count; index++) {
                committed.add(new LogEntry(
                        index,
                        in.readLong(),
                        in.readLong(),
                        EntryKind.valueOf(in.readUTF()),
                        in.readNBytes(in.readInt())));
            }
            long hash = in.readLong();
            List<MemoryDisk> disks = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                MemoryDisk disk = new MemoryDisk(node);
                read(disk, "", in);
                disks.add(disk);
            }
            return new RecordedCluster(committed, hash, disks);
        }
    }

    private static void read(MemoryDisk disk, String directory, DataInputStream in) throws IOException {
        for (int names = in.readInt(); names > 0; names--) {
            String path = in.readUTF();
            if (in.readBoolean()) {
                try (DiskFile file = disk.open(path, true)) {
                    file.write(new ByteBuffer[] {ByteBuffer.wrap(in.readNBytes(in.readInt()))}, 0);
                    file.force();
                }
            } else {
                disk.createDirectory(path);
                read(disk, path, in);
            }
        }
        disk.forceDirectory(directory);
    }
}
