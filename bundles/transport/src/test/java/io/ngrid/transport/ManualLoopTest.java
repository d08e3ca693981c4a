package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManualLoopTest {
    private static final long FOREVER = TimeUnit.HOURS.toNanos(1);
    private static final long SHORT_WAIT = TimeUnit.MILLISECONDS.toNanos(20);

    private final ManualLoop loop = new ManualLoop(Thread.currentThread());

    @AfterEach
    void shutDown() {
        loop.shutdown();
        loop.wake(); // other threads may wake it after shutdown
    }

    /** A wake that races with the start of a wait may end two waits, so the tests exclude that case. */
    @Test
    void wakeEndsOneWait() throws InterruptedException {
        Thread owner = Thread.currentThread();
        for (int i = 0; i < 10; i++) {
            Thread waker = new Thread(() -> {
                await().forever().pollInterval(1, TimeUnit.MILLISECONDS).until(() -> isSelecting(owner));
                loop.wake();
            });
            waker.start();
            loop.run(FOREVER);
            waker.join();
            assertThatTheNextWaitBlocks();
        }
    }

    @Test
    void earlyWakeEndsOnlyNextWait() throws InterruptedException {
        Thread waker = new Thread(loop::wake);
        waker.start();
        waker.join();
        loop.run(FOREVER);
        assertThatTheNextWaitBlocks();
    }

    /** An early return would cost the event loop an idle iteration. A slow machine only makes the wait longer. */
    private void assertThatTheNextWaitBlocks() {
        long start = System.nanoTime();
        loop.run(SHORT_WAIT);
        assertThat(System.nanoTime() - start).isGreaterThan(SHORT_WAIT / 2);
    }

    private static boolean isSelecting(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("sun.nio.ch.SelectorImpl")
                        && frame.getMethodName().equals("select"));
    }

    @Test
    void wakeFromOwnerThreadPreventsBlocking() {
        loop.netty().execute(loop::wake);
        loop.run(FOREVER);
    }
}
