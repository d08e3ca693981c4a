package io.ngrid.node.loop.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NodeId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadLanesTest {
    @Test
    void stopRunsAllAcceptedTasks() throws InterruptedException {
        Lane lane = new ThreadLanes(new NodeId("node-1")).start("lane", now -> Long.MAX_VALUE, e -> {});
        CountDownLatch begin = new CountDownLatch(1);
        AtomicInteger done = new AtomicInteger();
        int accepted = 0;
        lane.execute(() -> {
            try {
                begin.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        for (int i = 0; i < 10_000; i++) {
            accepted += lane.execute(done::incrementAndGet) ? 1 : 0;
        }
        Thread stopper = new Thread(lane::stop);
        stopper.start();
        await().until(() -> !lane.execute(() -> {}));
        begin.countDown();
        stopper.join();
        assertThat(done).hasValue(accepted);
    }

    /** Two lanes that only wake each other would deadlock if either missed a signal. */
    @Test
    void neverMissesSignalWhileAboutToPark() throws InterruptedException {
        Lane[] lanes = new Lane[2];
        for (int i = 0; i < 2; i++) {
            lanes[i] = new ThreadLanes(new NodeId("node-1")).start("lane-" + i, now -> Long.MAX_VALUE, e -> {});
        }
        CountDownLatch turns = new CountDownLatch(100_000);
        lanes[0].execute(() -> pingPong(lanes, 1, turns));
        assertThat(turns.await(2, TimeUnit.MINUTES)).as("%s are left", turns).isTrue();
        lanes[0].stop();
        lanes[1].stop();
    }

    private static void pingPong(Lane[] lanes, int next, CountDownLatch turns) {
        turns.countDown();
        if (turns.getCount() > 0) {
            lanes[next].execute(() -> pingPong(lanes, 1 - next, turns));
        }
    }

    /** The original failure may be a failed fsync, which must not be taken for a lack of memory [D1], [D5]. */
    @Test
    void H20_repeatsHandlerThatRunsOutOfMemoryBeforeAnyOtherTask() throws InterruptedException {
        List<String> events = new CopyOnWriteArrayList<>();
        Lane lane = new ThreadLanes(new NodeId("node-1")).start("lane", now -> Long.MAX_VALUE, e -> {
            events.add(e.getMessage());
            if (events.size() < 3) {
                throw new OutOfMemoryError("heap");
            }
        });
        CountDownLatch ran = new CountDownLatch(1);
        lane.execute(() -> {
            throw new IllegalStateException("original");
        });
        lane.execute(() -> {
            events.add("next task");
            ran.countDown();
        });
        assertThat(ran.await(2, TimeUnit.MINUTES)).isTrue();
        lane.stop();
        assertThat(events).containsExactly("original", "original", "original", "heap", "next task");
    }
}
