package io.ngrid.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A file: its visible content, its durable content, and the pending changes between the two. */
final class Inode implements Namespace.Node {
    private static final int SECTOR = 512;

    /** A change that has not been fsynced: a write, or a truncation at {@code position} if {@code bytes} is null. */
    private record Change(long position, byte @Nullable [] bytes) {}

    /** The file's current path, used to match faults and in messages. */
    String path;

    private FileContent visible;
    private FileContent durable;
    private List<Change> pending = new ArrayList<>();

    Inode(String path) {
        this(path, new FileContent(), new FileContent());
    }

    private Inode(String path, FileContent visible, FileContent durable) {
        this.path = path;
        this.visible = visible;
        this.durable = durable;
    }

    FileContent visible() {
        return visible;
    }

    void write(long position, byte[] bytes, int count) {
        if (count == 0) {
            return; // an empty write does not extend the file
        }
        byte[] data = count == bytes.length ? bytes : java.util.Arrays.copyOf(bytes, count);
        visible.write(data, 0, count, position);
        pending.add(new Change(position, data));
    }

    void truncate(long size) {
        if (size < visible.length()) {
            visible.truncate(size);
            pending.add(new Change(size, null));
        }
    }

    void force() {
        for (Change change : pending) {
            apply(change, durable);
        }
        pending = new ArrayList<>();
    }

    /** Models a failed fsync: some pending changes become durable, and no later fsync writes the rest. */
    void failForce(RandomGenerator random) {
        durable = afterCrash(Loss.RANDOM, random);
        pending = new ArrayList<>();
    }

    /** Overwrites both the visible and the durable content, like bit rot. */
    void corrupt(long position, byte[] bytes) {
        force();
        visible.write(bytes, 0, bytes.length, position);
        durable.write(bytes, 0, bytes.length, position);
    }

    Inode copy() {
        Inode copy = new Inode(path, visible.copy(), durable.copy());
        copy.pending.addAll(pending);
        return copy;
    }

    /** Reduces the file to what survives a power cut. */
    void crash(Loss loss, RandomGenerator random) {
        durable = afterCrash(loss, random);
        visible = durable.copy();
        pending = new ArrayList<>();
    }

    private FileContent afterCrash(Loss loss, RandomGenerator random) {
        FileContent surviving = durable.copy();
        if (loss == Loss.ALL) {
            return surviving;
        }
        for (Change change : pending) {
            applyPartially(change, surviving, random);
        }
        return surviving;
    }

    private static void apply(Change change, FileContent content) {
        byte[] bytes = change.bytes;
        if (bytes == null) {
            content.truncate(change.position);
        } else {
            content.write(bytes, 0, bytes.length, change.position);
        }
    }

    /**
     * Keeps a change, loses it, tears it at some byte, or keeps an arbitrary subset of its sectors. The pages of one
     * write can reach the disk in any order.
     */
    private static void applyPartially(Change change, FileContent content, RandomGenerator random) {
        byte[] bytes = change.bytes;
        int fate = random.nextInt(8);
        if (bytes == null) {
            if (fate < 4) {
                content.truncate(change.position);
            }
        } else if (fate < 3) {
            content.write(bytes, 0, bytes.length, change.position);
        } else if (fate < 5) {
            if (random.nextBoolean()) {
                content.grow(change.position + bytes.length); // the new length became durable, but the data did not
            }
        } else if (fate < 7) {
            content.write(bytes, 0, random.nextInt(bytes.length + 1), change.position);
        } else {
            int done = 0;
            while (done < bytes.length) {
                int n = (int) Math.min(bytes.length - done, SECTOR - (change.position + done) % SECTOR);
                if (random.nextBoolean()) {
                    content.write(bytes, done, n, change.position + done);
                }
                done += n;
            }
        }
    }
}
