package io.ngrid.api.consumer;

import io.ngrid.api.DistributedQueue;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A thread that calls application code. An interrupt from {@link #abort} reaches only the call that it was meant for. */
final class ConsumerThread {
    /** Why a call was interrupted. */
    enum Abort {
        NONE,
        TIMEOUT,
        CLOSE
    }

    private final Thread thread;
    private final @Nullable ClassLoader loader;
    private @Nullable Object call;
    private Abort abort = Abort.NONE;
    private boolean timed;
    private long sinceNanos;
    private boolean busy;
    private volatile boolean retired;

    ConsumerThread(String name, @Nullable ClassLoader loader, Consumer<ConsumerThread> task) {
        this.loader = loader;
        this.thread = new Thread(() -> task.accept(this), name);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
    }

    Thread thread() {
        return thread;
    }

    /** A thread is busy from before a call until the elements of that call are settled or passed on. */
    synchronized void setBusy(boolean value) {
        busy = value;
        notifyAll();
    }

    /** Waits until the thread is not busy; does not wait for the current thread or for one that is known to hang. */
    synchronized void awaitIdle(long endNanos) throws InterruptedException {
        while (busy && !retired && thread != Thread.currentThread() && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
    }

    /** Begins a call, without any state that the previous one left on the thread; {@code subject} identifies it in the log. */
    synchronized void enter(Object subject) {
        Thread.interrupted();
        thread.setContextClassLoader(loader);
        call = subject;
    }

    /** Begins a call that is application code from its start. */
    synchronized void enter(Object subject, long nowNanos) {
        enter(subject);
        timed = true;
        sinceNanos = nowNanos;
    }

    /** Ends the call, and returns why it was interrupted. */
    synchronized Abort exit() {
        Abort reason = abort;
        abort = Abort.NONE;
        call = null;
        timed = false;
        Thread.interrupted();
        return reason;
    }

    /**
     * Times a receive only while it decodes. The codec runs inside {@link DistributedQueue#receive}, so only the stack distinguishes a
     * hung codec from an empty queue or an unavailable cluster.
     */
    synchronized void sampleDecoding(long nowNanos) {
        boolean decoding = call != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("decode"));
        if (decoding && !timed) {
            sinceNanos = nowNanos;
        }
        timed = decoding;
    }

    /** Interrupts the current call if it has exceeded a limit; see {@link #abort}. */
    synchronized @Nullable Aborted abortIfOverdue(Duration limit, long nowNanos) {
        return timed && nowNanos - sinceNanos > limit.toNanos() ? abort(Abort.TIMEOUT) : null;
    }

    /** An interrupted call, and where it was before the interrupt. */
    record Aborted(Object subject, Throwable stack) {}

    /** Interrupts the current call; null if there is none or it was interrupted before. */
    synchronized @Nullable Aborted abort(Abort reason) {
        if (call == null || abort != Abort.NONE) {
            return null;
        }
        abort = reason;
        Aborted aborted = new Aborted(call, stack());
        thread.interrupt();
        return aborted;
    }

    /** Retires the thread if its call has timed out and still runs; true if that happened now. */
    synchronized boolean retireIfHung() {
        boolean hung = !retired && abort == Abort.TIMEOUT;
        if (hung) {
            retired = true;
        }
        return hung;
    }

    /** Whether another thread takes its place, so that it must end after the current call. */
    boolean isRetired() {
        return retired;
    }

    /** Its current stack, for the log. */
    Throwable stack() {
        Throwable stack = new Throwable("stack of " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        return stack;
    }
}
