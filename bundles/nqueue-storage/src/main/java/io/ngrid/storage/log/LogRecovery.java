package io.ngrid.storage.log;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recovers the log after a crash: finds its end with a {@link LogChain} and prepares the files for appending. */
public final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final Disk disk;
    private final String directory;

    final LogChain chain = new LogChain();
    final Leftovers temporaries;

    @Nullable
    LogSegment spare;

    private LogRecovery(Disk disk, String directory) {
        this.disk = disk;
        this.temporaries = new Leftovers(disk);
        this.directory = directory;
    }

    static LogRecovery run(Disk disk, String directory, @Nullable LogPosition checkpoint) throws IOException {
        LogRecovery recovery = new LogRecovery(disk, directory);
        boolean done = false;
        try {
            recovery.prepare();
            SegmentNames names = new SegmentNames(disk, directory);
            names.repair((from, to) -> LOG.info("event=segment_renamed from={} to={}", from, to));
            recovery.chain.findEnd(disk, directory, checkpoint);
            names.deleteObsolete();
            recovery.repairTail();
            // Last, because the first record of the chain must be durable. The next start skips any file that remains.
            for (String path : recovery.chain.skippedFiles()) {
                recovery.temporaries.delete(path);
            }
            done = true;
            return recovery;
        } finally {
            if (!done) {
                recovery.chain.close();
            }
        }
    }

    private void prepare() throws IOException {
        StorageFailures.forceDirectory(disk, directory); // a killed process may have left directory entries unsynced
        for (String name : disk.list(directory)) {
            if (name.endsWith(LogFiles.TEMP_SUFFIX) && Segments.isNumbered(name)) {
                temporaries.delete(Segments.path(directory, name));
            }
        }
    }

    private void repairTail() throws IOException {
        List<LogSegment> trailing = chain.trailingSegments();
        if (chain.isClean && chain.trailingSegmentsClean && trailing.size() == 1) {
            spare = trailing.getFirst();
        } else {
            for (int i = trailing.size() - 1; i >= 0; i--) { // newest first, so that a crash leaves no gap
                trailing.get(i).file.close();
                disk.delete(trailing.get(i).path);
                StorageFailures.forceDirectory(disk, directory);
            }
        }
        if (!chain.isClean) {
            LogSegment end = chain.segments.getLast();
            LOG.info("event=torn_tail_cut file={} offset={} lastIndex={}", end.path, chain.offset, chain.lastIndex);
            LogFiles.truncate(end, chain.offset);
        }
        rewriteUnproven();
    }

    /** Rewrites and syncs everything after the last position that is proven to be on disk. */
    private void rewriteUnproven() throws IOException {
        List<LogSegment> segments = chain.segments;
        long end = segments.getLast().header.base() + chain.offset;
        for (LogSegment segment : segments) {
            long to = Math.min(segment.end(), end) - segment.header.base();
            Segments.rewrite(segment.file, Math.max(0, chain.flushed - segment.header.base()), to);
            if (segment.end() > chain.flushed) {
                StorageFailures.force(segment.file, segment.path);
            }
        }
        chain.flushed = end;
    }
}
