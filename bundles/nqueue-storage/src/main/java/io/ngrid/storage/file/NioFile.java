package io.ngrid.storage.file;

import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * An open file of a {@link NioDisk}. All descriptors are acquired up front, so later operations cannot run out of them.
 */
final class NioFile implements DiskFile {
    /** It has no stack trace, which would keep the class loader of its first caller after an update. */
    private static final class UnknownFsync extends IOException {
        private static final long serialVersionUID = 1;

        UnknownFsync() {
            super("its result is unknown, because the heap was full");
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    @SuppressWarnings("StaticAssignmentOfThrowable") // it is needed when nothing can be allocated
    private static final IOException UNKNOWN_FSYNC = new UnknownFsync();

    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(UninterruptibleWriter.MAX_WRITE_BYTES).asReadOnlyBuffer();

    /** A memory-mapped region of the file. */
    private record Window(MappedByteBuffer bytes, long from) {}

    private final Path path;
    private final FileChannel channel;
    private final @Nullable UninterruptibleWriter writer;
    private final boolean mappable;
    private final ShortageClassifier shortages;
    private final OpenFiles openFiles;
    private final OpenFiles.Entry entry;
    private final PresenceCheck presence;

    private volatile @Nullable Window window;
    private volatile long knownSize;

    /** Initially true: the file may be new, or an earlier process may have changed its length without an fsync. */
    private volatile boolean sizeChanged = true;

    /**
     * @param writer null for a read-only file
     * @param mappable false for a read-only file, and on Windows, where a mapped file cannot be truncated
     */
    NioFile(
            Path path,
            FileChannel channel,
            @Nullable UninterruptibleWriter writer,
            boolean mappable,
            ShortageClassifier shortages,
            OpenFiles openFiles)
            throws IOException {
        this.path = path;
        this.channel = channel;
        this.writer = writer;
        this.mappable = mappable;
        this.shortages = shortages;
        this.openFiles = openFiles;
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            this.knownSize = attributes.size();
            this.entry = openFiles.add(path, attributes.fileKey());
            this.presence = new PresenceCheck(attributes.fileKey(), System::nanoTime);
        } catch (IOException e) {
            closeDescriptors();
            throw e;
        }
    }

    @Override
    public void checkPresent() throws IOException {
        Path expected = entry.name;
        // The name is read again because another thread may rename the file through this disk during the check.
        if (expected != null && !presence.isAt(expected) && expected.equals(entry.name)) {
            throw NioDisk.missing(expected);
        }
    }

    @Override
    public long size() throws IOException {
        try {
            return channel.size();
        } catch (IOException e) {
            throw shortages.classify(e, path);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        checkOpen();
        int done = 0;
        while (target.hasRemaining()) {
            int n;
            try {
                n = channel.read(target, position + done);
            } catch (IOException e) {
                throw shortages.classify(e, path);
            }
            if (n < 0) {
                break;
            }
            done += n;
        }
        return done;
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        long end = position;
        for (ByteBuffer source : sources) {
            byte[] bytes;
            int from = 0;
            int n = source.remaining();
            if (source.hasArray()) {
                bytes = source.array();
                from = source.arrayOffset() + source.position();
                source.position(source.limit());
            } else {
                bytes = new byte[n];
                source.get(bytes);
            }
            if (!writeMapped(bytes, from, n, end)) {
                write(bytes, from, n, end);
            }
            end += n;
        }
        if (end > position && end > knownSize) {
            knownSize = end;
            sizeChanged = true;
        }
    }

    /** Synchronized with {@link #truncateTo} and {@link #close}: the writer and the channel share the file position. */
    private synchronized void write(byte[] bytes, int from, int count, long position) throws IOException {
        if (writer == null) {
            throw new AccessDeniedException(path + " is opened read-only");
        }
        checkOpen();
        try {
            writer.write(bytes, from, count, position);
        } catch (IOException e) {
            sizeChanged = true; // the write may have been partial
            throw shortages.ofWrite(e, path);
        }
    }

    private void checkOpen() throws ClosedChannelException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private boolean writeMapped(byte[] bytes, int from, int n, long position) throws IOException {
        Window mapped = window;
        if (mapped == null || position < mapped.from || position + n > mapped.from + mapped.bytes.capacity()) {
            return false;
        }
        try {
            mapped.bytes.put((int) (position - mapped.from), bytes, from, n);
            return true;
        } catch (InternalError e) { // the page fault failed
            throw new IOException(path + ": a mapped write failed", e);
        }
    }

    /** Fills the range with zeros before mapping it, so that a mapped write never has to allocate a block. */
    @Override
    public void prepare(long from, long to) throws IOException {
        checkOpen();
        if (!mappable || to <= from || to - from > Integer.MAX_VALUE) {
            return;
        }
        long size = size();
        try {
            fillWithZeros(Math.max(size, from), to);
            MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_WRITE, from, to - from);
            MappedFileReclaimer.register(entry.key, bytes);
            window = new Window(bytes, from);
            knownSize = Math.max(size, to);
            sizeChanged = true;
        } catch (IOException e) { // out of space or mappings: fall back to regular writes
            truncateTo(size);
        }
    }

    /** Uses positional channel writes, because other threads may be using the shared file position. */
    private void fillWithZeros(long from, long to) throws IOException {
        ByteBuffer zeros = ZEROS.duplicate();
        for (long at = from; at < to; ) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            at += channel.write(zeros, at);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        if (size < size()) {
            window = null; // the mapping must not extend past the end of the file
            truncateTo(size);
        }
    }

    private synchronized void truncateTo(long size) throws IOException {
        try {
            channel.truncate(size);
        } catch (IOException e) {
            throw shortages.ofWrite(e, path);
        }
        knownSize = size;
        sizeChanged = true;
    }

    /** Also covers mapped writes, which go to the same page cache. */
    @Override
    public void force() throws IOException {
        boolean includeMetadata = sizeChanged; // skip the metadata if the length is unchanged
        sizeChanged = false;
        try {
            channel.force(includeMetadata);
        } catch (OutOfMemoryError e) { // the JDK may have failed to create the exception of a failed fsync [D1]
            throw UNKNOWN_FSYNC;
        }
        checkPresent();
    }

    @Override
    public synchronized void close() throws IOException {
        openFiles.remove(entry);
        window = null;
        closeDescriptors();
    }

    private void closeDescriptors() throws IOException {
        try {
            channel.close();
        } finally {
            if (writer != null) {
                writer.close();
            }
        }
    }
}
