package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of file descriptors for queue segments. It closes the least recently used idle file and reopens it by
 * name on demand.
 *
 * <p>A file is not idle during an operation or while it has unsynced changes. The kernel may forget a writeback error
 * once the last descriptor is closed, so an fsync through a new one would prove nothing [D1].
 *
 * <p>A managed file must not be renamed. Thread-safe; no I/O runs under the lock [C2].
 */
public final class SegmentFiles {
    private final Disk disk;
    private final int maxIdle;

    // Guarded by this, as is the state of each handle.
    private final SequencedSet<Handle> idle = new LinkedHashSet<>();
    private @Nullable Handle exempt;

    /**
     * @param maxIdle maximum number of idle files kept open
     */
    public SegmentFiles(Disk disk, int maxIdle) {
        this.disk = disk;
        this.maxIdle = maxIdle;
    }

    Disk disk() {
        return disk;
    }

    /** Takes ownership of an open file that has its final name and no unsynced changes. */
    DiskFile manage(String path, DiskFile file) {
        Handle handle = new Handle(path, file);
        update(handle);
        return handle;
    }

    /** Stands for a file that could not be opened. Every read fails. */
    DiskFile unavailable(String path) throws IOException {
        Handle handle = new Handle(path, null);
        handle.close();
        return handle;
    }

    /**
     * Exempts a file from eviction, replacing the previously exempt one. NQueue's callers write to this file and must
     * not open files themselves [D4].
     */
    void keepOpen(DiskFile file) {
        Handle previous;
        synchronized (this) {
            previous = exempt;
            exempt = (Handle) file;
            idle.remove(exempt);
        }
        if (previous != null) {
            update(previous);
        }
    }

    /** Closes the descriptor of a file that no other thread uses, after an fsync if it needs one. The next access reopens it. */
    void evict(DiskFile file, String path) throws IOException {
        Handle handle = (Handle) file;
        boolean unsynced;
        synchronized (this) {
            unsynced = handle.changes != handle.durableChanges;
        }
        if (unsynced) {
            StorageFailures.force(handle, path);
        }
        DiskFile evicted;
        synchronized (this) {
            evicted = handle.detach();
        }
        if (evicted != null) {
            evicted.close();
        }
    }

    /** Adds a file to the idle set if it has become idle, and evicts the oldest one if the set is too large. */
    private void update(Handle handle) {
        DiskFile evicted = null;
        synchronized (this) {
            if (handle.isIdle() && idle.add(handle) && idle.size() > maxIdle) {
                evicted = idle.getFirst().detach();
            }
        }
        if (evicted != null) {
            try {
                evicted.close();
            } catch (IOException e) {
                // The descriptor is released anyway, and the content is durable.
            }
        }
    }

    private final class Handle implements DiskFile {
        private final String path;
        private final boolean spliced;
        private @Nullable DiskFile open;
        private boolean closed;
        private int users;

        /** Incremented on completion, so a write that overlaps an fsync needs another one. */
        private long changes;

        private long durableChanges;

        Handle(String path, @Nullable DiskFile open) {
            this.path = path;
            this.open = open;
            this.spliced = open instanceof SplicedFile;
        }

        private boolean isIdle() {
            return open != null && users == 0 && changes == durableChanges && this != exempt;
        }

        private @Nullable DiskFile detach() {
            DiskFile file = open;
            open = null;
            idle.remove(this);
            return file;
        }

        private @Nullable DiskFile acquireIfOpen() throws ClosedChannelException {
            synchronized (SegmentFiles.this) {
                if (closed) {
                    throw new ClosedChannelException();
                }
                if (open != null) {
                    users++;
                    idle.remove(this);
                }
                return open;
            }
        }

        private DiskFile acquire() throws IOException {
            while (true) {
                DiskFile file = acquireIfOpen();
                if (file != null) {
                    return file;
                }
                file = spliced ? SplicedFile.open(disk, path) : disk.open(path, false);
                synchronized (SegmentFiles.this) {
                    if (!closed && open == null) {
                        open = file;
                        users++;
                        return file;
                    }
                }
                file.close(); // another thread reopened it first
            }
        }

        private void release(boolean changed) {
            synchronized (SegmentFiles.this) {
                users--;
                changes += changed ? 1 : 0;
            }
            if (!changed) {
                update(this);
            }
        }

        @Override
        public long size() throws IOException {
            DiskFile file = acquire();
            try {
                return file.size();
            } finally {
                release(false);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            DiskFile file = acquire();
            try {
                return file.read(target, position);
            } finally {
                release(false);
            }
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            DiskFile file = acquire();
            try {
                file.write(sources, position);
            } finally {
                release(true);
            }
        }

        @Override
        public void prepare(long from, long to) throws IOException {
            DiskFile file = acquire();
            try {
                file.prepare(from, to);
            } finally {
                release(true);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            DiskFile file = acquire();
            try {
                file.truncate(size);
            } finally {
                release(true);
            }
        }

        @Override
        public void checkPresent() throws IOException {
            DiskFile file = acquireIfOpen();
            if (file != null) {
                try {
                    file.checkPresent();
                } finally {
                    release(false);
                }
            }
        }

        /**
         * An evicted file is already durable. Reopening it could hit a shortage, which would count as a failed fsync.
         */
        @Override
        public void force() throws IOException {
            DiskFile file = acquireIfOpen();
            if (file == null) {
                return;
            }
            try {
                long covered;
                synchronized (SegmentFiles.this) {
                    covered = changes;
                }
                file.force();
                synchronized (SegmentFiles.this) {
                    durableChanges = covered;
                }
            } finally {
                release(false);
            }
        }

        @Override
        public void close() throws IOException {
            DiskFile file;
            synchronized (SegmentFiles.this) {
                closed = true;
                file = detach();
            }
            if (file != null) {
                file.close();
            }
        }
    }
}
