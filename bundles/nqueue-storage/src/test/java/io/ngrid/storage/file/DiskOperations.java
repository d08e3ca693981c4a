package io.ngrid.storage.file;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Runs a seeded random sequence of operations on a disk and records everything a caller can observe. */
final class DiskOperations {
    /** Exhausts and releases the free file descriptors. */
    interface Descriptors {
        void exhaust();

        void release() throws IOException;
    }

    private interface Operation {
        Object run() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private static final int STEPS = 250;
    private static final int BLOCK = 4_096;

    /** One is a prefix of the others, which sort on both sides of the separator. */
    private static final List<String> NAMES = List.of("a", "a.b", "a0");

    private final Disk disk;
    private final Random random;
    private final Descriptors descriptors;
    private final boolean ownFileSystem;
    private final List<DiskFile> files = new ArrayList<>();
    private final List<DiskFile> prepared = new ArrayList<>();
    private final List<Disk.OpenDirectory> directories = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private boolean starved;

    /**
     * @param descriptors null if descriptors never run out
     * @param ownFileSystem whether the file system is dedicated to this disk, so that free space can be compared
     */
    DiskOperations(Disk disk, long seed, Descriptors descriptors, boolean ownFileSystem) {
        this.disk = disk;
        this.random = new Random(seed);
        this.descriptors = descriptors;
        this.ownFileSystem = ownFileSystem;
    }

    /** Returns one line per operation with its result. Leaves the disk empty and closed. */
    List<String> run() throws IOException {
        try (disk) {
            for (int i = 0; i < STEPS; i++) {
                starved = random.nextInt(8) == 0 && descriptors != null;
                if (files.isEmpty() || random.nextBoolean()) {
                    runPathOperation();
                } else {
                    runFileOperation(files.size() - 1 - random.nextInt(Math.min(files.size(), 4)));
                }
                if (ownFileSystem) {
                    observe("space", () -> disk.usableBytes() + " of " + disk.totalBytes());
                }
            }
            starved = false;
            directories.forEach(Disk.OpenDirectory::close);
            for (DiskFile file : files) {
                file.close();
            }
            for (String name : disk.list("")) {
                observeTree(name);
                Segments.deleteTree(disk, name);
            }
        }
        return trace;
    }

    private void runPathOperation() throws IOException {
        String path = path();
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> observe("create " + path, () -> files.add(disk.open(path, true)));
            case 3 -> observe("open " + path, () -> files.add(disk.open(path, false)));
            case 4 -> observe("exists " + path, () -> disk.exists(path) + " " + disk.isLink(path));
            case 5 -> observe("list " + path, () -> disk.list(path));
            case 6, 7 -> perform("createDirectory " + path, () -> disk.createDirectory(path));
            case 8, 9, 10 -> {
                String to = path();
                perform("rename " + path + " " + to, () -> disk.rename(path, to));
            }
            case 11, 12 -> perform("delete " + path, () -> disk.delete(path));
            case 13 -> perform("forceDirectory " + path, () -> disk.forceDirectory(path));
            case 14 -> {
                if (directories.isEmpty()) {
                    observe("openDirectory " + path, () -> directories.add(disk.openDirectory(path)));
                } else {
                    try (Disk.OpenDirectory directory = directories.remove(0)) {
                        perform("force the open directory", directory::force);
                    }
                }
            }
            default -> {
                if (random.nextBoolean()) {
                    observe("lock", () -> disk.lock("lock"));
                } else {
                    observe("list the root", () -> disk.list(""));
                }
            }
        }
    }

    /** The file may already be closed. */
    private void runFileOperation(int number) throws IOException {
        DiskFile file = files.get(number);
        int position = length();
        int count = length();
        String description = " #" + number + " " + position + " " + count;
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3, 4 -> {
                byte[] bytes = new byte[count];
                random.nextBytes(bytes);
                int split = random.nextInt(count + 1);
                ByteBuffer[] sources = {
                    ByteBuffer.wrap(bytes, 0, split),
                    ByteBuffer.wrap(bytes, split, count - split).asReadOnlyBuffer()
                };
                perform("write" + description, () -> file.write(sources, position));
                observe("content", () -> read(file, 0, 16 * BLOCK));
            }
            case 5, 6 -> observe("read" + description, () -> read(file, position, count));
            case 7 -> observe("size" + description, file::size);
            case 8, 9 -> {
                if (prepared.stream().allMatch(file::equals)) { // another handle may have mapped the same file
                    perform("truncate" + description, () -> file.truncate(position));
                }
            }
            case 10 -> perform("force" + description, file::force);
            case 11 -> perform("checkPresent" + description, file::checkPresent);
            case 12 -> {
                for (DiskFile other : prepared) { // so that truncation stays possible
                    other.close();
                }
                prepared.clear();
                // On a dedicated file system, prepare only ranges that cannot fit, because the garbage collector
                // decides when a mapping frees its space.
                long ahead = ownFileSystem ? 100 * BLOCK : count;
                perform("prepare" + description, () -> file.prepare(position, position + ahead));
                if (!ownFileSystem) {
                    prepared.add(file);
                }
            }
            default -> {
                perform("close" + description, file::close);
                prepared.removeIf(file::equals);
            }
        }
    }

    private String path() {
        if (random.nextInt(50) == 0) {
            return List.of("../a", "/a", "a/", "a b", "a/.").get(random.nextInt(5));
        }
        StringBuilder path = new StringBuilder(NAMES.get(random.nextInt(NAMES.size())));
        for (int depth = 1; depth < 3 && random.nextInt(5) < 2; depth++) {
            path.append('/').append(NAMES.get(random.nextInt(NAMES.size())));
        }
        return path.toString();
    }

    private int length() {
        return random.nextInt(4) == 0 ? random.nextInt(4) * BLOCK : random.nextInt(4 * BLOCK);
    }

    private static String read(DiskFile file, long position, int count) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(count);
        return file.read(target, position) + " bytes, to " + target.position() + ", hash "
                + Arrays.hashCode(target.array());
    }

    private void observeTree(String path) throws IOException {
        observe("at the end " + path, () -> {
            try (DiskFile file = disk.open(path, false)) {
                return read(file, 0, 16 * BLOCK);
            }
        });
        for (String name : disk.list(path)) {
            observeTree(path + "/" + name);
        }
    }

    private void perform(String description, Action action) throws IOException {
        observe(description, () -> {
            action.run();
            return "done";
        });
    }

    /** Records errors only in as much detail as callers distinguish. */
    private void observe(String description, Operation operation) throws IOException {
        Object result;
        if (starved) {
            descriptors.exhaust();
        }
        try {
            result = operation.run();
        } catch (ShortageException e) {
            result = e.shortage();
        } catch (NoSuchFileException | DirectoryNotEmptyException e) {
            result = e.getClass().getSimpleName();
        } catch (IOException e) {
            result = "IOException";
        } finally {
            if (starved) {
                descriptors.release();
            }
        }
        trace.add(description + (starved ? " without descriptors: " : ": ") + result);
    }
}
