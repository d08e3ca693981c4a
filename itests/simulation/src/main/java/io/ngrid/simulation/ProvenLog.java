package io.ngrid.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Tracks the prefix of each changelog file that a later durable record proves to have been fsynced. Corruption within
 * that prefix must be detected. Corruption after it is indistinguishable from a torn write.
 */
final class ProvenLog {
    private static final String LOG = "/log/";

    private static final class Extent {
        long written;
        long forced;
        long proven;
    }

    /** A file prefix in which bits may be flipped. */
    record Range(String path, long length) {}

    private final TreeMap<String, Extent> extents = new TreeMap<>();

    void written(String path, long end) {
        if (path.contains(LOG)) {
            Extent extent = extents.computeIfAbsent(path, p -> new Extent());
            extent.written = Math.max(extent.written, end);
        }
    }

    void forced(String path) {
        Extent extent = extents.get(path);
        if (extent != null && extent.written > extent.forced) {
            extent.proven = extent.forced; // the records of this fsync prove that the earlier ones were durable
            extent.forced = extent.written;
        }
    }

    void truncated(String path, long size) {
        Extent extent = extents.get(path);
        if (extent != null) {
            extent.written = Math.min(extent.written, size);
            extent.forced = Math.min(extent.forced, size);
            extent.proven = Math.min(extent.proven, size);
        }
    }

    void renamed(String from, String to) {
        extents.keySet()
                .removeIf(path -> path.startsWith(from + "/")); // the node never reads a log that it has moved aside
        Extent extent = extents.remove(from);
        if (extent != null) {
            extents.put(to, extent);
        }
    }

    void deleted(String path) {
        extents.remove(path);
    }

    List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        extents.forEach((path, extent) -> {
            if (extent.proven > 0) {
                ranges.add(new Range(path, extent.proven));
            }
        });
        return ranges;
    }
}
