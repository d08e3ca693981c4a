package io.ngrid.itests.processes;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Stores a data directory in a zip file without its blocks of zeros, which are most of it. An entry holds the file's
 * length followed by extents of offset, length and bytes; offset -1 ends it. Unpacked files are sparse, so unpacking is
 * fast.
 */
final class PackedDirectory {
    private static final int BLOCK = 4096;
    private static final long END = -1;

    private PackedDirectory() {}

    static void pack(Path directory, Path zip) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        try (ZipOutputStream packed = new ZipOutputStream(Files.newOutputStream(zip))) {
            DataOutputStream out = new DataOutputStream(packed);
            for (Path file : files) {
                packed.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
                try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
                    out.writeLong(in.length());
                    writeExtents(in, out);
                }
                packed.closeEntry();
            }
        }
    }

    private static void writeExtents(RandomAccessFile in, DataOutputStream out) throws IOException {
        byte[] zeros = new byte[BLOCK];
        byte[] block = new byte[BLOCK];
        for (long offset = 0; offset < in.length(); offset += BLOCK) {
            int length = (int) Math.min(BLOCK, in.length() - offset);
            in.readFully(block, 0, length);
            if (!Arrays.equals(block, 0, length, zeros, 0, length)) {
                out.writeLong(offset);
                out.writeInt(length);
                out.write(block, 0, length);
            }
        }
        out.writeLong(END);
    }

    static void unpack(Path zip, Path directory) throws IOException {
        try (ZipInputStream packed = new ZipInputStream(Files.newInputStream(zip))) {
            DataInputStream in = new DataInputStream(packed);
            for (ZipEntry entry = packed.getNextEntry(); entry != null; entry = packed.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                    out.setLength(in.readLong());
                    for (long offset = in.readLong(); offset != END; offset = in.readLong()) {
                        byte[] extent = new byte[in.readInt()];
                        in.readFully(extent);
                        out.seek(offset);
                        out.write(extent);
                    }
                }
            }
        }
    }
}
