package io.ngrid.node.backup;

import static java.util.Objects.requireNonNull;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.node.backup.BackupDirectory.Entry;
import io.ngrid.node.schedule.CronFields;
import io.ngrid.node.schedule.Occurrences;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a backup whenever this node's directory has none since the last occurrence of {@code backup.cron}.
 *
 * <p>The directory is the only record, so a restart forgets nothing, and a missed occurrence is still due. Nodes take turns through a
 * cluster lock, and examine their directory again once they hold it. A shared directory therefore gets one backup per occurrence, and
 * local directories get one each.
 */
public final class ScheduledBackups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The pause after a failure, and between two examinations of the directory while nothing is due. */
    private static final long RECHECK_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** How long a backup may take, including the turns of the other nodes, unless the next one is due earlier. */
    private static final long OVERDUE_MILLIS = TimeUnit.HOURS.toMillis(6);

    /** The node's side. All methods are thread-safe. */
    public interface Host {
        /** Its cluster ID is empty until the node has joined a cluster. */
        NodeStatus currentStatus();

        /** The feature level that the node has applied. */
        int featureLevel();

        boolean canServe();

        /** The lock {@link LockView#BACKUP}. */
        DistributedLock backupLock();
    }

    /** @param newest the newest backup at the time; a newer one, which another node may have written, ends the failure */
    private record Failure(String reason, @Nullable Entry newest) {}

    /**
     * @param good the newest complete backup
     * @param failure empty if there is none
     */
    private record Published(@Nullable Entry good, String failure) {}

    private final Occurrences occurrences;
    private final Path root;
    private final int keep;
    private final BackupSite site;
    private final Backups backups;
    private final StorageFactory storage;
    private final InstantSource clock;
    private final Host host;
    private final String threadName;
    private final TaskTimer timer;
    private final long startedMillis;
    private volatile Published published = new Published(null, "");

    // Confined to the timer's thread.
    private final Set<Entry> damaged = new HashSet<>();
    private @Nullable Entry newest;
    private @Nullable Entry good;
    private @Nullable Failure failure;
    private String cluster = "";
    private long pausedFromMillis;
    private long pausedUntilMillis;

    private ScheduledBackups(
            NGridConfig config,
            CronFields cron,
            Backups backups,
            StorageFactory storage,
            InstantSource clock,
            Host host) {
        this.occurrences = new Occurrences(cron, requireNonNull(NodeSettings.BACKUP_ZONE.in(config)));
        this.root = requireNonNull(NodeSettings.BACKUP_DIRECTORY.in(config))
                .toAbsolutePath()
                .normalize();
        this.keep = Math.toIntExact(requireNonNull(NodeSettings.BACKUP_KEEP.in(config)));
        this.site = BackupSite.of(config);
        this.backups = backups;
        this.storage = storage;
        this.clock = clock;
        this.host = host;
        this.threadName = "ngrid-" + config.nodeId() + "-scheduled-backups";
        this.timer = new TaskTimer(threadName);
        this.startedMillis = clock.millis();
    }

    /** Returns null if the configuration schedules no backups. Starts no thread. */
    public static @Nullable ScheduledBackups of(
            NGridConfig config, Backups backups, StorageFactory storage, InstantSource clock, Host host) {
        CronFields cron = NodeSettings.BACKUP_CRON.in(config);
        return cron == null ? null : new ScheduledBackups(config, cron, backups, storage, clock, host);
    }

    public void start() {
        timer.repeat(TICK_NANOS, this::tick);
    }

    /** Does no I/O, so a backup whose disk hangs is still reported as overdue. Any thread. */
    public BackupStatus status() {
        Published last = published;
        Entry latest = last.good;
        long now = clock.millis();
        long due = latest == null ? startedMillis : occurrences.next(latest.takenMillis());
        // The first backup is due at the start, which may be just before an occurrence.
        long following = occurrences.next(latest == null ? occurrences.next(due) : due);
        return new BackupStatus(
                Printable.message(root.toString()),
                latest == null ? "" : BackupDirectory.name(latest.path()),
                latest == null ? -1 : Math.max(0, now - latest.takenMillis()),
                last.failure,
                now >= Math.min(following, due + OVERDUE_MILLIS));
    }

    private void tick() {
        long now = clock.millis();
        String current = host.currentStatus().clusterId();
        if (!current.equals(cluster)) { // a node that has never been used can join another cluster
            cluster = current;
            newest = null;
            good = null;
            failure = null;
            pausedUntilMillis = 0;
        }
        if (cluster.isEmpty() || (now >= pausedFromMillis && now < pausedUntilMillis)) {
            return;
        }
        try {
            if (takeIfDue(new BackupDirectory(storage, root, cluster, this::isOwn))) {
                pause(now);
            }
        } catch (IOException | RuntimeException e) {
            if (timer.isClosed()) {
                return;
            }
            String reason = Printable.message(
                    e instanceof IOException ? "cannot use " + root + ": " + e : String.valueOf(e.getMessage()));
            LOG.warn("event=backup_failed directory={} reason=\"{}\"", Printable.of(root), reason);
            failure = new Failure(reason, newest);
            pause(now);
        }
        publish();
    }

    private boolean isOwn(Path backup) {
        return site.owns(backup, host.currentStatus().peers());
    }

    /** Counts from the start of the attempt, so that an occurrence during a long backup is not skipped. */
    private void pause(long fromMillis) {
        pausedFromMillis = fromMillis;
        pausedUntilMillis = Math.min(occurrences.next(fromMillis), clock.millis() + RECHECK_MILLIS);
    }

    /** Returns false if a due backup has to wait for a quorum or for another node. */
    private boolean takeIfDue(BackupDirectory directory) throws IOException {
        if (!examine(directory)) {
            return true;
        }
        HeldLock lock = host.canServe() ? host.backupLock().tryAcquire().orElse(null) : null;
        if (lock == null) {
            return false;
        }
        try (lock) {
            if (examine(directory)) {
                take(directory);
            }
        }
        return true;
    }

    /** Reads the directory, and returns whether a backup is due. A backup from the future must not postpone the next one. */
    private boolean examine(BackupDirectory directory) throws IOException {
        long now = clock.millis();
        newest = null; // if the directory cannot be read, that failure ends when its backups are found again
        newest = directory.upTo(now).findFirst().orElse(null);
        good = directory
                .upTo(now)
                .filter(entry -> entry.isComplete() && !damaged.contains(entry))
                .findFirst()
                .orElse(null);
        if (failure != null && !Objects.equals(failure.newest, newest)) {
            failure = null;
        }
        publish();
        return newest == null || occurrences.next(newest.takenMillis()) <= now;
    }

    private void take(BackupDirectory directory) throws IOException {
        IOException undeleted = null;
        try {
            directory.deleteLeftovers(); // first, because the backup may need their space
            directory.deleteSurplus(clock.millis(), keep, damaged::add);
            var _ = examine(directory); // if the backup fails, the status must not name a damaged one
        } catch (IOException e) { // must not prevent the backup
            undeleted = e;
        }
        Entry added = directory.add(clock.millis(), site, backups::writeUnattended);
        failure = null;
        damaged.clear();
        try {
            directory.retain(added, keep, damaged::add);
        } finally {
            var _ = examine(directory);
        }
        if (undeleted != null) {
            throw undeleted;
        }
    }

    private void publish() {
        String reason = failure == null ? "" : failure.reason;
        if (reason.isEmpty() && newest != null && !newest.isComplete()) {
            reason = Printable.message(newest.path() + " " + newest.lacks());
        }
        published = new Published(good, reason);
    }

    /** Cancels a backup in progress, whose files are deleted. Waits up to a second. */
    @Override
    public void close() {
        timer.shutdown();
        // Interrupting a thread that uses a file channel blocks until its disk answers, so another thread does that.
        Thread closer = Threads.daemon(threadName + "-close", timer::close);
        try {
            closer.start();
        } catch (OutOfMemoryError e) { // closing the node cancels the copy too
            return;
        }
        Threads.join(List.of(closer));
    }
}
