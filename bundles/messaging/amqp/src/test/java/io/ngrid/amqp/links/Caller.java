package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

/** A thread of an application that makes one call. */
public final class Caller {
    private final CompletableFuture<@Nullable Throwable> outcome = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean keptFlag;

    public Caller(ThrowingCallable call) {
        thread = new Thread(() -> {
            Throwable thrown = catchThrowable(call);
            keptFlag = Thread.interrupted();
            outcome.complete(thrown);
        });
        thread.start();
    }

    Caller awaitBlocked() {
        LinksFixture.await().until(this::isBlocked);
        return this;
    }

    public boolean isBlocked() {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    boolean isIn(String method) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    public boolean hasEnded() {
        return outcome.isDone();
    }

    /** Returns what the call has thrown, or null. */
    public @Nullable Throwable join() throws Exception {
        return outcome.get(LinksFixture.HANG, TimeUnit.MILLISECONDS);
    }

    /** Interrupts the blocked call, and asserts that its thread keeps the flag. */
    @Nullable
    Throwable interrupt() throws Exception {
        awaitBlocked();
        thread.interrupt();
        Throwable thrown = join();
        assertThat(keptFlag).as("the interrupt flag").isTrue();
        return thrown;
    }
}
