package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OwnedLoopTest {
    private static final long FOR_EVER = TimeUnit.HOURS.toNanos(1);
    private static final long MOMENT = TimeUnit.MILLISECONDS.toNanos(20);

    private final ManualLoop loop = new ManualLoop(Thread.currentThread());

    @AfterEach
    void end() {
        loop.shutdown();
        loop.wake(); // late, as other threads may be
    }

    /** A wake that races with the start of a wait may end two waits, so the tests exclude that case. */
    @Test
    void aWakeEndsOneWait() throws InterruptedException {
        Thread owner = Thread.currentThread();
        for (int i = 0; i < 10; i++) {
            Thread waker = new Thread(() -> {
                await().forever().pollInterval(1, TimeUnit.MILLISECONDS).until(() -> isSelecting(owner));
                loop.wake();
            });
            waker.start();
            loop.run(FOR_EVER);
            waker.join();
            assertThatTheNextWaitBlocks();
        }
    }

    @Test
    void aWakeBeforeAWaitEndsOnlyThatWait() throws InterruptedException {
        Thread waker = new Thread(loop::wake);
        waker.start();
        waker.join();
        loop.run(FOR_EVER);
        assertThatTheNextWaitBlocks();
    }

    /** An early return would cost the event loop an idle turn. A slow machine only makes the wait longer. */
    private void assertThatTheNextWaitBlocks() {
        long began = System.nanoTime();
        loop.run(MOMENT);
        assertThat(System.nanoTime() - began).isGreaterThan(MOMENT / 2);
    }

    private static boolean isSelecting(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("sun.nio.ch.SelectorImpl")
                        && frame.getMethodName().equals("select"));
    }

    @Test
    void whatItsOwnThreadWantsKeepsItFromWaiting() {
        loop.netty().execute(loop::wake);
        loop.run(FOR_EVER);
    }
}
