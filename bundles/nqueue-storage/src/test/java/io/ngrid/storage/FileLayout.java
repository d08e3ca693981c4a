package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.file.BlockOutput;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.log.LogFiles;
import io.ngrid.storage.node.VoteFile;
import io.ngrid.storage.segment.QueueSegment;
import java.nio.ByteBuffer;

/**
 * Computes the offset at which damage to a given byte must be reported: the start of the structure that contains it.
 */
public final class FileLayout {
    private static final int CHECKPOINT_HEADER = 48;
    private static final int CHECKPOINT_FOOTER = 32;

    private FileLayout() {}

    /**
     * Returns the offset of the record, block, slot, header or footer that contains byte {@code at}.
     *
     * @param intact the undamaged content of the file
     */
    static long start(String path, byte[] intact, long at) {
        if (path.endsWith(LogFiles.SUFFIX) || path.endsWith(QueueSegment.SUFFIX)) {
            return record(ByteBuffer.wrap(intact), at);
        }
        if (path.contains("/" + CurrentFile.CHECKPOINT)) {
            return block(ByteBuffer.wrap(intact), at);
        }
        if (path.endsWith(VoteFile.NAME)) {
            return 0; // reported only when both slots are invalid
        }
        return at < Long.BYTES ? 0 : Long.BYTES; // the magic number, or the checksummed rest
    }

    /** Asserts that the exception reports corruption with the right file and offset. */
    public static void assertCorruptionAt(Throwable thrown, String path, byte[] intact, long at) {
        assertThat(thrown).as("%s byte %s", path, at).isInstanceOf(CorruptionException.class);
        CorruptionException corruption = (CorruptionException) thrown;
        assertThat(corruption.file()).as("%s byte %s", path, at).isEqualTo(path);
        assertThat(corruption.offset()).as("%s byte %s", path, at).isEqualTo(start(path, intact, at));
    }

    private static long record(ByteBuffer file, long at) {
        if (at < SegmentHeader.BYTES) {
            return 0;
        }
        long start = SegmentHeader.BYTES;
        for (long next = start; next <= at; next += Records.size(file.getInt((int) start + 4))) {
            start = next;
        }
        return start;
    }

    private static long block(ByteBuffer file, long at) {
        long end = file.capacity() - CHECKPOINT_FOOTER;
        if (at < CHECKPOINT_HEADER || at >= end) {
            return at < CHECKPOINT_HEADER ? 0 : end;
        }
        long start = CHECKPOINT_HEADER;
        for (long next = start; next <= at; next += BlockOutput.HEADER + file.getInt((int) start)) {
            start = next;
        }
        return start;
    }
}
