package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

/** A thread of an application that makes one call. */
final class Caller {
    private final CompletableFuture<@Nullable Throwable> outcome = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean keptFlag;

    Caller(ThrowingCallable call) {
        thread = new Thread(() -> {
            Throwable thrown = catchThrowable(call);
            keptFlag = Thread.interrupted();
            outcome.complete(thrown);
        });
        thread.start();
    }

    Caller awaitBlocked() {
        LinksFixture.await()
                .until(() ->
                        thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING);
        return this;
    }

    /** Returns what the call has thrown, or null. */
    @Nullable
    Throwable join() throws Exception {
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
