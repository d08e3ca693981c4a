package io.ngrid.storage.node;

import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SmallFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The {@code check} file, which lets the background check continue after a restart [D8]. */
final class CheckFile {

    private static final String NAME = "check";
    static final String PATH = Segments.path(NodeGroup.DIRECTORY, NAME);
    private static final long MAGIC = 0x4e47_5343_5255_4231L; // NGSCRUB1

    private CheckFile() {}

    static CheckProgress read(Disk disk) {
        try {
            ByteBuffer in = ByteBuffer.wrap(SmallFile.read(disk, PATH, MAGIC));
            return StorageFailures.decode(
                    PATH,
                    () -> new CheckProgress(
                            in.getLong(),
                            in.getLong(),
                            in.hasRemaining() ? new CheckProgress.Position(in.getLong(), in.getLong(), 0) : null));
        } catch (IOException | CorruptionException e) {
            return CheckProgress.NONE; // the check starts again
        }
    }

    static void write(Disk disk, CheckProgress progress) throws IOException {
        CheckProgress.Position position = progress.position();
        ByteBuffer out = ByteBuffer.allocate((position == null ? 2 : 4) * Long.BYTES)
                .putLong(progress.startedMillis())
                .putLong(progress.completedMillis());
        if (position != null) {
            out.putLong(position.queue()).putLong(position.first());
        }
        SmallFile.replace(disk, NodeGroup.DIRECTORY, NAME, MAGIC, out.array());
    }
}
