package io.ngrid.node.backup;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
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
 * Turns a node into a new single-node cluster when its old cluster has permanently lost its quorum [M7]. The running
 * node only records the request. Its next start performs these steps before it opens the storage:
 *
 * <ol>
 *   <li>Write the new cluster, with all log entries applied, into the directory {@code recovering}. The old files are
 *       still authoritative.
 *   <li>Record that the new files are complete. This is the commit point.
 *   <li>Move the old files to {@code given-up/<cluster ID>}, and the new files into their place. After a crash, the
 *       next start resumes here.
 *   <li>Append a permanent record to {@code recovered}.
 * </ol>
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /** Holds the request, and later the commit record. */
    static final String REQUEST_FILE = "recovery";

    /** Holds the new files until they are moved into place. */
    static final String STAGING_DIRECTORY = "recovering";

    /** Holds the old files, in one directory per cluster. */
    static final String GIVEN_UP = KeptCopy.Origin.RECOVERY.prefix();

    /** Has one line per recovery. */
    static final String RECORD = "recovered";

    private static final String LOCK = "lock"; // the lock file of every node

    /**
     * The node's files. The identity moves last, so that an older release never mistakes the directory for a new one.
     */
    private static final List<String> FILES = List.of("group-0", "identity");

    /** Older requests are ignored, because the operator may no longer intend them. */
    private static final Duration REQUEST_TTL = Duration.ofHours(1);

    private Recovery() {}

    /**
     * Durably requests a recovery at the next start.
     *
     * @param directory the node's data directory
     * @param last the end of its log; if the log is longer at the next start, a leader has existed and the request is
     *     ignored
     * @param epoch its current epoch; the new cluster starts above it
     */
    public static void request(StorageFactory storage, Path directory, LogPosition last, long epoch) {
        request(storage, directory, last, epoch, Instant.now());
    }

    static void request(StorageFactory storage, Path directory, LogPosition last, long epoch, Instant now) {
        try (Disk disk = storage.disk(directory)) {
            write(
                    disk,
                    REQUEST_FILE,
                    "at=" + now + "\nepoch=" + epoch + "\nlastEpoch=" + last.epoch() + "\nlastIndex=" + last.index()
                            + "\n");
        } catch (IOException e) {
            throw new StorageException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Opens the disk of a starting node, after completing any pending recovery.
     *
     * @param random generates the IDs of the new cluster
     * @throws IOException if the disk cannot be used
     */
    public static Disk openDisk(StorageFactory storage, Path directory, RandomGenerator random) throws IOException {
        try (Disk disk = storage.disk(directory)) {
            Properties request = read(disk);
            if (request != null && !isCommitted(request)) {
                request = stage(storage, directory, disk, request, random);
            }
            if (request != null) {
                finish(disk);
            }
            if (disk.exists(RECORD)) {
                String record = text(disk, RECORD).strip();
                LOG.warn("state=recovered {}", record.substring(record.lastIndexOf('\n') + 1));
            }
        }
        return storage.disk(directory);
    }

    private static boolean isCommitted(Properties request) {
        return request.containsKey("record");
    }

    /** Writes the new cluster next to the old one. Returns null on failure, and the node then starts unchanged. */
    private static @Nullable Properties stage(
            StorageFactory storage, Path directory, Disk disk, Properties request, RandomGenerator random)
            throws IOException {
        try (SavedGrid grid = SavedGrid.open(storage, directory, true, file -> {})) { // locks the directory
            grid.requireIntact();
            Identity old = grid.identity();
            String givenUp = GIVEN_UP + "/" + old.cluster();
            validate(disk, request, grid.last(), givenUp);
            IntactData data = IntactData.of(grid, Selection.ALL);
            Losses losses = data.losses();
            grid.damage()
                    .forEach(damage ->
                            LOG.warn("event=recovery_loss {}", damage.cause().getMessage()));
            losses.lines().forEach(line -> LOG.error("event=recovery_loss {}", line));
            delete(disk, STAGING_DIRECTORY);
            ClusterId cluster = ClusterBootstrap.create(
                    storage,
                    data,
                    old.node(),
                    directory.resolve(STAGING_DIRECTORY),
                    random,
                    Long.parseLong(request.getProperty("epoch")),
                    null);
            String record = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + old.node()
                    + " was made the new cluster " + cluster
                    + " by ngrid:force-recover, with all entries up to " + grid.last() + " of cluster " + old.cluster()
                    + ", whose files are in " + givenUp
                    + (losses.isEmpty() ? "" : "; DAMAGED, " + losses.summary());
            write(disk, REQUEST_FILE, "givenUp=" + givenUp + "\nrecord=" + record + "\n");
            return read(disk);
        } catch (StorageException e) {
            LOG.error(
                    "state=recovery_failed directory={} reason=\"{}\": nothing was changed", directory, e.getMessage());
            discardStaging(disk);
            disk.delete(REQUEST_FILE);
            disk.forceDirectory("");
            return null;
        }
    }

    private static void validate(Disk disk, Properties request, LogPosition last, String givenUp) throws IOException {
        LogPosition requested = new LogPosition(
                Long.parseLong(request.getProperty("lastEpoch")), Long.parseLong(request.getProperty("lastIndex")));
        Instant at = Instant.parse(request.getProperty("at"));
        if (last.compareTo(requested) > 0) {
            throw new StorageException(
                    "the log advanced from " + requested + " to " + last
                            + ", so the cluster has had a leader since the request",
                    null);
        }
        if (at.plus(REQUEST_TTL).isBefore(Instant.now())) {
            throw new StorageException("the request from " + at + " has expired: run ngrid:force-recover again", null);
        }
        if (disk.exists(givenUp)) {
            throw new StorageException("directory " + givenUp + " already exists: move it elsewhere", null);
        }
    }

    /** Replaces the old files with the new ones. Idempotent, so it can resume after a crash. */
    private static void finish(Disk disk) throws IOException {
        if (!disk.lock(LOCK)) {
            throw new ConfigurationException("data directory " + disk.root() + " is in use by another process or node");
        }
        Properties committed = read(disk);
        if (committed == null) {
            return; // another process has completed the recovery
        }
        String givenUp = committed.getProperty("givenUp");
        disk.createDirectory(givenUp);
        disk.forceDirectory("");
        disk.forceDirectory(GIVEN_UP);
        for (String name : FILES) {
            if (disk.exists(STAGING_DIRECTORY + "/" + name)) {
                if (disk.exists(name)) {
                    move(disk, "", givenUp, name);
                }
                move(disk, STAGING_DIRECTORY, "", name);
            }
        }
        String before = disk.exists(RECORD) ? text(disk, RECORD) : "";
        String record = committed.getProperty("record") + "\n";
        if (!before.endsWith(record)) {
            write(disk, RECORD, before + record);
        }
        discardStaging(disk);
        disk.delete(REQUEST_FILE);
        disk.forceDirectory("");
    }

    /** Without a request, no start reads the directory, and the next recovery deletes it first. */
    private static void discardStaging(Disk disk) throws IOException {
        try {
            delete(disk, STAGING_DIRECTORY);
        } catch (ShortageException e) {
            LOG.warn("event=cleanup_failed directory={} reason=\"{}\"", STAGING_DIRECTORY, e.getMessage());
        }
    }

    private static void move(Disk disk, String from, String to, String name) throws IOException {
        disk.rename(path(from, name), path(to, name));
        disk.forceDirectory(to); // destination first, so that a power failure leaves two names rather than none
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
        if (!disk.exists(REQUEST_FILE)) {
            return null;
        }
        Properties request = new Properties();
        request.load(new StringReader(text(disk, REQUEST_FILE)));
        return request;
    }

    private static String text(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            return new String(bytes.array(), StandardCharsets.UTF_8);
        }
    }

    /** Writes atomically: a crash leaves either the old file or the new one. */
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
