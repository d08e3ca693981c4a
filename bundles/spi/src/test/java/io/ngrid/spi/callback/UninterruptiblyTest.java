package io.ngrid.spi.callback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UninterruptiblyTest {
    private final CountDownLatch open = new CountDownLatch(0);

    @BeforeEach
    void interrupt() {
        Thread.currentThread().interrupt();
    }

    @AfterEach
    void theInterruptFlagIsRestored() {
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anInterruptedWaitIsRepeatedEvenAfterItsDeadline() {
        long remaining = Uninterruptibly.until(System.nanoTime() - 1, nanos -> {
            open.await();
            return nanos;
        });
        assertThat(remaining).isZero();
    }

    @Test
    void theFailureOfAWaitReachesTheCaller() {
        assertThatThrownBy(() -> Uninterruptibly.until(System.nanoTime(), nanos -> {
                    open.await();
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");
    }

    @Test
    void aJoinOutlastsAnInterrupt() {
        Thread caller = Thread.currentThread();
        Thread thread = new Thread(() -> {
            while (caller.isInterrupted()) { // the join clears the flag while it waits
                Thread.onSpinWait();
            }
        });
        thread.start();
        Uninterruptibly.join(thread);
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void aJoinReportsItsTimeout() {
        assertThat(Uninterruptibly.join(Thread.currentThread(), 1, TimeUnit.NANOSECONDS))
                .isFalse();
    }
}
