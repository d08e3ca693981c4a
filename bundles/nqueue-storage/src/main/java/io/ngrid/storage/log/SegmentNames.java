package io.ngrid.storage.log;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps segment numbers to files. Normally the file name is the number. However, versions up to feature level 4 could
 * write a recycled segment to a new file under its former name, leaving the correctly named file with its former
 * header.
 */
final class SegmentNames {
    private final Disk disk;
    private final String directory;
    private final NavigableMap<Long, String> paths = new TreeMap<>();

    /** Misnamed files whose segment is no longer part of the log. */
    private final List<String> obsolete = new ArrayList<>();

    /** Scans the directory without modifying it. */
    SegmentNames(Disk disk, String directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        List<Long> numbers = Segments.numbers(disk, directory, LogFiles.SUFFIX);
        numbers.forEach(number -> paths.put(number, path(number)));
        for (long number : numbers) { // former names sort before all others
            SegmentHeader header = paths.size() == 1 ? null : header(path(number));
            if (header == null || header.number() <= number || !resolve(number, header)) {
                break;
            }
        }
    }

    NavigableMap<Long, String> paths() {
        return paths;
    }

    /**
     * Resolves a misnamed file. Returns false if it may be the end of the log; its name is then unexplained and the
     * file is treated as corrupt.
     */
    private boolean resolve(long former, SegmentHeader header) throws IOException {
        String named = paths.get(header.number());
        SegmentHeader stale = named == null ? null : header(named);
        if (stale != null && stale.number() == former && stale.seed() == header.seed()) {
            paths.put(header.number(), path(former));
        } else if (header.number() <= paths.lastKey() || !hasStartRecord(path(former), header)) {
            obsolete.add(path(former));
        } else {
            return false;
        }
        paths.remove(former);
        return true;
    }

    /**
     * Renames each misnamed file. If a crash interrupts this, the next startup continues.
     *
     * @param renamed receives the old and new names; a callback, because tools use this class without a logger
     */
    void repair(BiConsumer<String, String> renamed) throws IOException {
        for (Map.Entry<Long, String> segment : paths.entrySet()) {
            String correct = path(segment.getKey());
            if (!correct.equals(segment.getValue())) {
                replace(correct, segment.getValue());
                renamed.accept(segment.getValue(), correct);
            }
        }
    }

    /** Call only after the log has been verified to be complete without these files. */
    void deleteObsolete() throws IOException {
        for (String path : obsolete) {
            disk.delete(path);
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    private void replace(String correct, String former) throws IOException {
        try (DiskFile file = disk.open(former, false)) {
            SegmentHeader header = SegmentHeader.read(file);
            if (header == null) {
                throw new IOException(former + " changed during startup");
            }
            Segments.rewrite(file, 0, header.size()); // it was never zero-filled or synced
            StorageFailures.force(file, former);
        }
        disk.rename(former, correct);
        StorageFailures.forceDirectory(disk, directory);
    }

    private boolean hasStartRecord(String path, SegmentHeader header) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            return new LogSegment(path, file, header).reader(LogChain.WINDOW).read(LogSegment.FIRST_RECORD);
        }
    }

    private @Nullable SegmentHeader header(String path) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            return SegmentHeader.read(file);
        }
    }

    private String path(long number) {
        return Segments.path(directory, Segments.name(number, LogFiles.SUFFIX));
    }
}
