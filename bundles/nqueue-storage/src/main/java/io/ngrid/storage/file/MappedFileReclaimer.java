package io.ngrid.storage.file;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Frees the space of deleted files that are still mapped. A buffer is unmapped only at garbage collection, so such a file is
 * truncated instead. That must wait until the deletion is durable, or a power cut could bring back an empty file.
 */
final class MappedFileReclaimer {
    interface Operation {
        void run() throws IOException;
    }

    private record Mapping(Object key, WeakReference<MappedByteBuffer> bytes) {}

    private record Unlinked(Path path, Object key, FileChannel channel) {}

    /** Static, because mappings outlive a queue that is closed and opened again. */
    private static final Queue<Mapping> MAPPINGS = new ConcurrentLinkedQueue<>();

    private final Queue<Unlinked> pending = new ConcurrentLinkedQueue<>();

    static void register(@Nullable Object key, MappedByteBuffer bytes) {
        MAPPINGS.removeIf(mapping -> mapping.bytes.refersTo(null));
        if (key != null) {
            MAPPINGS.add(new Mapping(key, new WeakReference<>(bytes)));
        }
    }

    /** Runs an operation that deletes or replaces a file. A mapped file stays open until {@link #freeAfter}. */
    void unlink(Path path, Operation operation) throws IOException {
        Unlinked file = MAPPINGS.isEmpty() ? null : openIfMapped(path);
        try {
            operation.run();
        } catch (IOException e) {
            if (file != null) {
                release(file, false);
            }
            throw e;
        }
        if (file != null) {
            pending.add(file);
        }
    }

    private static @Nullable Unlinked openIfMapped(Path path) {
        try {
            Map<String, Object> attributes =
                    Files.readAttributes(path, "unix:fileKey,nlink", LinkOption.NOFOLLOW_LINKS);
            Object key = attributes.get("fileKey");
            boolean lastName = Integer.valueOf(1).equals(attributes.get("nlink")); // a hard link may be a backup
            if (key == null
                    || !lastName
                    || MAPPINGS.stream()
                            .noneMatch(mapping -> mapping.key.equals(key) && !mapping.bytes.refersTo(null))) {
                return null;
            }
            return new Unlinked(path, key, FileChannel.open(path, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException | UnsupportedOperationException e) {
            return null; // if the file exists, garbage collection frees its space
        }
    }

    /** Runs the fsync of a directory, then truncates the files deleted from it. An open file waits for a later call. */
    void freeAfter(Path directory, Operation fsync, Predicate<Object> isOpen) throws IOException {
        List<Unlinked> covered = List.copyOf(pending);
        fsync.run();
        for (Unlinked file : covered) {
            if (directory.equals(file.path.getParent()) && !isOpen.test(file.key) && pending.remove(file)) {
                release(file, true);
            }
        }
    }

    void close() {
        for (Unlinked file = pending.poll(); file != null; file = pending.poll()) {
            release(file, false);
        }
    }

    private static void release(Unlinked file, boolean truncate) {
        try (FileChannel channel = file.channel) {
            if (truncate) {
                channel.truncate(0);
            }
        } catch (IOException e) {
            // No data is at risk, and garbage collection still frees the space.
        }
    }
}
