package io.ngrid.storage.node;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.FileCheck.Verdict;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.CheckpointStore;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.checkpoint.PinnedSnapshot;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.LogChain;
import io.ngrid.storage.log.LogFiles;
import io.ngrid.storage.log.LogSegment;
import io.ngrid.storage.log.SegmentedLog;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SplicedLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Verifies a node's data directory without modifying it, using the same readers as recovery. */
public final class DirectoryCheck {
    private static final String GROUP = NodeGroup.DIRECTORY;
    private static final Pattern DIRECTORIES = Pattern.compile(GROUP + "(/log|/gen-\\d+(/queues(/\\d+)?)?)?");
    private static final Pattern CLEANED_UP = Pattern.compile(GROUP + "/(gen-|log/).*");
    private static final Set<String> FIXED_NAMES = Set.of("log", "queues", "source");
    private static final String NOTE_DELETED_LATER = "will be deleted at the next start or checkpoint";

    private static final String NOTE_IGNORED = "ignored by the node";

    /** Whether damage hides which files the checkpoint lists. */
    private boolean listUnknown;

    static final String WITH_GAPS = "elements with gaps";
    private static final String SHARED_BODIES = "bodies in a log segment";

    /** Marks a node that was forced to continue without its quorum [M7]. */
    private static final String RECOVERED = "recovered";

    /** The node bundle replaces this file at any time through the temporary one, and checks it when it reads it. */
    private static final String EVENTS = "events";

    private static final String EVENTS_TEMPORARY = "events.tmp";

    private interface CheckStep {
        void run() throws IOException;
    }

    private interface SlotCounter {
        int count() throws IOException;
    }

    private final Disk disk;
    private final Consumer<String> onFile;
    private final List<FileCheck> results = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private boolean withQueues = true;

    /**
     * @param onFile called before each file is read; may throw to abort
     */
    public DirectoryCheck(Disk disk, Consumer<String> onFile) {
        this.disk = disk;
        this.onFile = onFile;
    }

    /** Returns whether the directory contains any node data. */
    public static boolean isNodeDirectory(Disk disk) throws IOException {
        return disk.exists(IdentityFile.NAME) || disk.exists(GROUP);
    }

    public StorageReport report() {
        return new StorageReport(results);
    }

    /** Verifies every file of a directory that no node has open. */
    public DirectoryCheck verifyOffline() throws IOException {
        Identity identity = identity();
        if (!disk.exists(GROUP)) {
            if (identity != null && identity.cluster() != null) {
                add(
                        GROUP,
                        "group",
                        0,
                        0,
                        Verdict.CORRUPT,
                        "the directory is missing although the node belongs to a cluster");
            }
        } else if (identity == null || identity.cluster() != null) {
            checkVote(() -> VoteFile.validSlots(disk, GROUP));
            checkHistories();
            checkClock();
            checkGroup(identity);
        }
        checkLeftovers("");
        return this;
    }

    private void checkGroup(@Nullable Identity identity) throws IOException {
        CurrentFile[] current = new CurrentFile[1];
        boolean[] known = new boolean[1];
        check(Segments.path(GROUP, CurrentFile.FILE), "names the checkpoint", () -> {
            current[0] = current();
            known[0] = true;
        });
        CurrentFile named = current[0];
        if (named != null && named.restartsLog()) {
            checkpoint(named); // the log restarts after this checkpoint, so the existing one is irrelevant
            return;
        }
        CheckpointFile checkpoint = named == null ? null : checkpoint(named);
        listUnknown = !known[0] || (named != null && checkpoint == null);
        LogChain log = log(checkpoint);
        check(NodeGroup.LOG, "log", () -> {
            if (log != null && checkpoint != null) {
                checkpoint.checkLog(NodeGroup.LOG, log.firstIndex(), log.lastIndex, log.runs::at);
            } else if (log != null && known[0] && named == null) {
                CurrentFile.checkMayBeMissing(GROUP, log.firstIndex());
            }
            if (log != null && identity != null) {
                HistoriesFile.checkLogEnd(disk, GROUP, identity, log.lastIndex);
            }
        });
    }

    /** Verifies the directory of a running node, skipping data that other threads may be modifying. */
    DirectoryCheck verifyOnline(SegmentedLog log, VoteFile votes, CheckpointStore checkpoints, boolean queues)
            throws IOException {
        withQueues = queues;
        identity();
        checkVote(votes::validSlots);
        String current = Segments.path(GROUP, CurrentFile.FILE);
        check(current, "checkpoint", () -> {
            try (Snapshot pinned = checkpoints.pin()) {
                if (pinned != null) {
                    checkpoint(new CurrentFile(checkpoints.generation(), pinned.index(), false));
                    if (CurrentFile.read(disk, GROUP) == null) {
                        throw new CorruptionException(current, 0, "the file is missing");
                    }
                }
            } catch (StorageException e) {
                if (e.getCause() instanceof IOException unreadable) {
                    throw unreadable;
                }
                throw e.getCause() instanceof CorruptionException corruption ? corruption : e;
            }
        });
        log(log);
        return this;
    }

    private @Nullable Identity identity() {
        Identity[] identity = new Identity[1];
        check(IdentityFile.NAME, "identity", () -> {
            identity[0] = IdentityFile.read(disk);
            if (identity[0] == null) {
                throw new CorruptionException(
                        IdentityFile.NAME, 0, "the file is missing although " + GROUP + " exists");
            }
            ok(IdentityFile.NAME, "identity", 1, size(IdentityFile.NAME), "node " + identity[0].node());
        });
        return identity[0];
    }

    private void checkVote(SlotCounter validSlots) {
        String path = Segments.path(GROUP, VoteFile.NAME);
        check(path, "epoch and vote", () -> {
            int valid = validSlots.count();
            boolean both = valid == 2;
            add(
                    path,
                    "epoch and vote",
                    valid,
                    size(path),
                    both ? Verdict.OK : Verdict.TORN,
                    both ? "" : "one of the two slots is invalid and will be repaired at the next start");
        });
    }

    private void checkHistories() throws IOException {
        String path = Segments.path(GROUP, HistoriesFile.NAME);
        if (disk.exists(path)) {
            String content = "voters' storage histories";
            try {
                ok(path, content, HistoriesFile.count(disk, GROUP), size(path), "");
            } catch (CorruptionException e) {
                add(path, content, 0, size(path), Verdict.TORN, "damaged; will be recreated at the next start");
            }
        }
    }

    private void checkClock() throws IOException {
        if (disk.exists(ClockFile.PATH)) {
            long size = size(ClockFile.PATH);
            if (ClockFile.read(disk).equals(SavedClock.NONE)) {
                add(
                        ClockFile.PATH,
                        "log time",
                        0,
                        size,
                        Verdict.TORN,
                        "damaged; will be rewritten after the next start");
            } else {
                ok(ClockFile.PATH, "log time", 1, size, "");
            }
        }
    }

    private @Nullable CurrentFile current() throws IOException {
        CurrentFile current = CurrentFile.read(disk, GROUP);
        if (current != null) {
            String path = Segments.path(GROUP, CurrentFile.FILE);
            String restart = current.restartsLog() ? "; the log will restart after it at the next start" : "";
            ok(path, "names the checkpoint", 1, size(path), current.path("") + restart);
        }
        return current;
    }

    private @Nullable CheckpointFile checkpoint(CurrentFile current) {
        CheckpointFile[] checkpoint = new CheckpointFile[1];
        String path = current.path(GROUP);
        check(path, "checkpoint", () -> {
            CheckpointFile file = CheckpointFile.open(disk, path);
            ok(path, "checkpoint", file.blocks(), file.size(), "of entry " + file.epoch + ":" + file.index);
            Map<Long, List<ListedSegment>> queues = withQueues ? file.queues() : Map.of();
            checkpoint[0] = file;
            for (Map.Entry<Long, List<ListedSegment>> queue : queues.entrySet()) {
                queue.getValue().forEach(listed -> segment(current.generation(), queue.getKey(), listed));
            }
        });
        return checkpoint[0];
    }

    private void segment(int generation, long queue, ListedSegment listed) {
        String bodies = CurrentFile.bodies(GROUP, generation);
        String path = PinnedSnapshot.path(bodies, queue, listed);
        check(path, "elements", () -> {
            String directory = Segments.path(bodies, String.valueOf(queue));
            QueueSegment.Content content = QueueSegment.verify(disk, directory, queue, listed);
            if (!content.gaps().isEmpty()) {
                gaps(directory, listed, content);
                return;
            }
            String note = content.trailingBytes() == 0
                    ? ""
                    : content.trailingBytes() + " bytes after offset " + listed.length()
                            + " were written after the checkpoint";
            ok(path, "elements", content.elements(), listed.length(), note);
        });
        String link = SplicedLayout.linkPath(path);
        if (!seen.contains(path)) {
            add(path, "elements", 0, 0, Verdict.UNREAD, "needs " + link);
        }
        boolean intact = results.getLast().verdict() == Verdict.OK;
        check(link, SHARED_BODIES, () -> {
            if (!seen.contains(link) && disk.exists(link)) {
                add(
                        link,
                        SHARED_BODIES,
                        0,
                        0, // counted with the segment
                        intact ? Verdict.OK : Verdict.UNREAD,
                        intact ? "" : "the damage to " + path + " may be in this file");
            }
        });
    }

    private void gaps(String directory, ListedSegment listed, QueueSegment.Content content) throws IOException {
        for (int copy = 0; copy < listed.copy(); copy++) {
            String original = Segments.path(directory, QueueSegment.name(listed.first(), copy));
            for (String path : List.of(original, SplicedLayout.linkPath(original))) {
                if (disk.exists(path)) {
                    add(path, "damaged original", 0, 0, Verdict.UNREAD, "kept while " + listed.name() + " has gaps");
                }
            }
        }
        add(
                Segments.path(directory, listed.name()),
                WITH_GAPS,
                content.elements(),
                listed.length(),
                Verdict.CORRUPT,
                "no intact copy was found of " + content.gaps().size() + " of its elements, the first of which is "
                        + content.gaps().getFirst());
    }

    private void log(SegmentedLog log) throws IOException {
        try {
            reportLog(log.read(onFile));
        } catch (CorruptionException e) {
            corrupt(e, "log");
        }
    }

    /** Verifies the log of a closed directory. Returns null if it is corrupt. */
    private @Nullable LogChain log(@Nullable CheckpointFile checkpoint) throws IOException {
        LogChain chain = new LogChain(onFile);
        try {
            chain.findEnd(disk, NodeGroup.LOG, checkpoint == null ? null : checkpoint.position());
            reportLog(chain);
            return chain;
        } catch (CorruptionException e) {
            reportCorruptLog(chain, e);
        } catch (IOException e) {
            unreadable(NodeGroup.LOG, "log", e);
        } finally {
            chain.close();
        }
        return null;
    }

    private void reportSkippedFiles(LogChain chain) {
        for (String path : chain.skippedFiles()) {
            add(path, "log", 0, 0, Verdict.LEFT_OVER, "before the checkpoint: " + NOTE_DELETED_LATER);
        }
    }

    private void reportLog(LogChain chain) {
        reportSkippedFiles(chain);
        for (LogSegment segment : chain.segments) {
            List<String> notes = new ArrayList<>();
            if (segment == chain.segments.getFirst() && !chain.skippedDamage.isEmpty()) {
                notes.add("harmless damage before the checkpoint, so check the disk: " + chain.skippedDamage);
            }
            boolean torn = segment == chain.segments.getLast() && !chain.isClean;
            if (torn) {
                notes.add("from offset " + chain.offset + ", to be truncated at the next start; entries up to "
                        + chain.lastIndex + " are intact");
            }
            add(
                    segment.path,
                    "log",
                    chain.records(segment),
                    chain.length(segment),
                    torn ? Verdict.TORN : Verdict.OK,
                    String.join("; ", notes));
        }
        boolean preallocated = chain.isClean
                && chain.trailingSegmentsClean
                && chain.trailingSegments().size() == 1;
        for (LogSegment segment : chain.trailingSegments()) {
            if (preallocated) {
                ok(segment.path, "log, preallocated", 0, segment.header.size(), "");
            } else {
                add(
                        segment.path,
                        "log",
                        0,
                        segment.header.size(),
                        Verdict.TORN,
                        "after the end of the log: " + NOTE_DELETED_LATER);
            }
        }
    }

    private void reportCorruptLog(LogChain chain, CorruptionException e) throws IOException {
        reportSkippedFiles(chain);
        boolean reached = false;
        for (LogSegment segment : chain.files) {
            if (segment.path.equals(e.file())) {
                reached = true;
                corrupt(e, "log");
            } else if (!reached && chain.segments.contains(segment)) {
                ok(segment.path, "log", chain.records(segment), chain.length(segment), "");
            }
        }
        if (!reached) {
            corrupt(e, "log");
        }
        for (String name : disk.list(NodeGroup.LOG)) { // so that they are not reported as leftovers
            String path = Segments.path(NodeGroup.LOG, name);
            if (name.endsWith(LogFiles.SUFFIX) && !seen.contains(path)) {
                add(path, "log", 0, 0, Verdict.UNREAD, "follows the corrupt segment");
            }
        }
    }

    /** Reports the files that nothing refers to. */
    private void checkLeftovers(String directory) throws IOException {
        for (String name : disk.list(directory)) {
            String path = Segments.path(directory, name);
            try {
                checkLeftover(path);
            } catch (IOException e) { // for example lost+found
                StorageFailures.rethrowShortage(disk, "verify " + path, e);
                if (isDeletedAtStart(path) && !disk.isLink(path)) {
                    throw e; // startup could not delete it either
                }
                if (!seen.contains(path)) {
                    add(path, "left over", 0, 0, Verdict.LEFT_OVER, NOTE_IGNORED);
                }
            }
        }
    }

    private static boolean isDeletedAtStart(String path) {
        return CLEANED_UP.matcher(path).matches()
                && Arrays.stream(path.split("/"))
                        .skip(1)
                        .allMatch(name -> Segments.isNumbered(name) || FIXED_NAMES.contains(name));
    }

    private void checkLeftover(String path) throws IOException {
        if (KeptDirectories.isKept(path)) {
            add(
                    path,
                    "kept files",
                    0,
                    0,
                    Verdict.LEFT_OVER,
                    "the data directory before a refill; verify it separately");
        } else if ((!disk.isLink(path) || DIRECTORIES.matcher(path).matches())
                && !disk.list(path).isEmpty()) {
            checkLeftovers(path);
        } else if (path.equals(Segments.path(GROUP, Reserve.FILE))) {
            ok(path, "reserved space", 0, size(path), "");
        } else if (path.equals(RECOVERED)) {
            ok(path, "record of recoveries", 0, size(path), "");
        } else if (!seen.contains(path)
                && !List.of(NodeStorage.LOCK, EVENTS, CheckFile.PATH, EVENTS_TEMPORARY)
                        .contains(path)
                && !DIRECTORIES.matcher(path).matches()) {
            boolean deleted = isDeletedAtStart(path);
            if (deleted && listUnknown) {
                add(path, "unknown", 0, size(path), Verdict.UNREAD, "keep it: the damaged checkpoint may need it");
            } else {
                add(path, "left over", 0, size(path), Verdict.LEFT_OVER, deleted ? NOTE_DELETED_LATER : NOTE_IGNORED);
            }
        }
    }

    private void check(String path, String content, CheckStep step) {
        try {
            onFile.accept(path);
            step.run();
        } catch (CorruptionException e) {
            corrupt(e, content);
        } catch (IOException e) {
            unreadable(path, content, e);
        }
    }

    private void unreadable(String path, String content, IOException e) {
        StorageFailures.rethrowShortage(disk, "verify " + path, e);
        add(path, content, 0, 0, Verdict.CORRUPT, "the file cannot be read: " + e.getMessage());
    }

    private void corrupt(CorruptionException e, String content) {
        add(e.file(), content, 0, 0, Verdict.CORRUPT, "at offset " + e.offset() + ": " + e.detail());
    }

    private void ok(String path, String content, long records, long bytes, String note) {
        add(path, content, records, bytes, Verdict.OK, note);
    }

    private void add(String path, String content, long records, long bytes, Verdict verdict, String note) {
        seen.add(path);
        results.add(new FileCheck(path, content, records, bytes, verdict, note));
    }

    private long size(String path) throws IOException {
        return Segments.fileSize(disk, path);
    }
}
