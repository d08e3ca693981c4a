package io.ngrid.storage.node;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The {@code clock} file [T2]. It is overwritten in place, so that it can be updated on a full disk. */
final class ClockFile {
    private static final String NAME = "clock";
    static final String PATH = Segments.path(NodeGroup.DIRECTORY, NAME);

    private static final long MAGIC = 0x4e47_434c_4f43_4b31L; // NGCLOCK1
    private static final int SLOT_BYTES = 4096;

    private ClockFile() {}

    static SavedClock read(Disk disk) {
        try {
            ByteBuffer in = ByteBuffer.wrap(SlotFile.read(disk, PATH, MAGIC, SLOT_BYTES));
            return StorageFailures.decode(
                    PATH,
                    () -> new SavedClock(
                            in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.get() != 0));
        } catch (IOException | CorruptionException e) {
            StorageFailures.rethrowShortage(disk, "read " + PATH, e);
            return SavedClock.NONE; // safe: deadlines can only move later, and the next write repairs the file
        }
    }

    static void write(Disk disk, SavedClock clock) throws IOException {
        byte[] value = ByteBuffer.allocate(5 * Long.BYTES + 1)
                .putLong(clock.epoch())
                .putLong(clock.measured())
                .putLong(clock.syncedEpoch())
                .putLong(clock.timeline())
                .putLong(clock.wallOffsetMillis())
                .put((byte) (clock.idle() ? 1 : 0))
                .array();
        if (disk.exists(PATH)) {
            SlotFile.replaceOlder(disk, PATH, MAGIC, SLOT_BYTES, value);
        } else {
            SlotFile.create(disk, NodeGroup.DIRECTORY, NAME, MAGIC, SLOT_BYTES, value);
        }
    }
}
