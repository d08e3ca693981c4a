package io.ngrid.node.osgi;

import io.ngrid.spi.settings.ConfigLines;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.StorageFactory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Changes the files of a container for a setup file, and can revert the changes in reverse order. Not thread-safe. */
final class SetupChanges {
    private static final String PREFIX = KeptCopy.Origin.SETUP.prefix();
    private static final String LOCK = "lock";
    private static final String IDENTITY = "identity";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A change to files. */
    interface Step {
        void run() throws IOException;
    }

    private final StorageFactory storage;
    private final Deque<Step> reverts = new ArrayDeque<>();

    SetupChanges(StorageFactory storage) {
        this.storage = storage;
    }

    /** Replaces a file atomically with one that only its owner can read. */
    void writeSecret(Path file, String text) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory; move it away");
        }
        byte[] before = Files.exists(file) ? Files.readAllBytes(file) : null;
        replace(file, text.getBytes(StandardCharsets.US_ASCII));
        reverts.push(before == null ? () -> Files.delete(file) : () -> replace(file, before));
    }

    private static void replace(Path file, byte[] content) throws IOException {
        Path directory = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        Path draft = Files.createTempFile(directory, "setup", ".new"); // owner-only permissions
        try {
            Files.write(draft, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /**
     * Prepares a copy of a configuration file with other values. Comments, variables and permissions are kept.
     *
     * @param keys the keys that Karaf has read from the file
     * @return the step that replaces the file, which cannot be reverted
     */
    Step edit(Path file, List<String> keys, Map<String, String> values) throws IOException {
        Path target = file.toRealPath();
        String before = Files.readString(target, StandardCharsets.ISO_8859_1);
        String lowerCase = before.toLowerCase(Locale.ROOT);
        if (!keys.stream().allMatch(key -> lowerCase.contains(key.toLowerCase(Locale.ROOT)))) {
            throw new IOException(file + " is being changed; try again in a moment");
        }
        String after = before;
        for (Map.Entry<String, String> value : values.entrySet()) {
            after = ConfigLines.withValue(after, value.getKey(), value.getValue());
        }
        if (after.equals(before)) {
            return () -> {};
        }
        Path draft = target.resolveSibling(target.getFileName() + ".new");
        Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
        reverts.push(() -> Files.deleteIfExists(draft));
        Files.writeString(
                draft,
                after,
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        return () -> Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Moves the files of a stopped node to a new subdirectory, because the directory itself may be a mount point.
     *
     * @return the subdirectory
     */
    Path moveAside(Path directory) throws IOException {
        String first = PREFIX + TIME.format(Instant.now());
        String name = first;
        for (int number = 2; Files.exists(directory.resolve(name)); number++) {
            name = first + "-" + number;
        }
        Path aside = directory.resolve(name);
        try (Disk disk = lock(directory)) {
            disk.createDirectory(name);
            reverts.push(() -> moveBack(aside, directory));
            // The identity is in both places meanwhile, so that a crash leaves a complete data directory in one of
            // them.
            Path identity = directory.resolve(IDENTITY);
            if (Files.exists(identity)) {
                Path copy = Files.copy(identity, aside.resolve(IDENTITY));
                try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
                disk.forceDirectory(name);
            }
            move(nodeFiles(disk), directory, aside);
            disk.forceDirectory(name);
            disk.forceDirectory("");
            Files.deleteIfExists(identity);
            disk.forceDirectory("");
        }
        return aside;
    }

    static boolean hasMovedAside(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (DirectoryStream<Path> asides = Files.newDirectoryStream(directory, PREFIX + "*")) {
            return asides.iterator().hasNext();
        }
    }

    /** A start that fails leaves at most an identity. Any other file in the way makes this fail, because it could be data. */
    private void moveBack(Path aside, Path directory) throws IOException {
        String name = aside.getFileName().toString();
        try (Disk disk = lock(directory)) {
            List<String> names = disk.list(name).stream()
                    .filter(file -> !file.equals(IDENTITY))
                    .toList();
            for (String file : names) {
                if (Files.isDirectory(directory.resolve(file))) {
                    throw new IOException("the node has created new files in " + directory
                            + ", so its previous data remains in " + aside);
                }
            }
            if (Files.exists(aside.resolve(IDENTITY))) {
                move(List.of(IDENTITY), aside, directory);
                disk.forceDirectory(""); // or a crash could leave the data under the identity of the failed start
            }
            move(names, aside, directory);
            Files.delete(aside);
            disk.forceDirectory("");
        }
    }

    private static List<String> nodeFiles(Disk disk) throws IOException {
        return disk.list("").stream()
                .filter(name -> !List.of(LOCK, IDENTITY, "lost+found").contains(name) && !name.startsWith(PREFIX))
                .toList();
    }

    private static void move(List<String> names, Path from, Path to) throws IOException {
        for (String name : names) {
            Files.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Disk lock(Path directory) throws IOException {
        Disk disk = storage.disk(directory);
        boolean locked = false;
        try {
            locked = disk.lock(LOCK);
        } finally {
            if (!locked) {
                disk.close();
            }
        }
        if (!locked) {
            throw new IOException("data directory " + directory + " is in use by another process or node");
        }
        return disk;
    }

    /** Reverts all changes. It stops at the first failure, and the remaining changes stay in effect. */
    void revert() throws IOException {
        while (!reverts.isEmpty()) {
            reverts.pop().run();
        }
    }
}
