package io.ngrid.power;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What the kernel has written without an fsync when the power fails. It may do any of this at any time. */
enum Writeback {
    NOTHING,
    /** A random half of the dirty pages, which tears writes. */
    PAGES,
    /** The journal, which makes names and deletions durable without the content of the files. */
    JOURNAL,
    BOTH;

    private static final int READ_BYTES = 256 << 10;

    /** Captures the image with this writeback. The node must be stopped. */
    void capture(Image image, RandomGenerator random) throws IOException {
        if (this == JOURNAL || this == BOTH) {
            commitJournal(image.mountPoint());
        }
        image.capture();
        if (this == PAGES || this == BOTH) {
            // The pages are chosen on the device, because the kernel writes a large folio as a whole.
            writeDirtyPages(image.mountPoint());
            image.captureSomeLaterWrites(random);
        }
    }

    /** A direct read makes the kernel write back the dirty pages of its range. Unlike an fsync, it does not commit the journal. */
    private static void writeDirtyPages(Path mountPoint) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(mountPoint)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        ByteBuffer buffer =
                ByteBuffer.allocateDirect(READ_BYTES + Image.PAGE_BYTES).alignedSlice(Image.PAGE_BYTES);
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT)) {
                for (long at = 0; at < channel.size(); at += READ_BYTES) {
                    channel.read(buffer.clear().limit(READ_BYTES), at);
                }
            }
        }
    }

    /** ext4 has one journal, so the fsync of any changed file commits all pending metadata. */
    private static void commitJournal(Path mountPoint) throws IOException {
        try (FileOutputStream other =
                new FileOutputStream(mountPoint.resolve("unrelated").toFile())) {
            other.write(1);
            other.getFD().sync();
        }
    }
}
