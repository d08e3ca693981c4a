package io.ngrid.storage.backup;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.FileCheck.Verdict;
import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Compares the files of a backup with its manifest. */
public final class BackupCheck {
    private static final int PIECE = 1 << 20;
    private static final String MANIFEST = "names the files";

    private BackupCheck() {}

    /**
     * Reads the manifest and every file that it names.
     *
     * @param reading told each file before it is read; may throw to end it
     * @return what was found, the manifest first; if that is damaged, nothing else
     * @throws IllegalArgumentException if the manifest has a later format
     */
    public static List<FileCheck> files(Disk disk, Consumer<String> reading) throws IOException {
        Manifest manifest;
        try {
            manifest = Manifest.read(disk);
        } catch (CorruptionException e) {
            return List.of(new FileCheck(Manifest.NAME, MANIFEST, 0, 0, Verdict.CORRUPT, e.detail()));
        }
        List<FileCheck> found = new ArrayList<>();
        String note = "entry " + manifest.position().epoch() + ":"
                + manifest.position().index() + " of cluster " + manifest.cluster() + ", taken " + manifest.taken();
        int count = manifest.files().size();
        found.add(new FileCheck(Manifest.NAME, MANIFEST, count, size(disk, Manifest.NAME), Verdict.OK, note));
        for (Map.Entry<String, String> file : manifest.files().entrySet()) {
            reading.accept(file.getKey());
            found.add(check(disk, file.getKey(), file.getValue()));
        }
        return found;
    }

    private static FileCheck check(Disk disk, String name, String expected) throws IOException {
        String content = name.endsWith(".seg") ? "elements" : "checkpoint";
        if (!disk.exists(name)) {
            return new FileCheck(
                    name, content, 0, 0, Verdict.CORRUPT, "it is missing, but " + Manifest.NAME + " names it");
        }
        try (DiskFile file = disk.open(name, false)) {
            long size = file.size();
            MessageDigest digest = Manifest.digest();
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE, size));
            for (long at = 0; at < size; at += piece.position()) {
                if (file.read(piece.clear(), at) <= 0) {
                    break;
                }
                digest.update(piece.array(), 0, piece.position());
            }
            boolean same = Manifest.hex(digest).equals(expected);
            return new FileCheck(
                    name,
                    content,
                    1,
                    size,
                    same ? Verdict.OK : Verdict.CORRUPT,
                    same ? "" : "it was changed, or is not whole: its SHA-256 is not the one in " + Manifest.NAME);
        } catch (ShortageException e) {
            throw e; // says nothing about the backup
        } catch (IOException e) {
            return new FileCheck(name, content, 0, 0, Verdict.CORRUPT, "it cannot be read: " + e.getMessage());
        }
    }

    private static long size(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            return file.size();
        }
    }
}
