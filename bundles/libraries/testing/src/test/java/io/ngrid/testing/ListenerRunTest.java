package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.QueueListener;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.held.HeldEntries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class ListenerRunTest {
    private static final String TIMED_OUT = "still has work";

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final QueueListener<String> failing = order -> {
        seen.add(order);
        throw new IOException("no carrier");
    };

    private TestNode grid;
    private DistributedQueue<String> queue;

    @BeforeEach
    void open(TestNode node) {
        grid = node;
        queue = grid.queue("orders", Codecs.string());
        queue.add("a");
    }

    @Test
    void failsTwentyTimesOverAnHourAndBecomesADeadLetter() {
        assertThat(grid.runUntilEmpty(queue, failing)).isBetween(Duration.ofMinutes(46), Duration.ofMinutes(71));
        assertThat(seen).hasSize(20);
        assertThat(queue.deadLetters(0, 10)).singleElement().satisfies(letter -> {
            assertThat(letter.attempts()).isEqualTo(20);
            assertThat(letter.reason()).contains("no carrier");
        });
    }

    @Test
    void namesTheCauseIfNothingDecodes() {
        DistributedQueue<String> broken = withUndecodableElements();
        assertThatThrownBy(() -> grid.runUntilEmpty(broken, seen::add))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("its codec cannot decode");
    }

    @Test
    void skipsUndecodableElementsIfAnotherDecodes() {
        DistributedQueue<String> broken = withUndecodableElements();
        broken.add("good");
        grid.runUntilEmpty(broken, seen::add);
        assertThat(seen).containsExactly("good");
        assertThat(broken.deadLetters(0, 100)).hasSize(30);
    }

    private DistributedQueue<String> withUndecodableElements() {
        DistributedQueue<String> broken = grid.queue("broken", new Codec<String>() {
            @Override
            public String name() {
                return "strict";
            }

            @Override
            public byte[] encode(String value) {
                return Codecs.string().encode(value);
            }

            @Override
            public String decode(byte[] bytes) {
                String value = Codecs.string().decode(bytes);
                if (value.equals("bad")) {
                    throw new IllegalArgumentException("unknown format");
                }
                return value;
            }
        });
        broken.addAll(Collections.nCopies(30, "bad"));
        return broken;
    }

    @Test
    void retryWaitsForTheClock() {
        grid.runUntilIdle(queue, failing);
        grid.runUntilIdle(queue, failing);
        assertThat(seen).hasSize(1);
        grid.advance(Duration.ofSeconds(2));
        grid.runUntilIdle(queue, failing);
        assertThat(seen).hasSize(2);
    }

    @Test
    void includesWhatAHandlerOffersAfterItsAcknowledgement() {
        DeliveryListener<String> chain = delivery -> {
            delivery.ack();
            seen.add(delivery.element());
            if (seen.size() < 300) {
                var _ = queue.offerAsync("next");
            }
        };
        grid.runUntilIdle(queue, ConsumerSettings.DEFAULT.withConcurrency(4).withAutoPrefetch(), chain);
        assertThat(seen).hasSize(300);
    }

    @Test
    void deliveryOfTheTestDoesNotPreventIdleness() throws InterruptedException {
        assertThat(queue.receive(Duration.ZERO, Duration.ofMinutes(1))).isPresent();
        queue.add("b");
        grid.runUntilIdle(queue, seen::add);
        assertThat(seen).containsExactly("b");
        assertThat(grid.runUntilEmpty(queue, seen::add)).hasMinutes(1);
        assertThat(seen).containsExactly("b", "a");
    }

    @Test
    void listenerCanOutlastItsLease() {
        DeliveryListener<String> frozen = delivery -> {
            if (delivery.attempt() == 1) {
                grid.advance(Duration.ofMinutes(1));
            }
            seen.add(delivery.attempt() + " " + delivery.isHeld());
        };
        grid.runUntilIdle(queue, frozen);
        assertThat(seen).containsExactly("1 false", "2 true");
    }

    @Test
    void assertionInTheListenerFailsTheTest() {
        AssertionError error = new AssertionError("wrong order");
        assertThatThrownBy(() -> grid.runUntilEmpty(queue, order -> {
                    throw error;
                }))
                .isSameAs(error);
    }

    @Test
    void listenerCannotRestart() {
        assertThatThrownBy(() -> grid.runUntilIdle(queue, order -> grid.restart()))
                .hasMessageContaining("cannot call restart");
    }

    @Test
    void endlessRedeliveryFails() {
        DeliveryListener<String> releasing = delivery -> {
            seen.add(delivery.element());
            delivery.release();
        };
        assertThatThrownBy(() -> grid.runUntilIdle(queue, releasing)).hasMessageContaining("1000 times");
        assertThat(seen).hasSize(ListenerRun.MAX_DELIVERIES);
    }

    @Test
    void endlessWorkTimesOut() {
        grid.setRunTimeout(Duration.ofMillis(100));
        assertThatThrownBy(() -> grid.runUntilIdle(queue, queue::add)).hasMessageContainingAll(TIMED_OUT, "100 ms");
    }

    @Test
    void interruptShowsWhereTheListenerHangs() {
        Thread test = Thread.currentThread();
        Throwable thrown = catchThrowable(() -> grid.runUntilIdle(queue, order -> {
            test.interrupt();
            new CountDownLatch(1).await();
        }));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(thrown).hasMessageContaining("interrupted").hasStackTraceContaining("the listener is running on");
    }

    @Test
    void pausedQueueIsIdleButNotEmpty() {
        queue.admin().pause();
        grid.runUntilIdle(queue, seen::add);
        assertThatThrownBy(() -> grid.runUntilEmpty(queue, seen::add)).hasMessageContaining("paused");
        assertThat(seen).isEmpty();
    }

    @Test
    void rejectsTheQueueOfAnotherNode() {
        try (TestNode other = TestNode.start()) {
            assertThatThrownBy(() -> other.runUntilIdle(queue, seen::add)).hasMessageContaining("another test node");
        }
    }

    @Test
    void wrappedAssertionFailsTheTest() {
        AssertionError error = new AssertionError("wrong order");
        assertThatThrownBy(() -> grid.runUntilEmpty(
                        queue, order -> CompletableFuture.failedFuture(error).join()))
                .isSameAs(error);
    }

    @Test
    void suppressedAssertionFailsTheTest() {
        AssertionError error = new AssertionError("wrong order");
        assertThatThrownBy(() -> grid.runUntilIdle(queue, order -> {
                    IOException failure = new IOException("no carrier");
                    failure.addSuppressed(error);
                    throw new IllegalStateException(failure);
                }))
                .isSameAs(error);
    }

    @Test
    void assertionTakesPrecedenceOverAFailureOfTheRun() {
        AssertionError error = new AssertionError("wrong order");
        assertThatThrownBy(() -> grid.runUntilIdle(queue, order -> {
                    grid.node().deleteQueue("orders", true);
                    throw error;
                }))
                .isSameAs(error);
    }

    @Test
    void runEndsWithItsNode() {
        assertThatThrownBy(() -> grid.runUntilIdle(queue, order -> grid.close()))
                .isInstanceOf(NodeClosedException.class);
    }

    /** A run reads the state between its checks, while a handler may stop the node. */
    @Test
    void stateOfAStoppedNodeIsReportedAsClosed() {
        NGridConfig config = NGridConfig.builder()
                .nodeId("test")
                .dataDirectory(Path.of("memory"))
                .build();
        CallbackExecutor callbacks = new CallbackExecutor("callback");
        HeldEntries held = new HeldEntries("held", () -> null, () -> 0, callbacks);
        Incarnation stopped = new Incarnation(config, new HeapDisk(), new ManualTime(), held);
        stopped.node().close();
        held.close();
        callbacks.close();

        assertThatThrownBy(stopped::state).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void periodicElementFailsAtTheLimitOfTime() {
        grid.advance(Duration.ofDays(36_000));
        assertThatThrownBy(() -> grid.runUntilEmpty(queue, order -> queue.offerDelayed(order, Duration.ofDays(200))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("queue orders", "100 years", "runUntilIdle");
    }

    @Test
    void timeoutEndsALongAdvance() throws InterruptedException {
        Duration year = Duration.ofDays(365);
        Instant due = grid.clock().instant().plus(year);
        queue.clear();
        queue.offerDelayed("a", year);
        grid.setRunTimeout(Duration.ofMillis(200));
        try (HeldLock lock = grid.node().lock("job").acquire()) {
            assertThatThrownBy(() -> grid.runUntilEmpty(queue, seen::add)).hasMessageContaining(TIMED_OUT);
            assertThat(lock.isHeld()).isTrue();
        }
        assertThat(grid.clock().instant()).isBefore(due);
    }
}
