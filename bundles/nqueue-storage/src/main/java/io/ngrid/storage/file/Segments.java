package io.ngrid.storage.file;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** File naming, zero-filling and cleanup helpers shared by all segmented stores. */
public final class Segments {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final byte[] ZEROS = new byte[CHUNK_BYTES];
    private static final Pattern NUMBERED =
            Pattern.compile("(gen-|checkpoint-|left-)?[0-9]+(-[0-9]+)?(\\.seg|\\.body|\\.new)?");

    private Segments() {}

    /** Whether a name has the form of NGrid's numbered files and directories. Cleanup skips other names. */
    public static boolean isNumbered(String name) {
        return NUMBERED.matcher(name).matches();
    }

    public static String path(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    public static String name(long number, String suffix) {
        return String.format(Locale.ROOT, "%016d%s", number, suffix);
    }

    /** Returns the numbers of the files with the given suffix in ascending order. Other files are ignored. */
    public static List<Long> numbers(Disk disk, String directory, String suffix) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (String name : disk.list(directory)) {
            if (isSegmentName(name, suffix)) {
                numbers.add(Long.parseLong(name, 0, name.length() - suffix.length(), 10));
            }
        }
        numbers.sort(null);
        return numbers;
    }

    /** Throws if a file has the given suffix but no valid segment number. */
    public static void checkNames(Disk disk, String directory, String suffix) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.endsWith(suffix) && !isSegmentName(name, suffix)) {
                throw new CorruptionException(path(directory, name), 0, "invalid segment file name");
            }
        }
    }

    private static boolean isSegmentName(String name, String suffix) {
        return name.matches("[0-9]{16,18}" + Pattern.quote(suffix));
    }

    public static long fileSize(Disk disk, String path) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            return file.size();
        }
    }

    public static void fillWithZeros(DiskFile file, long from, long to) throws IOException {
        for (long offset = from; offset < to; offset += CHUNK_BYTES) {
            int n = (int) Math.min(CHUNK_BYTES, to - offset);
            file.write(new ByteBuffer[] {ByteBuffer.wrap(ZEROS, 0, n)}, offset); // a read-only buffer would be copied
        }
    }

    /**
     * Rewrites a range that a previous process wrote and that may exist only in the page cache. An fsync alone is not
     * enough: after a failed fsync, the kernel marks the pages clean and never writes them back. Any part of the range
     * past the end of the file is written as zeros, because a failed fsync can lose the file length.
     */
    public static void rewrite(DiskFile file, long from, long to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(to - from, 0, CHUNK_BYTES));
        for (long offset = from; offset < to; offset += bytes.limit()) {
            bytes.clear().limit((int) Math.min(bytes.capacity(), to - offset));
            file.read(bytes, offset);
            while (bytes.hasRemaining()) {
                bytes.put((byte) 0);
            }
            file.write(new ByteBuffer[] {bytes.flip()}, offset);
        }
    }

    /** Deletes a directory tree bottom-up and syncs each directory. Does not follow symbolic links. */
    public static void deleteTree(Disk disk, String directory) throws IOException {
        deleteTree(disk, directory, true);
    }

    /** Deletes several trees in a directory, which is not synced. */
    public static void deleteTrees(Disk disk, String directory, List<String> names) throws IOException {
        ParallelTasks.run(disk, names, name -> deleteTree(disk, path(directory, name), false));
    }

    /** @param mayStartThreads false within a parallel task, which bounds the number of threads */
    private static void deleteTree(Disk disk, String directory, boolean mayStartThreads) throws IOException {
        disk.deleteInvalidNames(directory);
        List<String> names = disk.isLink(directory) ? List.of() : disk.list(directory);
        if (mayStartThreads && names.size() > ParallelTasks.TASKS_PER_THREAD) {
            deleteTrees(disk, directory, names);
        } else {
            for (String name : names) {
                deleteTree(disk, path(directory, name), mayStartThreads);
            }
        }
        if (!names.isEmpty()) {
            StorageFailures.forceDirectory(disk, directory);
        }
        disk.delete(directory);
    }
}
