package io.ngrid.storage.file;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that is updated in place in two checksummed slots. A write updates and syncs the first slot, then the second.
 * A torn write therefore damages at most one slot, and a corrupt slot is repaired from the other. The valid slot with
 * the highest counter wins. If neither is valid, the file is corrupt; there is no default value [D2].
 */
public final class SlotFile implements AutoCloseable {
    private static final int HEADER = 24; // magic, counter, length, CRC

    private final String path;
    private final long magic;
    private final int slotBytes;
    private final DiskFile file;
    private long counter;
    private byte[] value;

    private SlotFile(String path, long magic, int slotBytes, DiskFile file, Slot newest) {
        this.path = path;
        this.magic = magic;
        this.slotBytes = slotBytes;
        this.file = file;
        this.counter = newest.counter;
        this.value = newest.value;
    }

    private record Slot(long counter, byte[] value) {}

    /** Creates the file atomically and durably. */
    public static void create(Disk disk, String directory, String name, long magic, int slotBytes, byte[] value)
            throws IOException {
        String path = Segments.path(directory, name);
        String temporary = path + ".tmp";
        disk.delete(temporary);
        try (DiskFile file = disk.open(temporary, true)) {
            ByteBuffer slot = encode(magic, slotBytes, new Slot(1, value));
            Segments.fillWithZeros(file, 0, 2L * slotBytes);
            file.write(new ByteBuffer[] {slot.duplicate()}, 0);
            file.write(new ByteBuffer[] {slot.duplicate()}, slotBytes);
            StorageFailures.force(file, temporary);
        }
        StorageFailures.rename(disk, directory, temporary, path);
    }

    public static SlotFile open(Disk disk, String path, long magic, int slotBytes) throws IOException {
        DiskFile file = existing(disk, path);
        boolean opened = false;
        try {
            SlotFile slots = new SlotFile(path, magic, slotBytes, file, newest(file, path, magic, slotBytes));
            // Always rewrite both slots. A killed process may have left them unsynced, and after a failed fsync the
            // kernel considers their pages clean. Rewriting identical bytes cannot tear a slot that is already on disk.
            slots.store(0, new Slot(slots.counter, slots.value));
            slots.writeSecond();
            opened = true;
            return slots;
        } finally {
            if (!opened) {
                file.close();
            }
        }
    }

    /** Reads the value without modifying the file. */
    public static byte[] read(Disk disk, String path, long magic, int slotBytes) throws IOException {
        try (DiskFile file = existing(disk, path)) {
            return newest(file, path, magic, slotBytes).value;
        }
    }

    /**
     * Overwrites the older slot of a closed file with a single fsync. If that slot is damaged later, the previous value
     * is read, so use this only for values that may safely revert.
     */
    public static void replaceOlder(Disk disk, String path, long magic, int slotBytes, byte[] value)
            throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            long first = counter(decode(file, 0, magic, slotBytes));
            long second = counter(decode(file, slotBytes, magic, slotBytes));
            Slot next = new Slot(Math.max(first, second) + 1, value);
            file.write(new ByteBuffer[] {encode(magic, slotBytes, next)}, first <= second ? 0 : slotBytes);
            StorageFailures.force(file, path);
        }
    }

    private static long counter(@Nullable Slot slot) {
        return slot == null ? 0 : slot.counter;
    }

    /** Returns the number of valid slots without modifying the file. */
    public static int validSlots(Disk disk, String path, long magic, int slotBytes) throws IOException {
        try (DiskFile file = existing(disk, path)) {
            newest(file, path, magic, slotBytes);
            boolean both =
                    decode(file, 0, magic, slotBytes) != null && decode(file, slotBytes, magic, slotBytes) != null;
            return both ? 2 : 1;
        }
    }

    private static DiskFile existing(Disk disk, String path) throws IOException {
        try {
            return disk.open(path, false);
        } catch (NoSuchFileException e) {
            throw new CorruptionException(path, 0, "the file is missing");
        }
    }

    private static Slot newest(DiskFile file, String path, long magic, int slotBytes) throws IOException {
        Slot first = decode(file, 0, magic, slotBytes);
        Slot second = decode(file, slotBytes, magic, slotBytes);
        if (first == null && second == null) {
            throw new CorruptionException(path, 0, "neither of its two slots is valid");
        }
        Slot newest = second == null || (first != null && first.counter >= second.counter) ? first : second;
        return Objects.requireNonNull(newest);
    }

    /** Returns the value of the last successful write. */
    public byte[] value() {
        return value;
    }

    /** Writes and syncs both slots. After an exception the file must not be written again [D1]. */
    public void write(byte[] newValue) throws IOException {
        Slot slot = new Slot(counter + 1, newValue);
        store(0, slot);
        store(1, slot);
        counter = slot.counter;
        value = newValue;
    }

    /** Writes and syncs the first slot. {@link #writeSecond} must be called before the next write. */
    public void writeFirst(byte[] newValue) throws IOException {
        Slot slot = new Slot(counter + 1, newValue);
        store(0, slot);
        counter = slot.counter;
        value = newValue;
    }

    public void writeSecond() throws IOException {
        store(1, new Slot(counter, value));
    }

    private void store(int index, Slot slot) throws IOException {
        file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
        file.force();
    }

    /**
     * Writes the first slot without an fsync. The second slot keeps the last durable value in case a power failure
     * tears this write.
     */
    public void writeUnsynced(byte[] newValue) throws IOException {
        Slot slot = new Slot(counter + 1, newValue);
        file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, 0);
        counter = slot.counter;
        value = newValue;
    }

    /** Makes the last unsynced write durable. */
    public void force() {
        StorageFailures.force(file, path);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    @Override
    public String toString() {
        return path;
    }

    private static ByteBuffer encode(long magic, int slotBytes, Slot slot) {
        if (slot.value.length > slotBytes - HEADER) {
            throw new IllegalArgumentException(
                    "value of " + slot.value.length + " bytes does not fit a slot of " + slotBytes);
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER + slot.value.length); // the rest of the slot is ignored
        bytes.putLong(magic)
                .putLong(slot.counter)
                .putInt(slot.value.length)
                .putInt(0)
                .put(slot.value);
        bytes.putInt(20, Checksum.of(bytes.array(), 0, bytes.capacity()));
        return bytes.clear();
    }

    private static @Nullable Slot decode(DiskFile file, long offset, long magic, int slotBytes) throws IOException {
        byte[] bytes = new byte[slotBytes];
        file.read(ByteBuffer.wrap(bytes), offset);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int length = buffer.getInt(16);
        if (buffer.getLong(0) != magic || length < 0 || length > slotBytes - HEADER) {
            return null;
        }
        return buffer.getInt(20) == Checksum.ofRecord(bytes, HEADER + length, 20)
                ? new Slot(buffer.getLong(8), Arrays.copyOfRange(bytes, HEADER, HEADER + length))
                : null;
    }
}
