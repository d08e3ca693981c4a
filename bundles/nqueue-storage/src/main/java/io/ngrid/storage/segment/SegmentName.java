package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Segments;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a queue segment, for readers that have no checkpoint to list the files. */
record SegmentName(long first, int copy) {
    private static final Pattern FORM = Pattern.compile("([0-9]{16,18})(?:-([0-9]{1,9}))?\\.seg");

    /** Lists the segments in a directory by their first sequence, with the latest copy first. */
    static List<SegmentName> list(Disk disk, String directory) throws IOException {
        return disk.list(directory).stream()
                .map(FORM::matcher)
                .filter(Matcher::matches)
                .map(name -> new SegmentName(
                        Long.parseLong(name.group(1)), name.group(2) == null ? 0 : Integer.parseInt(name.group(2))))
                .sorted(Comparator.comparingLong(SegmentName::first).thenComparingInt(name -> -name.copy))
                .toList();
    }

    String path(String directory) {
        return Segments.path(directory, QueueSegment.name(first, copy));
    }
}
