package io.ngrid.node.backup;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduled backups of one cluster in a directory, which other nodes, clusters and programs may use too.
 *
 * <p>A backup is named after its time and the beginning of the cluster ID. It has that name only while it is verified and whole: it is
 * written under another, and renamed again before its deletion. So a crash leaves only recognizable leftovers, and a node that has lost
 * its lock cannot publish a backup that another node has begun to delete.
 */
final class BackupDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String PREFIX = "scheduled-";
    private static final String PARTIAL = ".partial";
    private static final String DELETED = ".deleted";
    private static final int ID_LENGTH = 8;

    /** @param lacks names the damaged elements that it was written without; null if it is complete */
    record Entry(Path path, long takenMillis, @Nullable String lacks) {
        boolean isComplete() {
            return lacks == null;
        }
    }

    private final StorageFactory storage;
    private final Path root;
    private final String cluster;
    private final String suffix;
    private final Pattern names;
    private final Predicate<Path> isOwn;

    /** @param isOwn excludes the backups of a copy of the cluster, which has the same ID */
    BackupDirectory(StorageFactory storage, Path root, String cluster, Predicate<Path> isOwn) {
        this.isOwn = isOwn;
        this.storage = storage;
        this.root = root;
        this.cluster = cluster;
        this.suffix = "-" + cluster.substring(0, ID_LENGTH);
        this.names = Pattern.compile(PREFIX + "(\\d{8}T\\d{6}Z)" + suffix);
    }

    /** The backups up to a time, newest first. It reads each manifest only when the caller gets that far. */
    Stream<Entry> upTo(long millis) throws IOException {
        return entries(children().stream().filter(path -> takenMillis(path) <= millis));
    }

    private Stream<Entry> entries(Stream<Path> paths) {
        return paths.filter(path -> takenMillis(path) >= 0 && isOwn.test(path))
                .flatMap(path -> storage.backupLabel(path).stream()
                        .filter(label -> label.cluster().toString().equals(cluster))
                        .map(label ->
                                new Entry(path, takenMillis(path), label.lacks().orElse(null))));
    }

    /** The directory is never created, because its absence may mean that its disk is not mounted. */
    private List<Path> children() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IllegalStateException(Backups.missing(root));
        }
        try (Stream<Path> all = Files.list(root)) {
            return all.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns -1 unless the name is that of a scheduled backup of this cluster. */
    private long takenMillis(Path path) {
        Matcher name = names.matcher(name(path));
        try {
            return name.matches() ? TIME.parse(name.group(1), Instant::from).toEpochMilli() : -1;
        } catch (DateTimeParseException e) {
            return -1;
        }
    }

    /**
     * Adds a backup, which gets its name only after its verification.
     *
     * @param writer receives a path that does not exist
     */
    Entry add(long nowMillis, BackupSite site, Consumer<Path> writer) throws IOException {
        Path path = root.resolve(PREFIX + TIME.format(Instant.ofEpochMilli(nowMillis)) + suffix);
        Path partial = path.resolveSibling(name(path) + PARTIAL);
        writer.accept(partial);
        try {
            site.write(partial);
            verify(partial);
            Files.move(partial, path);
        } finally {
            deleteTree(partial);
        }
        if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // Otherwise a power failure could undo the rename, but not the deletion of the previous backup.
            try (FileChannel directory = FileChannel.open(root)) {
                directory.force(true);
            }
        }
        return entries(Stream.of(path))
                .findAny()
                .orElseThrow(() -> new IOException("the manifest of " + path + " cannot be read"));
    }

    private void verify(Path backup) {
        storage.saved(backup, file -> checkInterrupt()).close();
    }

    /** Deletes the remains of interrupted backups and deletions. The caller must hold the lock. */
    void deleteLeftovers() throws IOException {
        for (Path path : children()) {
            Matcher name = names.matcher(name(path));
            if (name.lookingAt()
                    && List.of(PARTIAL, DELETED).contains(name(path).substring(name.end()))) {
                delete(path, name.group());
            }
        }
    }

    /**
     * Like {@link #retain} before a backup, whose room a lowered count or a failed deletion may have taken. It leaves the backups
     * from the future, which are the newest if this clock is wrong.
     */
    void deleteSurplus(long nowMillis, int count, Consumer<Entry> damaged) throws IOException {
        List<Entry> newestFirst = upTo(nowMillis).toList();
        if (newestFirst.size() > count) {
            deleteBeyond(count, newestFirst, null, damaged);
        }
    }

    /**
     * Deletes the oldest backups beyond a number, except the newest undamaged one.
     *
     * @param added the backup that has just been verified
     * @param damaged receives the backups that are complete according to their manifests, but fail their verification
     */
    void retain(Entry added, int count, Consumer<Entry> damaged) throws IOException {
        // A backup from the future was dated by a wrong clock. It counts as the oldest, or it would stay forever.
        List<Entry> newestFirst = new ArrayList<>(upTo(added.takenMillis).toList());
        entries(children().stream().filter(path -> takenMillis(path) > added.takenMillis))
                .forEach(newestFirst::add);
        deleteBeyond(count, newestFirst, added, damaged);
    }

    private void deleteBeyond(int count, List<Entry> newestFirst, @Nullable Entry verified, Consumer<Entry> damaged)
            throws IOException {
        boolean undamagedKept = false;
        for (int i = 0; i < newestFirst.size(); i++) {
            Entry entry = newestFirst.get(i);
            if (!undamagedKept && entry.isComplete()) {
                // One that fails the check stays too, because the cause may be temporary.
                undamagedKept = entry.equals(verified) || isIntact(entry.path);
                if (!undamagedKept) {
                    damaged.accept(entry);
                }
            } else if (i >= count) {
                checkInterrupt();
                delete(entry.path, name(entry.path));
            }
        }
    }

    private boolean isIntact(Path backup) {
        try {
            verify(backup);
            return true;
        } catch (StorageException | IllegalArgumentException e) {
            LOG.warn(
                    "event=backup_damaged directory={} reason=\"{}\"",
                    Printable.of(backup),
                    Printable.message(e.getMessage()));
            return false;
        }
    }

    private void delete(Path directory, String backup) throws IOException {
        Path deleted = root.resolve(backup + DELETED);
        if (!directory.equals(deleted)) {
            deleteTree(deleted);
            Files.move(directory, deleted);
        }
        deleteTree(deleted);
        LOG.info("event=backup_deleted directory={}", Printable.of(directory));
    }

    /** Does not follow links. */
    private static void deleteTree(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) {
                    deleteTree(child);
                }
            }
        }
        Files.deleteIfExists(path);
    }

    private static void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("interrupted");
        }
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
