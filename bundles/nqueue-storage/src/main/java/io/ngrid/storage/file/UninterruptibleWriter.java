package io.ngrid.storage.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Writes to a file from application threads. Unlike with a {@code FileChannel}, an interrupt does not close the file.
 */
interface UninterruptibleWriter extends Closeable {
    /**
     * The most that one system call writes. Linux sizes a folio of its page cache by the write that creates it, and a later small write dirties
     * the whole folio. Each commit into a segment that was filled in larger writes would cost more processor time.
     */
    int MAX_WRITE_BYTES = 64 << 10;

    void write(byte[] bytes, int from, int count, long position) throws IOException;

    /** Writes directly on the calling thread. */
    final class Direct implements UninterruptibleWriter {
        private final RandomAccessFile file;

        Direct(RandomAccessFile file) {
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int from, int count, long position) throws IOException {
            file.seek(position);
            for (int done = 0; done < count; ) {
                int length = Math.min(count - done, MAX_WRITE_BYTES - (int) ((position + done) % MAX_WRITE_BYTES));
                file.write(bytes, from + done, length);
                done += length;
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /**
     * Writes on a JDK thread while the caller waits. Used on Windows, which cannot rename an open
     * {@link RandomAccessFile}.
     */
    final class Delegating implements UninterruptibleWriter {
        private final AsynchronousFileChannel channel;

        Delegating(Path path) throws IOException {
            channel = AsynchronousFileChannel.open(path, StandardOpenOption.WRITE);
        }

        @Override
        public void write(byte[] bytes, int from, int count, long position) throws IOException {
            ByteBuffer source = ByteBuffer.wrap(bytes, from, count);
            for (long at = position; source.hasRemaining(); ) {
                at += await(channel.write(source, at));
            }
        }

        private static int await(Future<Integer> written) throws IOException {
            boolean interrupted = false;
            try {
                while (true) {
                    try {
                        return written.get();
                    } catch (InterruptedException e) {
                        interrupted = true;
                    }
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
