package io.ngrid.storage.file;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A small checksummed file that is replaced atomically: write a temporary file, sync it, rename it and sync the
 * directory. An {@code IOException} leaves the old file in place.
 */
public final class SmallFile {
    private static final int HEADER = 16; // magic, length, CRC over magic, length and body
    private static final int MAX_BYTES = 1 << 20;

    private SmallFile() {}

    public static void replace(Disk disk, String directory, String name, long magic, byte[] body) throws IOException {
        String path = Segments.path(directory, name);
        String temporary = path + ".tmp";
        ByteBuffer bytes = ByteBuffer.allocate(HEADER + body.length);
        bytes.putLong(magic).putInt(body.length).putInt(0).put(body);
        bytes.putInt(12, Checksum.of(bytes.array(), 0, bytes.capacity()));
        disk.delete(temporary);
        try (DiskFile file = disk.open(temporary, true)) {
            file.write(new ByteBuffer[] {bytes.flip()}, 0);
            StorageFailures.force(file, temporary);
        }
        StorageFailures.rename(disk, directory, temporary, path);
    }

    /** Returns whether the file starts with the given magic number. */
    public static boolean beginsWith(Disk disk, String path, long magic) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            ByteBuffer first = ByteBuffer.allocate(Long.BYTES);
            return file.read(first, 0) == Long.BYTES && first.getLong(0) == magic;
        }
    }

    public static byte[] read(Disk disk, String path, long magic) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            long size = file.size();
            if (size < HEADER || size > MAX_BYTES) {
                throw new CorruptionException(path, 0, "invalid file length of " + size + " bytes");
            }
            byte[] bytes = new byte[(int) size];
            int read = file.read(ByteBuffer.wrap(bytes), 0);
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            if (read != size || buffer.getLong(0) != magic) {
                throw new CorruptionException(path, 0, "invalid magic number");
            }
            if (buffer.getInt(8) != size - HEADER || buffer.getInt(12) != Checksum.ofRecord(bytes, bytes.length, 12)) {
                throw new CorruptionException(path, 8, "checksum mismatch");
            }
            return Arrays.copyOfRange(bytes, HEADER, bytes.length);
        }
    }
}
