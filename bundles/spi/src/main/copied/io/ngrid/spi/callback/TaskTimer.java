package io.ngrid.spi.callback;

import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs delayed and periodic tasks on one thread, which exists only while there is work. No failure ends the thread or a
 * periodic task, and a task that runs out of memory is repeated [D5]. Thread-safe.
 *
 * <p>The JDK's scheduled executor allocates in order to wait. Its thread therefore ends when the heap is exhausted, and
 * the remaining tasks do not run until another one is submitted.
 */
public final class TaskTimer implements AutoCloseable {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

    private final String name;
    private final CallbackLog log = new CallbackLog();

    // Guarded by this, including the fields of the tasks.
    private final TreeSet<Task> tasks = new TreeSet<>();
    private @Nullable Thread thread;
    private long lastId;
    private boolean closed;

    /** A scheduled task. */
    public final class Task implements Comparable<Task> {
        private final Runnable body;
        private final long periodNanos;
        private final long id = ++lastId;
        private long dueNanos;
        private boolean cancelled;

        private Task(Runnable body, long periodNanos) {
            this.body = body;
            this.periodNanos = periodNanos;
        }

        /** Prevents further runs. Does not interrupt a run, and allocates nothing. */
        public void cancel() {
            synchronized (TaskTimer.this) {
                cancelled = true;
                tasks.remove(this);
            }
        }

        @Override
        public int compareTo(Task other) {
            int order = Long.signum(dueNanos - other.dueNanos);
            return order != 0 ? order : Long.compare(id, other.id);
        }
    }

    /**
     * Creates a timer.
     *
     * @param name the name of its thread
     */
    public TaskTimer(String name) {
        this.name = name;
    }

    /**
     * Runs a task once, unless the timer is closed. If this method throws, the task does not run.
     *
     * @param delayNanos the delay; tasks without one run in submission order
     * @param body must be safe to repeat after an {@link OutOfMemoryError}
     * @return the task
     */
    public synchronized Task schedule(long delayNanos, Runnable body) {
        return add(new Task(body, 0), delayNanos);
    }

    /**
     * Runs a task now and then periodically, until the timer is closed.
     *
     * @param periodNanos the positive time between two runs
     * @param body the task
     */
    public synchronized void repeat(long periodNanos, Runnable body) {
        add(new Task(body, periodNanos), 0);
    }

    private synchronized Task add(Task task, long delayNanos) {
        if (closed || task.cancelled) {
            return task;
        }
        if (thread == null) {
            Thread created = Threads.daemon(name, this::run);
            created.setContextClassLoader(TaskTimer.class.getClassLoader()); // not that of an application
            created.start();
            thread = created;
        }
        task.dueNanos = System.nanoTime() + Math.clamp(delayNanos, 0, MAX_DELAY_NANOS);
        tasks.add(task);
        if (tasks.first() == task) {
            notifyAll();
        }
        return task;
    }

    private void run() {
        Task task = null;
        long repeatNanos = 0;
        while (true) {
            try {
                if (task != null && repeatNanos > 0) {
                    add(task, repeatNanos);
                }
                task = null;
                task = awaitDue();
                if (task == null) {
                    return;
                }
                repeatNanos = run(task);
            } catch (InterruptedException e) {
                // only closing ends the thread
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** Returns the delay of the next run, or 0 if there is none. */
    private long run(Task task) {
        try {
            task.body.run();
        } catch (Throwable e) {
            if (OutOfMemory.caused(e)) {
                return Math.max(task.periodNanos, OutOfMemory.PAUSE_NANOS);
            }
            report(e);
        }
        return task.periodNanos;
    }

    private void report(Throwable failure) {
        try {
            log.failure("task_failed", failure, "thread=" + name + ": a task failed; the timer continues");
        } catch (Error e) {
            OutOfMemory.backOff(e);
        }
    }

    /** Returns null if the thread must end. */
    private synchronized @Nullable Task awaitDue() throws InterruptedException {
        long idleEnd = System.nanoTime() + IDLE_NANOS;
        while (!closed) {
            Task first = tasks.isEmpty() ? null : tasks.first();
            long nanos = (first == null ? idleEnd : first.dueNanos) - System.nanoTime();
            if (nanos > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, nanos);
            } else if (first != null) {
                tasks.remove(first);
                return first;
            } else {
                thread = null;
                break;
            }
        }
        return null;
    }

    /**
     * Whether the timer is closed.
     *
     * @return true if it discards new tasks
     */
    public synchronized boolean isClosed() {
        return closed;
    }

    /**
     * The number of tasks that wait.
     *
     * @return the number, including periodic tasks
     */
    public synchronized int size() {
        return tasks.size();
    }

    /** Discards all tasks, and lets the thread end after the one that runs. */
    public synchronized void shutdown() {
        closed = true;
        tasks.clear();
        notifyAll();
    }

    /** Discards all tasks, interrupts the one that runs, and waits up to a second for it. */
    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            shutdown();
            running = thread;
        }
        if (running != null && running != Thread.currentThread()) {
            running.interrupt();
            Threads.join(List.of(running));
        }
    }
}
