package io.ngrid.runtime.worker;

import io.ngrid.api.Codec;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The thread of an {@link Agent}, which can call application code. An interrupt from {@link #abort} affects only the call it was aimed at. */
final class ConsumerThread extends Agent {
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

    private static final ThreadLocal<@Nullable ConsumerThread> CURRENT = new ThreadLocal<>();

    private final Thread thread;
    private final @Nullable ClassLoader loader;
    private final boolean isReceiver;

    /** A receive or the call of a listener. */
    private @Nullable Effect call;

    private Abort abort = Abort.NONE;
    private StackTraceElement[] abortedAt = {};
    private boolean timed;
    private long startNanos;

    /** Whether the worker receives during the call of its listener, which stays the current call. */
    private boolean receivesInListener;

    /** Only this thread uses it. */
    private @Nullable Runnable beforeCall;

    private volatile boolean retired;
    private volatile boolean decoding;
    private long decodedBytes;

    ConsumerThread(Role role, String name, @Nullable ClassLoader loader, Consumer<ConsumerThread> task) {
        super(role);
        this.isReceiver = role == Role.RECEIVER;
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

    boolean isReceiver() {
        return isReceiver;
    }

    /** Begins the call of an effect that runs application code, and clears any thread state that the previous one has left. */
    void enter(Effect effect, long nowNanos) {
        if (effect instanceof Effect.Handle || effect instanceof Effect.Receive) {
            begin(effect, nowNanos);
        }
    }

    private synchronized void begin(Effect effect, long nowNanos) {
        receivesInListener = call != null;
        if (!receivesInListener) {
            Thread.interrupted();
            thread.setContextClassLoader(loader);
            call = effect;
            timed = effect instanceof Effect.Handle; // it consists entirely of application code
            startNanos = nowNanos;
        }
    }

    /** When the current call began. */
    synchronized long startNanos() {
        return startNanos;
    }

    /** Whether this is the current thread, and its listener is being called with an element. */
    synchronized boolean isHandling(Element element) {
        return thread.equals(Thread.currentThread())
                && call instanceof Effect.Handle handle
                && handle.elements().contains(element);
    }

    /** Ends a receive, and returns whether it was interrupted. */
    synchronized boolean exitReceive() {
        Abort reason = receivesInListener ? abort : exit();
        receivesInListener = false;
        return reason != Abort.NONE;
    }

    /** Sets an action for the next call that the running listener makes to NGrid. */
    void runBeforeCall(Runnable action) {
        beforeCall = action;
    }

    /** Called by this thread. */
    void beforeCall() {
        Runnable action = beforeCall;
        if (action != null) {
            beforeCall = null;
            action.run();
        }
    }

    /** Called by this thread. Ends the call and returns the reason it was interrupted, if any. */
    synchronized Abort exit() {
        Abort reason = abort;
        abort = Abort.NONE;
        call = null;
        timed = false;
        receivesInListener = false;
        beforeCall = null;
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
        return call instanceof Effect.Handle && !receivesInListener;
    }

    /** Times a receive only while it is decoding, because it may also wait for an element or for the cluster. */
    synchronized void sampleDecoding(long nowNanos) {
        if (!(call instanceof Effect.Receive)) {
            return;
        }
        if (!timed) {
            startNanos = nowNanos;
        }
        timed = decoding;
    }

    /** Interrupts the current call if it has run longer than the limit for its kind; see {@link #abort}. */
    synchronized @Nullable Aborted abortIfOverdue(Duration listenerLimit, Duration codecLimit, long nowNanos) {
        Duration limit = call instanceof Effect.Receive ? codecLimit : listenerLimit;
        return timed && nowNanos - startNanos > limit.toNanos() ? abort(Abort.TIMEOUT) : null;
    }

    /** An interrupted call and its stack trace just before the interrupt. */
    record Aborted(Effect call, Throwable stack) {
        boolean isReceive() {
            return call instanceof Effect.Receive;
        }

        /** Identifies the call in the log. */
        String subject() {
            return call instanceof Effect.Handle handle ? describe(handle.elements()) : "call=receive";
        }
    }

    /** Identifies the call of a listener in the log. */
    static String describe(List<Element> elements) {
        return elements.getFirst() + (elements.size() == 1 ? "" : " batch_size=" + elements.size());
    }

    /** Interrupts the current call if it is a receive. */
    synchronized void abortReceive() {
        if (call instanceof Effect.Receive) {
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
