package io.ngrid.node.backup;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Properties;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a node a new cluster of one, when its old cluster can never have a quorum again [M7]. The running node notes that this is
 * wanted. Its next start does it, before it opens anything:
 *
 * <ol>
 *   <li>It writes the new cluster into the directory {@code recovering}, from all entries of the log. The old files count still.
 *   <li>It notes that this is whole. From here on the new files count.
 *   <li>It moves the old files to {@code given-up/<cluster ID>}, and the new ones in their place. After a crash the next start
 *       goes on with that.
 *   <li>It adds a line to {@code recovered}, which stays.
 * </ol>
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /** What is wanted, and whether the new files are whole. */
    static final String WANTED = "recovery";

    /** The new files, before they take their place. */
    static final String MAKING = "recovering";

    /** The old files, in a directory for each cluster. */
    static final String GIVEN_UP = "given-up";

    /** A line for each recovery. */
    static final String RECORD = "recovered";

    private static final String LOCK = "lock"; // that of every node

    /** What a node has there; the identity last, so that no older version takes the directory for a new one. */
    private static final List<String> FILES = List.of("group-0", "identity");

    /** An older wish may no longer be one. */
    private static final Duration VALID = Duration.ofHours(1);

    private Recovery() {}

    /**
     * Notes durably that the next start has to do it.
     *
     * @param storage of the node
     * @param directory its data directory
     * @param last the end of its log: if it has more when it starts, there has been a leader, and nothing is done
     * @param epoch its epoch, which the new cluster begins above
     */
    public static void want(StorageFactory storage, Path directory, LogPosition last, long epoch) {
        want(storage, directory, last, epoch, Instant.now());
    }

    static void want(StorageFactory storage, Path directory, LogPosition last, long epoch, Instant now) {
        try (Disk disk = storage.disk(directory)) {
            write(
                    disk,
                    WANTED,
                    "at=" + now + "\nepoch=" + epoch + "\nlastEpoch=" + last.epoch() + "\nlastIndex=" + last.index()
                            + "\n");
        } catch (IOException e) {
            throw new StorageException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Opens the disk of a node that starts, and does first what is wanted.
     *
     * @param storage of the node
     * @param directory its data directory
     * @param random makes IDs
     * @return the disk
     * @throws IOException if it cannot be used
     */
    public static Disk disk(StorageFactory storage, Path directory, RandomGenerator random) throws IOException {
        try (Disk disk = storage.disk(directory)) {
            Properties wanted = read(disk);
            if (wanted != null && !isMade(wanted)) {
                wanted = make(storage, directory, disk, wanted, random);
            }
            if (wanted != null) {
                finish(disk);
            }
            if (disk.exists(RECORD)) {
                String record = text(disk, RECORD).strip();
                LOG.warn("state=recovered {}", record.substring(record.lastIndexOf('\n') + 1));
            }
        }
        return storage.disk(directory);
    }

    private static boolean isMade(Properties wanted) {
        return wanted.containsKey("record");
    }

    /** Writes the new cluster beside the old one. Null if that cannot be: then the node starts as it is. */
    private static @Nullable Properties make(
            StorageFactory storage, Path directory, Disk disk, Properties wanted, RandomGenerator random)
            throws IOException {
        try (SavedGrid grid = SavedGrid.open(storage, directory, true, file -> {})) { // locks the directory
            grid.refuseDamage();
            Identity old = grid.identity();
            String givenUp = GIVEN_UP + "/" + old.cluster();
            refuse(disk, wanted, grid.last(), givenUp);
            delete(disk, MAKING);
            ClusterId cluster = ClusterBootstrap.create(
                    storage,
                    grid,
                    old.node(),
                    directory.resolve(MAKING),
                    random,
                    Long.parseLong(wanted.getProperty("epoch")),
                    FeatureLevel.LATEST);
            String record = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + old.node()
                    + " was made the new cluster " + cluster
                    + " by ngrid:force-recover, with all entries up to " + grid.last() + " of cluster " + old.cluster()
                    + ", whose files are in " + givenUp;
            write(disk, WANTED, "givenUp=" + givenUp + "\nrecord=" + record + "\n");
            return read(disk);
        } catch (StorageException e) {
            LOG.error(
                    "state=recovery_failed directory={} reason=\"{}\": nothing was changed", directory, e.getMessage());
            delete(disk, MAKING);
            disk.delete(WANTED);
            disk.forceDirectory("");
            return null;
        }
    }

    private static void refuse(Disk disk, Properties wanted, LogPosition last, String givenUp) throws IOException {
        LogPosition told = new LogPosition(
                Long.parseLong(wanted.getProperty("lastEpoch")), Long.parseLong(wanted.getProperty("lastIndex")));
        Instant at = Instant.parse(wanted.getProperty("at"));
        if (last.compareTo(told) > 0) {
            throw new StorageException("the log went on from " + told + " to " + last + ": there was a leader", null);
        }
        if (at.plus(VALID).isBefore(Instant.now())) {
            throw new StorageException(
                    "it was wanted at " + at + ", too long ago: run ngrid:force-recover again", null);
        }
        if (disk.exists(givenUp)) {
            throw new StorageException("there is a directory " + givenUp + " already: move it away", null);
        }
    }

    /** Puts the new files in the place of the old ones, or the rest of them after a crash. */
    private static void finish(Disk disk) throws IOException {
        if (!disk.lock(LOCK)) {
            throw new ConfigurationException("data directory " + disk.root() + " is in use by another process or node");
        }
        Properties made = read(disk);
        if (made == null) {
            return; // another process was faster
        }
        String givenUp = made.getProperty("givenUp");
        disk.createDirectory(givenUp);
        disk.forceDirectory("");
        disk.forceDirectory(GIVEN_UP);
        for (String name : FILES) {
            if (disk.exists(MAKING + "/" + name)) {
                if (disk.exists(name)) {
                    move(disk, "", givenUp, name);
                }
                move(disk, MAKING, "", name);
            }
        }
        String before = disk.exists(RECORD) ? text(disk, RECORD) : "";
        String record = made.getProperty("record") + "\n";
        if (!before.endsWith(record)) {
            write(disk, RECORD, before + record);
        }
        delete(disk, MAKING);
        disk.delete(WANTED);
        disk.forceDirectory("");
    }

    private static void move(Disk disk, String from, String to, String name) throws IOException {
        disk.rename(path(from, name), path(to, name));
        disk.forceDirectory(to); // first: a power cut may leave two names, but not none
        disk.forceDirectory(from);
    }

    private static String path(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    private static void delete(Disk disk, String path) throws IOException {
        if (!disk.isLink(path)) {
            disk.deleteInvalidNames(path);
            for (String name : disk.list(path)) {
                delete(disk, path(path, name));
            }
        }
        disk.delete(path);
    }

    private static @Nullable Properties read(Disk disk) throws IOException {
        if (!disk.exists(WANTED)) {
            return null;
        }
        Properties wanted = new Properties();
        wanted.load(new StringReader(text(disk, WANTED)));
        return wanted;
    }

    private static String text(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            return new String(bytes.array(), StandardCharsets.UTF_8);
        }
    }

    /** As a whole: a crash leaves the old file or the new one. */
    private static void write(Disk disk, String name, String text) throws IOException {
        String temporary = name + ".tmp";
        disk.delete(temporary);
        try (DiskFile file = disk.open(temporary, true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))}, 0);
            file.force();
        }
        disk.rename(temporary, name);
        disk.forceDirectory("");
    }
}
