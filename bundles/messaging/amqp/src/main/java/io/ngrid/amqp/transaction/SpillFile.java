package io.ngrid.amqp.transaction;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A temporary file of waiting messages. It has no name once it is open, so a crash leaves nothing. One thread appends
 * and closes, and any thread but a connection's loop may read.
 */
final class SpillFile {
    /** Space is freed only by closing a file, so a backlog that keeps moving must continue in another one. */
    private static final long FULL_BYTES = 4 << 20;

    /** The directory may be on the node's disk, which must not become full. */
    private static final long MIN_FREE_BYTES = 512 << 20;

    /** The JDK keeps a direct buffer of the size of each thread's largest read or write. */
    private static final int PIECE_BYTES = 256 << 10;

    /** The number of messages that need it. Only the connection's loop uses this field. */
    int messages;

    private volatile @Nullable FileChannel channel;
    private volatile long size;

    boolean isFull() {
        return size >= FULL_BYTES;
    }

    /** Returns the position of the bytes. */
    long append(byte[] bytes) throws IOException {
        FileChannel file = channel != null ? channel : open();
        long position = size;
        for (int done = 0; done < bytes.length; ) {
            done += file.write(
                    ByteBuffer.wrap(bytes, done, Math.min(bytes.length - done, PIECE_BYTES)), position + done);
        }
        size = position + bytes.length;
        return position;
    }

    private FileChannel open() throws IOException {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        if (Files.getFileStore(directory).getUsableSpace() < MIN_FREE_BYTES) {
            throw new IOException("java.io.tmpdir (" + directory + ") has less than 512 MiB free");
        }
        FileChannel opened =
                FileChannel.open(Files.createTempFile(directory, "ngrid-amqp-", null), READ, WRITE, DELETE_ON_CLOSE);
        channel = opened;
        return opened;
    }

    byte[] read(long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int read = Objects.requireNonNull(channel)
                    .read(ByteBuffer.wrap(bytes, done, Math.min(length - done, PIECE_BYTES)), position + done);
            if (read < 0) {
                throw new EOFException();
            }
            done += read;
        }
        return bytes;
    }

    void close() {
        FileChannel file = channel;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(SpillFile.class).debug("A temporary file could not be closed", e);
        }
    }
}
