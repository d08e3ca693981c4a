package io.ngrid.spi.callback;

import io.ngrid.api.OverloadedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the futures of asynchronous calls, which runs application code. Thread-safe.
 *
 * <p>Tasks run one at a time, in order. A watchdog replaces the thread of a task that blocks. It also isolates the caller, which is the
 * thread that made the call: that caller's other tasks are likely to block too, so they move to a second queue, with separate threads and
 * limits, until all of them have returned.
 *
 * <p>A queue whose threads are all blocked refuses further calls, unless the node has blocked a caller meanwhile. That caller may hold the lock
 * that the tasks need, and would have released it earlier otherwise.
 *
 * <p>The watchdog counts samples instead of measuring time, so a pause of the whole JVM does not reorder tasks.
 */
public final class CallbackExecutor implements AutoCloseable {
    /** Maximum number of threads per queue. */
    public static final int MAX_THREADS = 32;

    static final int MAX_TASKS = 65_536;
    static final long MAX_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 4, 16 << 20, 64 << 20);

    /** Calls that were admitted earlier can add results beyond {@link #MAX_BYTES}. From this size on, they endanger the node. */
    static final long SHED_BYTES = Math.max(MAX_BYTES, Runtime.getRuntime().maxMemory() / 4);

    private static final Logger LOG = LoggerFactory.getLogger(CallbackExecutor.class);
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** A task counts as blocked after this number of samples in which its thread was waiting. */
    private static final int WAITING_SAMPLES = 10;

    /** The same if the previous task blocked too. */
    private static final int REPEATED_WAITING_SAMPLES = 2;

    /** The same for any thread state. Longer, because a thread that reads a socket looks like one that is short of CPU. */
    private static final int RUNNING_SAMPLES = 80;

    /** The queueing delay at which the caller of the running task is isolated, although no single task blocks. */
    private static final int DELAY_SAMPLES = 40;

    private static final int IDLE_SAMPLES = 40;

    private record Task(Runnable body, long caller, long bytes, long queuedAt) {}

    private final String name;
    private final long sampleNanos;
    private final @Nullable ClassLoader loader;
    private final @Nullable CallbackExecutor parent;
    private final Set<CallbackExecutor> children = ConcurrentHashMap.newKeySet();
    private final CallbackLog log = new CallbackLog();
    private final Thread watchdog;
    private final AtomicInteger blockedCallers = new AtomicInteger();

    // Guarded by this, including the fields of queues and runners.
    private final TaskQueue shared = new TaskQueue();
    private final TaskQueue isolated = new TaskQueue();
    private final List<TaskQueue> queues = List.of(shared, isolated);

    /** The number of unfinished tasks of each isolated caller. */
    private final Map<Long, Integer> isolatedCallers = new HashMap<>();

    private long sample;
    private long lastBusySample;
    private long lastIsolationSample;
    private boolean closed;

    /** Whether either queue refuses new calls. Lets the common case skip the lock. */
    private volatile boolean congested;

    /**
     * Starts an executor. Tasks run with the context class loader of the current thread.
     *
     * @param name the name of its threads
     */
    public CallbackExecutor(String name) {
        this(name, SAMPLE_NANOS);
    }

    CallbackExecutor(String name, long sampleNanos) {
        this(name, sampleNanos, null);
    }

    private CallbackExecutor(String name, long sampleNanos, @Nullable CallbackExecutor parent) {
        this.name = name;
        this.sampleNanos = sampleNanos;
        this.parent = parent;
        this.loader = parent == null ? Thread.currentThread().getContextClassLoader() : parent.loader;
        this.watchdog = Threads.repeating(name + "-watchdog", this::watch);
        watchdog.setContextClassLoader(loader);
        watchdog.start();
    }

    /**
     * Starts an executor with separate threads and limits, which ends with this one at the latest.
     *
     * @param owner is appended to the name of its threads
     * @return the new executor, or this one if it is closed
     */
    public synchronized CallbackExecutor child(String owner) {
        if (closed) {
            return this;
        }
        CallbackExecutor child = new CallbackExecutor(name + "-" + owner, sampleNanos, this);
        children.add(child);
        return child;
    }

    /** Lets the threads end after the remaining tasks, without waiting for them. The parent runs later tasks. */
    public void retire() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        threads().forEach(LockSupport::unpark);
    }

    /**
     * Whether the current thread completes calls, and therefore must not wait for capacity.
     *
     * @return true inside a task, and on a {@link LoopThread}
     */
    public static boolean isCallbackThread() {
        return Thread.currentThread() instanceof Runner || Thread.currentThread() instanceof LoopThread;
    }

    /**
     * Applies backpressure before the current thread makes a call, because {@link #execute} cannot reject its result.
     *
     * @param timeoutNanos how long to wait for room; callback threads do not wait
     * @throws OverloadedException if there is no room, or if all threads that could complete the call are blocked
     */
    public void admit(long timeoutNanos) {
        if (!congested) {
            return;
        }
        long caller = Thread.currentThread().threadId();
        long deadline = System.nanoTime() + (isCallbackThread() ? 0 : timeoutNanos);
        if (!Uninterruptibly.until(deadline, nanos -> awaitRoom(caller, nanos))) {
            throw overloaded();
        }
    }

    private synchronized boolean awaitRoom(long caller, long nanos) throws InterruptedException {
        long start = System.nanoTime();
        while (!hasRoom(caller)) {
            long left = nanos - (System.nanoTime() - start);
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Throws if waiting would be in vain. */
    private boolean hasRoom(long caller) {
        if ((closed && parent == null) || !queueOf(caller).refuses()) { // a retired child stays bounded
            return true;
        }
        if (queueOf(caller).isSuspended()) {
            throw overloaded();
        }
        return false;
    }

    /**
     * Reports that the node's flow control blocks the current thread, or has stopped doing so.
     *
     * @param blocked true before the wait, and false after it
     */
    public void onCallerBlocked(boolean blocked) {
        blockedCallers.addAndGet(blocked ? 1 : -1);
    }

    /**
     * Whether {@link #admit} may refuse a call.
     *
     * @return true if a queue is full, or its threads are blocked
     */
    public boolean isCongested() {
        return congested;
    }

    /**
     * Whether a result that is safe to drop should be replaced with {@link #overloaded}, to save memory.
     *
     * @param caller ID of the thread that made the call
     * @return true if the caller's queue is full and its threads are blocked, or if it holds a quarter of the heap
     */
    public boolean shouldShed(long caller) {
        if (!congested) {
            return false;
        }
        synchronized (this) {
            TaskQueue queue = queueOf(caller);
            return (queue.isFull() && queue.previousBlocked) || queue.bytes >= SHED_BYTES;
        }
    }

    /**
     * Creates the error for a refused call.
     *
     * @return the error
     */
    public OverloadedException overloaded() {
        return new OverloadedException("not executed: completions of earlier asynchronous calls are blocked or slow on "
                + name + "; the log has their stacks. Move blocking work to your own executor");
    }

    /**
     * Queues a task. Once the executor is closed and drained, its parent runs the task, or else the current thread.
     *
     * @param caller ID of the thread that made the call
     * @param bytes the memory that the task retains
     * @param body the task
     */
    public void execute(long caller, long bytes, Runnable body) {
        boolean terminated;
        Thread sleeping = null;
        synchronized (this) {
            terminated = isTerminated();
            if (!terminated) {
                sleeping = queueOf(caller).add(new Task(body, caller, bytes, sample));
                if (isIdle()) {
                    LockSupport.unpark(watchdog);
                }
                lastBusySample = sample;
            }
        }
        if (terminated && parent != null) {
            parent.execute(caller, bytes, body);
        } else if (terminated) {
            body.run();
        } else if (sleeping != null) {
            LockSupport.unpark(sleeping);
        }
    }

    /** Waits a second for the remaining tasks, interrupts those that still run, and waits another second. No task is dropped. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            retire();
        }
        children.forEach(CallbackExecutor::retire);
        Threads.join(threads());
        for (Thread thread : threads()) {
            if (thread instanceof Runner runner && runner.current != null && runner != Thread.currentThread()) {
                log.stack("callback_interrupted", runner, "a completion was still running at shutdown");
                runner.interrupt();
            }
        }
        Threads.join(threads());
    }

    private synchronized List<Thread> threads() {
        List<Thread> all = new ArrayList<>(shared.runners);
        all.addAll(isolated.runners);
        all.add(watchdog);
        children.forEach(child -> all.addAll(child.threads()));
        return all;
    }

    private TaskQueue queueOf(long caller) {
        return !isolatedCallers.isEmpty() && isolatedCallers.containsKey(caller) ? isolated : shared;
    }

    private boolean isIdle() {
        return sample - lastBusySample > IDLE_SAMPLES;
    }

    private boolean isTerminated() {
        return closed && !shared.isBusy() && !isolated.isBusy();
    }

    private void watch() {
        long due = System.nanoTime() + sampleNanos;
        while (true) {
            List<Runnable> reports = new ArrayList<>();
            boolean terminated;
            boolean idle;
            synchronized (this) {
                if (System.nanoTime() - due >= 0) {
                    due = System.nanoTime() + sampleNanos;
                    sample++;
                    queues.forEach(queue -> queue.inspect(reports));
                }
                queues.forEach(queue -> queue.ensureRunner(reports));
                terminated = isTerminated();
                idle = isIdle();
            }
            reports.forEach(Runnable::run); // outside the lock, which the event loop takes too
            if (terminated) {
                if (parent != null) {
                    parent.children.remove(this);
                }
                return;
            }
            LockSupport.parkNanos(this, idle ? Long.MAX_VALUE : due - System.nanoTime());
            Thread.interrupted();
        }
    }

    private void isolate(long caller) {
        lastIsolationSample = sample;
        for (Iterator<Task> tasks = shared.tasks.iterator(); tasks.hasNext(); ) {
            Task task = tasks.next();
            if (task.caller == caller) {
                LockSupport.unpark(isolated.add(task)); // first, because it can run out of memory
                tasks.remove();
                shared.bytes -= task.bytes;
            }
        }
        updateCongestion();
    }

    private void updateCongestion() {
        boolean now = shared.refuses() || isolated.refuses();
        if (congested || now) {
            congested = now;
            notifyAll();
        }
    }

    private final class TaskQueue {
        @SuppressWarnings("JdkObsolete") // an ArrayDeque loses its elements if it cannot grow [D5]
        final Queue<Task> tasks = new LinkedList<>();

        final List<Runner> runners = new ArrayList<>(MAX_THREADS + 1); // never grows after a start

        /** The only runner that takes tasks. The others were replaced and are still in their last task. */
        @Nullable
        Runner active;

        long bytes;
        boolean previousBlocked;
        boolean suspensionLogged;

        /** Whether the node has blocked a caller since the tasks began to block, and before they had taken all threads. */
        boolean callerWasBlocked;

        boolean isBusy() {
            return !tasks.isEmpty() || (active != null && active.current != null);
        }

        boolean isFull() {
            return tasks.size() >= MAX_TASKS || bytes >= MAX_BYTES;
        }

        boolean isSuspended() {
            return active == null && runners.size() >= MAX_THREADS;
        }

        boolean refuses() {
            return isFull() || (isSuspended() && !callerWasBlocked);
        }

        /** Returns the thread to unpark, if any. */
        @Nullable
        Thread add(Task task) {
            if (this == isolated) {
                isolatedCallers.merge(task.caller, 1, Integer::sum);
            }
            tasks.add(task); // the last allocation, so that a call that fails can be repeated [D5]
            bytes += task.bytes;
            updateCongestion();
            return tasks.size() > 1 ? null : active == null ? watchdog : active;
        }

        /** Watchdog only: a thread that an application thread creates would retain that application's class loader. */
        void ensureRunner(List<Runnable> reports) {
            if (active == null && !tasks.isEmpty() && !isSuspended()) {
                try {
                    Runner runner = new Runner(this);
                    runner.start();
                    runners.add(runner);
                    active = runner;
                } catch (OutOfMemoryError e) {
                    reports.add(() -> log.failure("callback_failed", e, "cannot start " + name + "; retrying"));
                }
            }
        }

        void inspect(List<Runnable> reports) {
            if (isBusy()) {
                lastBusySample = sample;
            }
            if (!isSuspended()) {
                boolean hasReplaced = runners.size() > (active == null ? 0 : 1);
                callerWasBlocked = blockedCallers.get() > 0 || (callerWasBlocked && hasReplaced);
            }
            Runner runner = active;
            Task task = runner == null ? null : runner.current;
            if (runner == null || task == null) {
                return;
            }
            runner.samples++;
            runner.waitingSamples += runner.getState() == Thread.State.RUNNABLE ? 0 : 1;
            if (runner.samples >= RUNNING_SAMPLES
                    || runner.waitingSamples >= (previousBlocked ? REPEATED_WAITING_SAMPLES : WAITING_SAMPLES)) {
                replace(runner, task, reports);
            } else if (this == shared && isDelayed()) {
                lastIsolationSample = sample;
                runner.slow = true;
                reports.add(() -> log.stack(
                        "callback_slow", runner, "slow completions delay others; move the work to your own executor"));
            }
        }

        private boolean isDelayed() {
            Task oldest = tasks.peek();
            return oldest != null && sample - Math.max(oldest.queuedAt, lastIsolationSample) >= DELAY_SAMPLES;
        }

        private void replace(Runner runner, Task task, List<Runnable> reports) {
            active = null;
            previousBlocked = true;
            if (this == shared) {
                isolatedCallers.merge(task.caller, 1, Integer::sum);
                isolate(task.caller);
            }
            updateCongestion();
            reports.add(
                    () -> log.stack(
                            "callback_blocked",
                            runner,
                            "a completion or codec blocks, and later completions overtake it; move the work to your own executor"));
            if (isSuspended() && !callerWasBlocked && !suspensionLogged) {
                suspensionLogged = true;
                reports.add(() -> LOG.error(
                        "event=callbacks_suspended {} threads {} are blocked; asynchronous calls of {} are refused until one returns",
                        MAX_THREADS,
                        name,
                        this == shared ? "all threads" : "the threads that caused this"));
            }
        }
    }

    private final class Runner extends Thread {
        private final TaskQueue queue;
        volatile @Nullable Task current;
        int samples;
        int waitingSamples;

        /** Isolates the caller when the current task returns. Doing so earlier would reorder that caller's tasks. */
        boolean slow;

        Runner(TaskQueue queue) {
            super(name);
            this.queue = queue;
            setDaemon(true);
        }

        @Override
        public void run() {
            while (true) {
                try {
                    runTasks();
                    return;
                } catch (Error e) {
                    OutOfMemory.backOff(e);
                }
            }
        }

        private void runTasks() {
            while (advance()) {
                Thread.interrupted();
                setContextClassLoader(loader);
                Task task = current;
                if (task == null) {
                    LockSupport.park(CallbackExecutor.this);
                    continue;
                }
                try {
                    task.body.run();
                } catch (Throwable e) {
                    log.failure("callback_failed", e, "a completion failed");
                }
            }
        }

        /** Finishes the current task and takes the next one, if any. Returns false if this thread must end. */
        private boolean advance() {
            synchronized (CallbackExecutor.this) {
                Task done = current;
                if (done != null) {
                    finish(done);
                }
                Task next = queue.active == this ? queue.tasks.poll() : null;
                current = next;
                boolean ends = next == null && (closed || queue.active != this);
                if (next != null) {
                    queue.bytes -= next.bytes;
                } else if (ends) {
                    retire();
                } else {
                    queue.suspensionLogged = false;
                }
                updateCongestion();
                return !ends;
            }
        }

        private void finish(Task done) {
            boolean replaced = queue.active != this;
            if (replaced || queue == isolated) {
                isolatedCallers.computeIfPresent(done.caller, (caller, count) -> count == 1 ? null : count - 1);
            } else if (slow) {
                isolate(done.caller);
            }
            if (!replaced) {
                queue.previousBlocked = false;
            }
            slow = false;
            samples = 0;
            waitingSamples = 0;
        }

        private void retire() {
            queue.runners.remove(this);
            if (queue.active == this) {
                queue.active = null;
            }
            LockSupport.unpark(watchdog);
        }
    }
}
