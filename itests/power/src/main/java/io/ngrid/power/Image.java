package io.ngrid.power;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * An ext4 file system in a loop-mounted file. The file holds only what the file system has written to the device, so a copy of it
 * lacks the dirty pages, as a disk does after a power cut.
 */
final class Image {
    static final int PAGE_BYTES = 4096;

    private static final long BYTES = 32 << 20;
    private static final int COPY_ATTEMPTS = 100;

    /** The weakest guarantees of ext4: no order between data and metadata, no flush on rename, no periodic commit. */
    private static final String MOUNT_OPTIONS = "loop,noatime,data=writeback,noauto_da_alloc,commit=600";

    private final Path file;
    private final Path captured;
    private final Path mountPoint;
    private long flushesAtCapture;

    /** Creates and mounts an empty file system. */
    Image(Path mountPoint) throws IOException {
        this.mountPoint = Files.createDirectory(mountPoint);
        this.file = Path.of(mountPoint + ".img");
        this.captured = Path.of(mountPoint + "-at-cut.img");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(BYTES);
        }
        // Lazy initialization would write in the background, during a capture.
        Commands.run("mkfs.ext4", "-q", "-b4096", "-m0", "-Elazy_itable_init=0,lazy_journal_init=0", file);
        mount();
    }

    Path mountPoint() {
        return mountPoint;
    }

    /** Copies the content of the device. The node must be stopped; the copy is repeated if the kernel writes meanwhile. */
    void capture() throws IOException {
        for (int attempt = 0; attempt < COPY_ATTEMPTS; attempt++) {
            Activity before = activity();
            Commands.run("cp", file, captured);
            if (before.inFlight == 0 && before.equals(activity())) {
                flushesAtCapture = before.flushes;
                return;
            }
        }
        throw new IOException("the device of " + mountPoint + " does not stop writing");
    }

    /**
     * Adds a random half of the pages written since the capture. A disk may reorder writes only between two cache flushes, so this
     * adds nothing if the kernel has sent one meanwhile.
     */
    void captureSomeLaterWrites(RandomGenerator random) throws IOException {
        Map<Long, byte[]> chosen = new HashMap<>();
        try (InputStream now = Files.newInputStream(file);
                InputStream before = Files.newInputStream(captured)) {
            byte[] page = new byte[PAGE_BYTES];
            byte[] old = new byte[PAGE_BYTES];
            for (long at = 0; now.readNBytes(page, 0, PAGE_BYTES) > 0; at += PAGE_BYTES) {
                before.readNBytes(old, 0, PAGE_BYTES);
                if (!Arrays.equals(page, old) && random.nextBoolean()) {
                    chosen.put(at, page.clone());
                }
            }
        }
        if (activity().flushes != flushesAtCapture) {
            return;
        }
        try (RandomAccessFile target = new RandomAccessFile(captured.toFile(), "rw")) {
            for (Map.Entry<Long, byte[]> page : chosen.entrySet()) {
                target.seek(page.getKey());
                target.write(page.getValue());
            }
        }
    }

    /** Replaces the file system with the captured one. The node must have exited. */
    void restore() throws IOException {
        Commands.run("umount", mountPoint);
        Files.delete(file); // mount would reuse a loop device that is still attached to the same inode
        Commands.run("cp", captured, file);
        mount();
    }

    /** Saves the image as the last cut left it, before any repair by ext4 or the node. */
    void saveCapture(Path directory) throws IOException {
        if (Files.exists(captured)) {
            Commands.run("cp", captured, directory);
        }
    }

    private void mount() throws IOException {
        Commands.run("mount", "-t", "ext4", "-o", MOUNT_OPTIONS, file, mountPoint);
    }

    private record Activity(long completedWrites, long inFlight, long flushes) {}

    /** Reads fields 5, 9 and 16 of the device's statistics; see Documentation/block/stat.rst in Linux. */
    private Activity activity() throws IOException {
        long device = (Long) Files.getAttribute(mountPoint, "unix:dev");
        long major = (device >> 8) & 0xfff;
        long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
        String line = Files.readString(Path.of("/sys/dev/block", major + ":" + minor, "stat"));
        List<String> fields = List.of(line.strip().split(" +", -1));
        return new Activity(
                Long.parseLong(fields.get(4)), Long.parseLong(fields.get(8)), Long.parseLong(fields.get(15)));
    }
}
