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

    private static final int PAGE_BYTES = 4096;
    private static final int MAX_RUN_PAGES = 4;

    void apply(Path mountPoint, RandomGenerator random) throws IOException {
        if (this == PAGES || this == BOTH) {
            writePages(mountPoint, random);
        }
        if (this == JOURNAL || this == BOTH) {
            commitJournal(mountPoint);
        }
    }

    /** A direct read makes the kernel write back the dirty pages of its range, and unlike msync it does not commit the journal. */
    private static void writePages(Path mountPoint, RandomGenerator random) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(mountPoint)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        ByteBuffer buffer =
                ByteBuffer.allocateDirect((MAX_RUN_PAGES + 1) * PAGE_BYTES).alignedSlice(PAGE_BYTES);
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT)) {
                for (long at = 0, size = channel.size(); at < size; at += buffer.limit()) {
                    buffer.clear().limit(PAGE_BYTES * random.nextInt(1, MAX_RUN_PAGES + 1));
                    if (random.nextBoolean()) {
                        channel.read(buffer, at);
                    }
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
