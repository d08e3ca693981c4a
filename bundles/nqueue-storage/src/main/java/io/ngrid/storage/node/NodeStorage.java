package io.ngrid.storage.node;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.Restore;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.file.NoSpaceException;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.LogChain;
import io.ngrid.storage.log.LogFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A node's data directory. */
public final class NodeStorage implements Storage {
    public static final String LOCK = "lock";

    /** Minimum disk size in log segments. Two must be free for offers to be accepted, and the log needs one. */
    private static final int MIN_DISK_SEGMENTS = 4;

    /** Readers ignore a group whose identity has no cluster. No cluster has this ID, so only an operator deletes such a copy. */
    private static final ClusterId UNKNOWN_CLUSTER = new ClusterId(new UUID(0, 0));

    private final Disk disk;
    private final StorageOptions options;
    private final RandomGenerator random;
    private volatile Identity identity; // the checkpoint thread reads its level
    private @Nullable NodeGroup group;

    private NodeStorage(Disk disk, StorageOptions options, RandomGenerator random, Identity identity) {
        this.disk = disk;
        this.options = options;
        this.random = random;
        this.identity = identity;
    }

    public static NodeStorage open(Disk disk, StorageOptions options, RandomGenerator random) {
        lock(disk);
        boolean done = false;
        try {
            Identity identity = nextIdentity(disk, options, random);
            if (identity.cluster() == null && disk.exists(NodeGroup.DIRECTORY)) { // [M1]
                removeOrphanedGroup(disk, identity);
            }
            done = true;
            return new NodeStorage(disk, options, random, identity);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "open the storage", e);
        } finally {
            if (!done) {
                StorageFailures.close(disk, "release the lock");
            }
        }
    }

    /** A group without a cluster normally remains from an interrupted formation, but it may also have been copied here without its identity. */
    private static void removeOrphanedGroup(Disk disk, Identity identity) throws IOException {
        if (mayHoldData(disk)) {
            KeptDirectories.moveGroup(
                    disk,
                    new Identity(
                            identity.node(), identity.storage(), UNKNOWN_CLUSTER, identity.start(), identity.level()));
        } else {
            Segments.deleteTree(disk, NodeGroup.DIRECTORY);
            StorageFailures.forceDirectory(disk, "");
        }
    }

    private static boolean mayHoldData(Disk disk) throws IOException {
        if (disk.exists(Segments.path(NodeGroup.DIRECTORY, CurrentFile.FILE))) {
            return true;
        }
        LogChain log = new LogChain();
        try {
            log.open(disk, NodeGroup.LOG);
            log.findEnd();
            return log.lastIndex > 1;
        } catch (CorruptionException e) {
            return !Segments.numbers(disk, NodeGroup.LOG, LogFiles.SUFFIX).isEmpty();
        } finally {
            log.close();
        }
    }

    private static void lock(Disk disk) {
        try {
            if (!disk.lock(LOCK)) {
                throw new ConfigurationException("data directory " + disk.root()
                        + " is in use by another process or node: each node needs its own directory");
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "lock the storage", e);
        }
    }

    private static Identity nextIdentity(Disk disk, StorageOptions options, RandomGenerator random) throws IOException {
        Identity found = IdentityFile.read(disk);
        // its votes and acks would have no owner, so never generate a new identity
        if (found == null && disk.exists(NodeGroup.DIRECTORY)) {
            throw new CorruptionException(
                    IdentityFile.NAME, 0, "the file is missing although " + NodeGroup.DIRECTORY + " exists");
        }
        if (found != null && found.level() > options.knownLevel()) {
            throw new ConfigurationException("data directory " + disk.root() + " belongs to a cluster at feature level "
                    + found.level() + ", but this version of NGrid supports at most level " + options.knownLevel()
                    + ": install a newer version; nothing was changed");
        }
        if (found == null) {
            checkSize(disk, options);
        }
        boolean unclaimed =
                found == null || (found.cluster() == null && !found.node().equals(options.node()));
        Identity next = found == null || unclaimed
                ? new Identity(options.node(), newStorageId(random), null, 1)
                : new Identity(
                        found.node(),
                        found.storage(),
                        found.cluster(),
                        found.start() + 1,
                        found.level(),
                        found.restore());
        write(disk, next, null);
        return next;
    }

    private static void write(Disk disk, Identity identity, @Nullable NodeGroup group) throws IOException {
        try {
            IdentityFile.write(disk, identity);
        } catch (IOException e) {
            freeReserve(disk, group, e);
            IdentityFile.write(disk, identity);
        }
    }

    /** Frees the reserve so that an operation can be retried [D3]. Rethrows the failure if that cannot help. */
    private static void freeReserve(Disk disk, @Nullable NodeGroup group, IOException failure) throws IOException {
        boolean freed = new NoSpaceException(failure).needsSpace()
                && (group == null || group.isClosed()
                        ? new Reserve(disk, NodeGroup.DIRECTORY).release()
                        : group.releaseReserve());
        if (!freed) {
            throw failure;
        }
    }

    /** Applies only to new directories, because an existing one may hold data that must stay accessible. */
    private static void checkSize(Disk disk, StorageOptions options) throws IOException {
        long total = disk.totalBytes();
        long required = MIN_DISK_SEGMENTS * options.logSegmentBytes();
        if (total < required / 8 * 7) { // allow for file system overhead
            throw new ConfigurationException("data directory " + disk.root() + " is on a disk of " + (total >> 20)
                    + " MiB, but a node needs at least " + (required >> 20)
                    + " MiB: set data.directory to a directory on a larger disk, or enlarge this one");
        }
    }

    private static StorageId newStorageId(RandomGenerator random) {
        return new StorageId(new UUID(random.nextLong(), random.nextLong()));
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public Group form(LogEntry entry, ClusterId cluster) {
        if (identity.cluster() != null) {
            throw new IllegalStateException(identity + " cannot form " + cluster);
        }
        try {
            if (disk.exists(NodeGroup.DIRECTORY)) {
                // A failed attempt may have stored its cluster, whose directory is about to be deleted.
                replace(identity);
            }
            NodeGroup.create(disk, options, entry, random.nextLong());
            replace(new Identity(identity.node(), identity.storage(), cluster, identity.start(), identity.level()));
        } catch (IOException e) {
            throw StorageFailures.of(disk, "form a cluster", e);
        }
        return openGroup();
    }

    @Override
    public Group openGroup() {
        if (identity.cluster() == null) {
            throw new IllegalStateException(identity + " has no cluster");
        }
        if (group != null && !group.isClosed()) {
            throw new IllegalStateException("the group is already open");
        }
        try {
            NodeGroup opened = recover(random.nextLong());
            group = opened;
            return opened;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "open " + NodeGroup.DIRECTORY, e);
        }
    }

    /** Recovery rewrites parts of files, which takes space on a copy-on-write file system. */
    private NodeGroup recover(long seed) throws IOException {
        try {
            return NodeGroup.open(disk, options, seed, this::identity);
        } catch (ShortageException e) {
            freeReserve(disk, null, e);
            return NodeGroup.open(disk, options, seed, this::identity);
        }
    }

    @Override
    public Identity dropCluster() {
        try {
            closeGroup();
            renewIdentity();
            Segments.deleteTree(disk, NodeGroup.DIRECTORY);
            StorageFailures.forceDirectory(disk, "");
            return identity;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "drop the cluster", e);
        }
    }

    /** The identity changes last, because older releases delete a group whose identity has no cluster. */
    @Override
    public Identity moveAside() {
        try {
            closeGroup();
            KeptDirectories.moveGroup(disk, identity);
            renewIdentity();
            return identity;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "move the files aside", e);
        }
    }

    private void closeGroup() {
        NodeGroup open = group;
        group = null;
        if (open != null) {
            open.close();
        }
    }

    private void renewIdentity() throws IOException {
        replace(new Identity(options.node(), newStorageId(random), null, identity.start()));
    }

    @Override
    public List<KeptCopy> keptCopies() {
        try {
            return KeptDirectories.list(disk);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "list the kept files", e);
        }
    }

    @Override
    public void deleteKeptCopy(String directory, Consumer<String> onFile) {
        try {
            KeptDirectories.delete(disk, directory, onFile);
        } catch (AccessDeniedException e) { // the JDK's message is only the file's name
            throw new StorageException(
                    "cannot delete all of " + directory + " in " + disk.root() + ": permission denied for "
                            + e.getMessage() + "; correct that, and repeat the command",
                    e);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "delete " + directory, e);
        }
    }

    @Override
    public void raise(int level) {
        if (level > identity.level()) {
            try {
                replace(level, identity.restore());
            } catch (IOException e) {
                throw StorageFailures.of(disk, "record feature level " + level, e);
            }
        }
    }

    @Override
    public void mark(@Nullable Restore restore) {
        try {
            replace(identity.level(), restore);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "record the progress of the restore", e);
        }
    }

    @Override
    public StorageReport verify(Consumer<String> onFile) {
        try {
            return new DirectoryCheck(disk, onFile).verifyOffline().report();
        } catch (IOException e) {
            throw StorageFailures.of(disk, "verify the storage", e);
        }
    }

    @Override
    public void close() {
        try {
            try {
                if (group != null) {
                    group.close();
                }
            } finally {
                disk.close();
            }
        } catch (IOException e) {
            throw new StorageException("cannot close " + disk.root(), e);
        }
    }

    private void replace(int level, @Nullable Restore restore) throws IOException {
        replace(new Identity(
                identity.node(), identity.storage(), identity.cluster(), identity.start(), level, restore));
    }

    private void replace(Identity next) throws IOException {
        write(disk, next, group);
        identity = next;
    }
}
