package io.ngrid.runtime.worker;

import io.ngrid.api.Codec;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A thread that calls application code. An interrupt from {@link #abort} affects only the call it was aimed at. */
final class ConsumerThread {
    /** Why a call was interrupted. */
    enum Abort {
        NONE,
        TIMEOUT,
        CLOSE;

        /** The error of the call's span. */
        @Nullable
        String errorCode() {
            return switch (this) {
                case NONE -> null;
                case TIMEOUT -> "timeout";
                case CLOSE -> "closed";
            };
        }
    }

    private static final Object RECEIVE = "call=receive";
    private static final ThreadLocal<@Nullable ConsumerThread> CURRENT = new ThreadLocal<>();

    private final Thread thread;
    private final @Nullable ClassLoader loader;
    private @Nullable Object call;
    private Abort abort = Abort.NONE;
    private StackTraceElement[] abortedAt = {};
    private boolean timed;
    private long startNanos;
    private boolean busy;

    /** Whether the worker receives during the call of its listener, which stays the current call. */
    private boolean receivesInListener;

    private volatile @Nullable EarlyReceive<?> early;

    private volatile boolean retired;
    private volatile boolean decoding;
    private long decodedBytes;

    ConsumerThread(String name, @Nullable ClassLoader loader, Consumer<ConsumerThread> task) {
        this.loader = loader;
        this.thread = new Thread(
                () -> {
                    CURRENT.set(this);
                    task.accept(this);
                },
                name);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
    }

    /** Returns null on any other kind of thread. */
    static @Nullable ConsumerThread current() {
        return CURRENT.get();
    }

    Thread thread() {
        return thread;
    }

    /** A thread is busy from just before a call until the elements of that call are settled or buffered. */
    synchronized void setBusy(boolean value) {
        busy = value;
        notifyAll();
    }

    /** Waits until the thread is idle. Returns immediately for the current thread and for a thread known to be hung. */
    synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
        while (busy && !retired && thread != Thread.currentThread() && deadlineNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
    }

    /**
     * Begins a call and clears any thread state left by the previous one. {@code subject} identifies the call in the
     * log.
     */
    private void enter(Object subject) {
        Thread.interrupted();
        thread.setContextClassLoader(loader);
        call = subject;
    }

    synchronized void enterReceive() {
        receivesInListener = call != null;
        if (!receivesInListener) {
            enter(RECEIVE);
        }
    }

    /** Ends a receive, and returns whether it was interrupted. */
    synchronized boolean exitReceive() {
        Abort reason = receivesInListener ? abort : exit();
        receivesInListener = false;
        return reason != Abort.NONE;
    }

    void setEarlyReceive(EarlyReceive<?> value) {
        early = value;
    }

    /** Null unless this is a worker thread. */
    @Nullable
    EarlyReceive<?> earlyReceive() {
        return early;
    }

    /** Begins a call that is timed from the start, because it consists entirely of application code. */
    synchronized void enter(Object subject, long nowNanos) {
        enter(subject);
        timed = true;
        startNanos = nowNanos;
    }

    /** Ends the call and returns the reason it was interrupted, if any. */
    synchronized Abort exit() {
        Abort reason = abort;
        abort = Abort.NONE;
        call = null;
        timed = false;
        Thread.interrupted();
        return reason;
    }

    /** Called by this thread. A codec may read from another queue, so calls can be nested. */
    <E> E decode(Codec<E> codec, byte[] bytes) {
        boolean nested = decoding;
        decoding = true;
        decodedBytes += bytes.length;
        try {
            return codec.decode(bytes);
        } finally {
            decoding = nested;
        }
    }

    /** Called by this thread. Returns the total size of the elements that it has decoded. */
    long decodedBytes() {
        return decodedBytes;
    }

    /** Whether a listener or a codec is running. Otherwise the thread can only be idle or waiting for the cluster. */
    synchronized boolean isInApplicationCode() {
        return decoding || isInListener();
    }

    synchronized boolean isInListener() {
        return call != null && !RECEIVE.equals(call) && !receivesInListener;
    }

    /** Times a receive only while it is decoding, because it may also wait for an element or for the cluster. */
    synchronized void sampleDecoding(long nowNanos) {
        if (!RECEIVE.equals(call)) {
            return;
        }
        if (!timed) {
            startNanos = nowNanos;
        }
        timed = decoding;
    }

    /** Interrupts the current call if it has run longer than the limit for its kind; see {@link #abort}. */
    synchronized @Nullable Aborted abortIfOverdue(Duration listenerLimit, Duration codecLimit, long nowNanos) {
        Duration limit = RECEIVE.equals(call) ? codecLimit : listenerLimit;
        return timed && nowNanos - startNanos > limit.toNanos() ? abort(Abort.TIMEOUT) : null;
    }

    /** An interrupted call and its stack trace just before the interrupt. */
    record Aborted(Object subject, Throwable stack) {
        boolean isReceive() {
            return RECEIVE.equals(subject);
        }
    }

    /** Interrupts the current call if it is a receive. */
    synchronized void abortReceive() {
        if (RECEIVE.equals(call)) {
            abort(Abort.CLOSE);
        }
    }

    /** Interrupts the current call. Returns null if there is none or it has already been interrupted. */
    synchronized @Nullable Aborted abort(Abort reason) {
        if (call == null || abort != Abort.NONE) {
            return null;
        }
        abort = reason;
        Aborted aborted = new Aborted(call, stack());
        // The frames of a thread refer to their classes, and this thread outlives an upgrade of the node.
        abortedAt = Stream.of(aborted.stack().getStackTrace())
                .map(frame -> new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber()))
                .toArray(StackTraceElement[]::new);
        thread.interrupt();
        return aborted;
    }

    /** Where the thread was when a call was last interrupted. */
    synchronized StackTraceElement[] abortedAt() {
        return abortedAt;
    }

    /** Retires the thread if its call has timed out and is still running. Returns true if this call retired it. */
    synchronized boolean retireIfHung() {
        boolean hung = !retired && abort == Abort.TIMEOUT;
        if (hung) {
            retired = true;
        }
        return hung;
    }

    /** Whether the thread has been replaced and must exit after its current call. */
    boolean isRetired() {
        return retired;
    }

    /** Captures the current stack trace for logging. */
    Throwable stack() {
        Throwable stack = new Throwable("stack of " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        return stack;
    }
}
