package io.ngrid.simulation;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The disk as seen by one incarnation of a node. Operations take virtual time, and the node may crash in the middle of
 * any of them.
 *
 * <p>A power cut loses, tears or keeps each unsynced write. A killed process leaves those writes in the page cache.
 */
final class SimulatedDisk implements Disk {
    /** Supplies the latency of disk operations and observes their effects. */
    interface Machine {
        /** Extends the lane's current turn. */
        void busy(long nanos);

        /** Called before an operation takes effect. May throw {@link PowerCut}. */
        void beforeOperation();

        /** Reports a failure after which the node must neither vote, acknowledge nor use the file again [D1]. */
        void failed(String operation, String path);

        /** Reports that a file was used after such a failure. */
        void usedAgain(String path);

        /** Duration of the next fsync. */
        long forceNanos();

        /** The time that the disk needs for an amount of data. */
        default long transferNanos(long bytes) {
            return 0;
        }
    }

    /** Aborts the current turn because the node has crashed. */
    static final class PowerCut extends Error {
        private static final long serialVersionUID = 1L;

        PowerCut() {
            super("the node died in the middle of a disk operation", null, false, false);
        }
    }

    private static final long WRITE_NANOS = 5_000;

    private final MemoryDisk disk;
    private final Machine machine;
    private final ProvenLog proven;
    private final List<File> files = new ArrayList<>();
    private final Set<String> poisoned = new HashSet<>();

    SimulatedDisk(MemoryDisk disk, Machine machine, ProvenLog proven) {
        this.disk = disk;
        this.machine = machine;
        this.proven = proven;
    }

    @Override
    public DiskFile open(String path, boolean create) throws IOException {
        machine.beforeOperation();
        File file = new File(path, disk.open(path, create));
        files.add(file);
        return file;
    }

    @Override
    public boolean exists(String path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        machine.beforeOperation();
        disk.createDirectory(directory);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        machine.beforeOperation();
        disk.rename(from, to);
        proven.renamed(from, to);
        if (from.equals("group-0")) { // a refill creates new files with the same names
            poisoned.removeIf(path -> path.startsWith(from));
        }
        files.forEach(file -> file.path = file.path.equals(from) ? to : file.path);
    }

    @Override
    public void delete(String path) throws IOException {
        machine.beforeOperation();
        disk.delete(path);
        poisoned.remove(path);
        proven.deleted(path);
    }

    @Override
    public boolean hardLink(String existing, String link) throws IOException {
        machine.beforeOperation();
        return disk.hardLink(existing, link);
    }

    @Override
    public boolean hasHardLink(String path) throws IOException {
        return disk.hasHardLink(path);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        try (OpenDirectory open = disk.openDirectory(directory)) {
            force(open, directory);
        }
    }

    @Override
    public OpenDirectory openDirectory(String directory) throws IOException {
        OpenDirectory open = disk.openDirectory(directory);
        return new OpenDirectory() {
            @Override
            public void force() throws IOException {
                SimulatedDisk.this.force(open, directory);
            }

            @Override
            public void close() {
                open.close();
            }
        };
    }

    private void force(OpenDirectory open, String directory) throws IOException {
        machine.beforeOperation();
        machine.busy(machine.forceNanos());
        use(directory);
        try {
            open.force();
        } catch (IOException e) {
            throw poison("force", directory, e);
        }
    }

    @Override
    public boolean lock(String path) throws IOException {
        return disk.lock(path);
    }

    @Override
    public long usableBytes() throws IOException {
        return disk.usableBytes();
    }

    @Override
    public long totalBytes() {
        return Long.MAX_VALUE; // the capacity models what other programs leave free on a large disk
    }

    @Override
    public String root() {
        return disk.root();
    }

    @Override
    public void close() {
        disk.close();
    }

    private void use(String path) {
        if (poisoned.contains(path)) {
            machine.usedAgain(path);
        }
    }

    private IOException poison(String operation, String path, IOException failure) {
        poisoned.add(path);
        machine.failed(operation, path);
        return failure;
    }

    private final class File implements DiskFile {
        private final DiskFile file;
        private String path;

        File(String path, DiskFile file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        /** Compares the buffer with itself, shifted by one byte, which is much faster than reading each byte. */
        private static boolean isZero(ByteBuffer source) {
            if (!source.hasRemaining()) {
                return true;
            }
            int first = source.position();
            int rest = source.remaining() - 1;
            return source.get(first) == 0 && source.slice(first, rest).equals(source.slice(first + 1, rest));
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            machine.busy(WRITE_NANOS);
            long length = 0;
            boolean zeros = true;
            for (ByteBuffer source : sources) {
                length += source.remaining();
                zeros = zeros && isZero(source); // preallocation
            }
            machine.busy(zeros ? 0 : machine.transferNanos(length));
            use(path);
            try {
                file.write(sources, position);
            } catch (ShortageException e) {
                throw e; // the node may recover the file and use it again [D3]
            } catch (IOException e) {
                // A segment that is still being created is deleted and recreated [D3].
                boolean isSegment = path.contains("/log/") && !path.endsWith(".new");
                boolean isCritical = isSegment || path.endsWith("/vote");
                throw isCritical && !zeros ? poison("write", path, e) : e;
            }
            if (!zeros) {
                proven.written(path, position + length);
            }
            machine.beforeOperation(); // the data is in the page cache or on its way to the device
        }

        @Override
        public void truncate(long size) throws IOException {
            machine.beforeOperation();
            file.truncate(size);
            proven.truncated(path, size);
        }

        @Override
        public void force() throws IOException {
            machine.beforeOperation();
            machine.busy(machine.forceNanos());
            use(path);
            try {
                file.force();
            } catch (IOException e) {
                throw poison("force", path, e);
            }
            proven.forced(path);
        }

        @Override
        public void close() throws IOException {
            files.remove(this);
            file.close();
        }
    }
}
