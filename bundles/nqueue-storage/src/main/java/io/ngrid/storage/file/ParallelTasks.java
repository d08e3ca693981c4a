package io.ngrid.storage.file;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one task for each of many queues. A small task mostly waits for its fsyncs, so small tasks run concurrently.
 * Large ones run one at a time, which bounds their buffers and the dirty data that delays the fsyncs of the log.
 */
public final class ParallelTasks<T> {
    /** Each thread holds up to four file descriptors. */
    public static final int MAX_THREADS = 32;

    /** A thread is not worth starting for fewer tasks. */
    static final int TASKS_PER_THREAD = 8;

    /** The number of tasks in a {@linkplain #rounds round}. */
    public static final int ROUND_TASKS = MAX_THREADS * TASKS_PER_THREAD;

    private static final long SMALL_BYTES = 1 << 20;

    /** Work on files that no other task uses. */
    public interface Task<T> {
        void run(T item) throws IOException;
    }

    private final List<T> items;
    private final Task<T> task;

    // Guarded by this.
    private int next;
    private @Nullable Throwable failure;

    private ParallelTasks(List<T> items, Task<T> task) {
        this.items = items;
        this.task = task;
    }

    /**
     * Like {@link #run(Disk, List, Task)}, for tasks of any size.
     *
     * @param bytes how much an item's task reads or writes
     */
    public static <T> void run(Disk disk, List<T> items, ToLongFunction<T> bytes, Task<T> task) throws IOException {
        List<T> large = items.stream()
                .filter(item -> bytes.applyAsLong(item) > SMALL_BYTES)
                .toList();
        List<T> small = items.stream()
                .filter(item -> bytes.applyAsLong(item) <= SMALL_BYTES)
                .toList();
        for (T item : large) {
            task.run(item);
        }
        run(disk, small, task);
    }

    /** Runs small tasks, and returns or throws once none is running. After a failure, no further task starts. */
    public static <T> void run(Disk disk, List<T> items, Task<T> task) throws IOException {
        ParallelTasks<T> tasks = new ParallelTasks<>(items, task);
        disk.runOnThreads(Math.clamp(items.size() / TASKS_PER_THREAD, 1, MAX_THREADS), tasks::work);
        tasks.rethrow();
    }

    /** Divides the items into rounds, largest first, so that the caller can attend to urgent work between them. */
    public static <T> List<List<T>> rounds(Collection<T> items, ToLongFunction<T> bytes) {
        List<T> sorted = items.stream()
                .sorted(Comparator.comparingLong(bytes).reversed())
                .toList();
        List<List<T>> rounds = new ArrayList<>();
        for (int from = 0; from < sorted.size(); from += ROUND_TASKS) {
            rounds.add(sorted.subList(from, Math.min(sorted.size(), from + ROUND_TASKS)));
        }
        return rounds;
    }

    private void work() {
        try {
            for (T item = take(); item != null; item = take()) {
                task.run(item);
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    private synchronized @Nullable T take() {
        return failure == null && next < items.size() ? items.get(next++) : null;
    }

    /** A failed fsync [D1] must not be hidden by another task's shortage, after which the caller would retry [D3]. */
    private synchronized void fail(Throwable e) {
        if (failure == null || severity(e) > severity(failure)) {
            failure = e;
        }
    }

    private static int severity(Throwable e) {
        if (e instanceof IOException) {
            return 0;
        }
        return e instanceof StorageException && !(e instanceof UnfinishedException) ? 2 : 1;
    }

    private synchronized void rethrow() throws IOException {
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
    }
}
