package io.ngrid.storage.node;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.NoSpaceException;
import io.ngrid.storage.file.Segments;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space [D3]. It is deleted when the log cannot allocate its next segment, so that polls and
 * removals can continue until a checkpoint frees their space. The checkpoint thread allocates it incrementally, and the
 * log thread releases it.
 */
final class Reserve {
    static final String FILE = "reserve";
    private static final Logger LOG = LoggerFactory.getLogger(Reserve.class);
    private static final long STEP_BYTES = 1 << 20;

    private final Disk disk;
    private final String path;
    private @Nullable DiskFile file; // open only during allocation
    private volatile long filled; // written under the lock
    private boolean held;
    private volatile boolean released;

    Reserve(Disk disk, String group) throws IOException {
        this.disk = disk;
        this.path = Segments.path(group, FILE);
        if (disk.exists(path)) {
            filled = Segments.fileSize(disk, path); // the file is filled sequentially
        }
    }

    /** Returns whether the reserve was released and has not been fully reallocated. Thread-safe. */
    boolean isReleased() {
        return released;
    }

    /** Returns the size of the file. Thread-safe, and does not wait for an allocation in progress. */
    long diskBytes() {
        return filled;
    }

    /** Returns how many bytes are still missing from the given target size. */
    synchronized long missingBytes(long bytes) {
        return Math.max(0, bytes - filled);
    }

    /** Releases the reserved space. Returns false if there was none. */
    synchronized boolean release() {
        boolean existed = held || filled > 0;
        released = true;
        delete();
        if (existed) {
            LOG.warn("event=reserve_used path={}/{}: the disk is full", disk.root(), path);
        }
        return existed;
    }

    /**
     * Allocates the next chunk towards the target size, which may have grown. If the disk is full, a reserve that was
     * never complete is deleted, and the next call starts again.
     *
     * @return whether the reserve is complete, or as large as it can currently be
     * @throws IOException if the allocation failed and no reserve is held
     */
    synchronized boolean allocate(long bytes) throws IOException {
        if (held && filled >= bytes) {
            return true;
        }
        try {
            DiskFile target = file == null ? disk.open(path, true) : file;
            file = target;
            long to = Math.min(bytes, filled + STEP_BYTES);
            Segments.fillWithZeros(target, filled, to);
            filled = Math.max(filled, to);
            if (filled >= bytes) {
                target.close();
                file = null;
                held = true;
                released = false;
            }
            return filled >= bytes;
        } catch (IOException e) {
            LOG.warn(
                    "event=reserve_failed path={}/{} reason=\"{}\"",
                    disk.root(),
                    path,
                    Printable.message(e.getMessage()));
            if (held) {
                return true;
            }
            if (new NoSpaceException(e).needsSpace()) {
                delete();
            }
            throw e;
        }
    }

    synchronized void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }

    private void delete() {
        try {
            close();
            disk.delete(path);
        } catch (IOException e) {
            LOG.warn("event=cleanup_failed file={} reason=\"{}\"", path, Printable.message(e.getMessage()));
        }
        filled = 0;
        held = false;
    }
}
