package io.ngrid.storage;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.file.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A durable, local FIFO queue of byte arrays. By default a change is durable when the call returns, and concurrent
 * calls share an fsync; {@link NQueueOptions} offers weaker guarantees. Memory use is two bounded caches and about 2
 * MiB of index per GiB of backlog. Replicated queues share the segment store with this class, but never run an instance
 * of it.
 *
 * <p>Sequence numbers start at 1. After a crash the queue holds every durable element exactly once and in order. A torn
 * write at the tail is truncated. Damage anywhere else raises a {@link CorruptionException} that reports the file and
 * offset.
 *
 * <p>This class is thread-safe. Calling threads perform no interruptible file I/O. An interrupt aborts a call only
 * while it waits for space in a full queue, and the interrupt status is always preserved.
 *
 * <p>A call that runs out of disk space or file descriptors throws {@link UnfinishedException}, and the queue recovers
 * automatically once the resource is available again. A poll that fails this way has removed nothing; an append may or
 * may not have been stored. Any other {@link StorageException}, such as a failed fsync, is fatal: nothing is retried
 * and every later call throws. Close the queue and reopen it. With {@link NQueueOptions.Durability#INTERVAL}, a write
 * that fails for lack of space is fatal too, because acknowledged changes are lost.
 */
public final class NQueue implements AutoCloseable {
    /** Maximum size of an element, in bytes. */
    public static final int MAX_ELEMENT_BYTES = 64 << 20;

    /** Maximum sequence number. Segment files are named after a sequence number of at most 18 digits. */
    public static final long MAX_SEQUENCE = 999_999_999_999_999_999L;

    private final NQueueOptions options;
    private final String name;
    private final QueueThread thread;

    private NQueue(Disk disk, NQueueOptions options) {
        this.options = options;
        this.name = disk.root();
        this.thread = new QueueThread(disk, options);
    }

    /**
     * Opens a queue, creating it if necessary.
     *
     * @param directory the queue's directory, created if missing; it cannot be shared with another queue
     * @param options the settings
     * @return the open queue
     * @throws IOException if the directory cannot be created or is not writable
     * @throws ConfigurationException if the queue is already open, in this or another process
     * @throws CorruptionException if a file is corrupt
     * @throws StorageException if an I/O operation fails
     */
    public static NQueue open(Path directory, NQueueOptions options) throws IOException {
        return open(new NioDisk(directory), options);
    }

    /**
     * Opens a queue on the given disk, creating it if necessary.
     *
     * @param disk a disk dedicated to this queue; closed when the queue is closed
     * @param options the settings
     * @return the open queue
     * @throws ConfigurationException if the queue is already open
     * @throws CorruptionException if a file is corrupt
     * @throws StorageException if an I/O operation fails
     */
    public static NQueue open(Disk disk, NQueueOptions options) {
        NQueue queue = new NQueue(disk, options);
        queue.thread.start();
        return queue;
    }

    /**
     * Verifies every record of a closed queue without modifying its files.
     *
     * @param directory the queue's directory
     * @return the verification report
     * @throws IOException if the directory does not exist or a file cannot be read
     * @throws ConfigurationException if the queue is open
     */
    public static QueueReport verify(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return verify(NioDisk.readOnly(directory));
    }

    /**
     * Verifies every record of a closed queue without modifying its files. The calling thread must not be interrupted
     * [D4].
     *
     * @param disk the queue's disk; closed by this method
     * @throws ConfigurationException if the queue is open
     */
    static QueueReport verify(Disk disk) throws IOException {
        try (disk) {
            lockClosed(disk);
            return new QueueVerifier(disk).run();
        }
    }

    /**
     * Reads every intact, unconsumed element of a closed queue, even if its files are damaged, truncated or missing. The files
     * are not modified. The calling thread must not be interrupted.
     *
     * @param directory the queue's directory
     * @param consumer receives the elements in order, on the calling thread; its exceptions end the call
     * @return what was read and what is lost
     * @throws IOException if the directory holds no queue or cannot be read
     * @throws ConfigurationException if the queue is open
     * @since 1.10
     */
    public static SalvageReport salvage(Path directory, Consumer<Element> consumer) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        try (Disk disk = NioDisk.readOnly(directory)) {
            lockClosed(disk);
            return new QueueSalvage(disk, consumer).run();
        }
    }

    private static void lockClosed(Disk disk) throws IOException {
        if (disk.exists(QueueThread.LOCK) && !disk.lock(QueueThread.LOCK)) {
            throw new ConfigurationException("the queue in " + disk.root() + " is open: close it first");
        }
    }

    /**
     * Appends an element.
     *
     * @param body the element; the array must not be modified afterwards
     * @return the element's sequence number
     * @throws QueueFullException if the queue is full and the policy is {@code REJECT}, or if the thread is interrupted
     *     while waiting for space
     * @throws IllegalArgumentException if the element exceeds the queue's capacity or {@link #MAX_ELEMENT_BYTES}
     */
    public long append(byte[] body) {
        return append(0, List.of(body), Long.MAX_VALUE).orElseThrow(this::fullException);
    }

    /**
     * Appends an element with a caller-assigned sequence number. Sequence numbers must increase; skipped numbers are
     * treated as consumed.
     *
     * @param sequence the sequence number, greater than all previous ones
     * @param body the element; the array must not be modified afterwards
     * @throws QueueFullException see {@link #append(byte[])}
     * @throws IllegalArgumentException if the sequence number does not increase or exceeds {@link #MAX_SEQUENCE}, or if
     *     the element exceeds the queue's capacity or {@link #MAX_ELEMENT_BYTES}
     */
    public void append(long sequence, byte[] body) {
        if (sequence < 1) {
            throw new IllegalArgumentException("sequence " + sequence + " must be at least 1");
        }
        append(sequence, List.of(body), Long.MAX_VALUE).orElseThrow(this::fullException);
    }

    /**
     * Appends an element, waiting up to the given timeout for space.
     *
     * @param body the element; the array must not be modified afterwards
     * @param timeout maximum time to wait for space when the policy is {@code BLOCK}, excluding disk I/O; a value above
     *     {@link Long#MAX_VALUE} nanoseconds means no timeout
     * @return the element's sequence number, or empty if the queue is still full
     * @throws QueueFullException if the thread is interrupted while waiting for space
     * @throws IllegalArgumentException if the element exceeds the queue's capacity or {@link #MAX_ELEMENT_BYTES}
     */
    public OptionalLong offer(byte[] body, Duration timeout) {
        boolean unlimited = timeout.compareTo(Duration.ofNanos(Long.MAX_VALUE)) >= 0;
        return append(0, List.of(body), unlimited ? Long.MAX_VALUE : timeout.isNegative() ? 0 : timeout.toNanos());
    }

    /**
     * Appends a batch of elements with consecutive sequence numbers. They are committed together, but the batch is not
     * atomic: a crash during the call may leave a prefix of it in the queue.
     *
     * @param bodies the elements, at least one
     * @return the sequence number of the first element
     * @throws QueueFullException as for {@link #append(byte[])}, applied to the whole batch
     * @throws IllegalArgumentException if the batch is empty or exceeds the queue's capacity, or if an element exceeds
     *     {@link #MAX_ELEMENT_BYTES}
     */
    public long appendAll(List<byte[]> bodies) {
        if (bodies.isEmpty()) {
            throw new IllegalArgumentException("the batch must contain at least one element");
        }
        return append(0, bodies, Long.MAX_VALUE).orElseThrow(this::fullException);
    }

    private OptionalLong append(long sequence, List<byte[]> bodies, long waitNanos) {
        long bytes = 0;
        for (byte[] body : bodies) {
            if (body.length > MAX_ELEMENT_BYTES) {
                throw new IllegalArgumentException("an element of " + body.length + " bytes exceeds the maximum of "
                        + MAX_ELEMENT_BYTES + " bytes");
            }
            bytes += body.length;
        }
        if (bodies.size() > options.maxElements() || bytes > options.maxBytes()) {
            throw new IllegalArgumentException(bodies.size() + " elements of " + bytes
                    + " bytes exceed the capacity: the queue in " + name + " holds at most " + options.maxElements()
                    + " elements and " + options.maxBytes() + " bytes");
        }
        return thread.appender().append(sequence, bodies, bytes, waitNanos);
    }

    private QueueFullException fullException() {
        return new QueueFullException("the queue in " + name + " is full: it holds " + size() + " elements of "
                + bytes() + " bytes; the limits are " + options.maxElements() + " elements and " + options.maxBytes()
                + " bytes");
    }

    /**
     * Removes and returns the head of the queue.
     *
     * @return the element, or empty if the queue is empty
     */
    public Optional<Element> poll() {
        return Optional.ofNullable(thread.poll());
    }

    /**
     * Removes and returns up to {@code max} elements from the head of the queue.
     *
     * @param max maximum number of elements
     * @return the elements in order; the batch ends early at an unreadable element, and the next call throws for that
     *     element
     */
    public List<Element> poll(int max) {
        List<Element> polled = thread.call(core -> core.poll(max));
        return polled == null ? List.of() : polled;
    }

    /**
     * Returns the head of the queue without removing it.
     *
     * @return the element, or empty if the queue is empty
     */
    public Optional<Element> peek() {
        return Optional.ofNullable(thread.call(QueueCore::peek));
    }

    /**
     * Reads an element without removing it.
     *
     * @param sequence the element's sequence number
     * @return the element's body, or empty if it has been consumed or never existed
     */
    public Optional<byte[]> read(long sequence) {
        return Optional.ofNullable(thread.call(core -> core.read(sequence)));
    }

    /**
     * Removes an element from any position in the queue.
     *
     * @param sequence the element's sequence number
     * @return false if the queue does not contain the element
     * @throws IllegalStateException if the removal would leave more than {@value Cursor#MAX_RANGES} gaps in the queue
     */
    public boolean release(long sequence) {
        return Boolean.TRUE.equals(thread.call(core -> core.release(sequence)));
    }

    /**
     * Removes all elements from the given sequence number onwards. The truncation is durable when this method returns,
     * and later appends reuse the sequence numbers.
     *
     * @param fromSequence the first sequence number to remove
     */
    public void truncateTail(long fromSequence) {
        thread.call(core -> {
            core.truncateTail(fromSequence);
            return true;
        });
    }

    /**
     * Returns a weakly consistent iterator: it may or may not reflect concurrent appends and removals.
     *
     * @param fromSequence the sequence number to start at
     * @return an iterator over the elements in sequence order
     */
    public Iterator<Element> iterate(long fromSequence) {
        return new Iterator<>() {
            private final Deque<Element> page = new ArrayDeque<>();
            private long next = fromSequence;

            @Override
            public boolean hasNext() {
                if (page.isEmpty()) {
                    List<Element> read = thread.call(core -> core.page(next));
                    page.addAll(read == null ? List.of() : read);
                }
                return !page.isEmpty();
            }

            @Override
            public Element next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                Element element = page.removeFirst();
                next = element.sequence() + 1;
                return element;
            }
        };
    }

    /**
     * Returns the length of the queue.
     *
     * @return the number of unconsumed elements
     */
    public long size() {
        return thread.inspect(QueueCore::size);
    }

    /**
     * Returns the payload size of the queue.
     *
     * @return the total length of all unconsumed elements, in bytes
     */
    public long bytes() {
        return thread.inspect(QueueCore::bytes);
    }

    /** Makes all earlier changes durable, regardless of the configured durability. */
    public void sync() {
        thread.sync();
    }

    /**
     * Makes all changes durable and closes the queue. Calls in progress complete first; later calls throw
     * {@link IllegalStateException}.
     *
     * @throws StorageException if a write or fsync fails, or has failed earlier
     */
    @Override
    public void close() {
        thread.close();
    }
}
