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
 * Which file holds which segment of the log. Its name says so, with one exception. Versions up to feature level 4 could write a reused
 * segment to a new file with the segment's former name. The file with the right name then still has its former header.
 */
final class SegmentNames {
    private final Disk disk;
    private final String directory;
    private final NavigableMap<Long, String> paths = new TreeMap<>();

    /** Files with a former name whose segment has left the log. */
    private final List<String> obsolete = new ArrayList<>();

    /** Reads the directory, and changes nothing. */
    SegmentNames(Disk disk, String directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        List<Long> numbers = Segments.numbers(disk, directory, LogFiles.SUFFIX);
        numbers.forEach(number -> paths.put(number, path(number)));
        for (long number : numbers) { // former names are lower than all others
            SegmentHeader header = paths.size() == 1 ? null : header(path(number));
            if (header == null || header.number() <= number || !place(number, header)) {
                break;
            }
        }
    }

    /** The files by the numbers of their segments. */
    NavigableMap<Long, String> paths() {
        return paths;
    }

    /** False if the file may be the end of the log: then nothing explains its name, and it counts as corrupt. */
    private boolean place(long former, SegmentHeader header) throws IOException {
        String named = paths.get(header.number());
        SegmentHeader stale = named == null ? null : header(named);
        if (stale != null && stale.number() == former && stale.seed() == header.seed()) {
            paths.put(header.number(), path(former));
        } else if (header.number() <= paths.lastKey() || !isBegun(path(former), header)) {
            obsolete.add(path(former));
        } else {
            return false;
        }
        paths.remove(former);
        return true;
    }

    /**
     * Gives each file the name of its segment. After a crash in between, the next start does the rest.
     *
     * @param renamed told the old and the new name; tools use this class without a logger
     */
    void repair(BiConsumer<String, String> renamed) throws IOException {
        for (Map.Entry<Long, String> segment : paths.entrySet()) {
            String right = path(segment.getKey());
            if (!right.equals(segment.getValue())) {
                replace(right, segment.getValue());
                renamed.accept(segment.getValue(), right);
            }
        }
    }

    /** Only when the log is known to be whole without them. */
    void deleteObsolete() throws IOException {
        for (String path : obsolete) {
            disk.delete(path);
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    private void replace(String right, String former) throws IOException {
        try (DiskFile file = disk.open(former, false)) {
            SegmentHeader header = SegmentHeader.read(file);
            if (header == null) {
                throw new IOException(former + " has changed during the start");
            }
            Segments.rewrite(file, 0, header.size()); // it has had neither zeros nor an fsync
            StorageFailures.force(file, former);
        }
        disk.rename(former, right);
        StorageFailures.forceDirectory(disk, directory);
    }

    private boolean isBegun(String path, SegmentHeader header) throws IOException {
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
