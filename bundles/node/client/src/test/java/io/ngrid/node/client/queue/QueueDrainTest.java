package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DrainException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every element that drainTo removes ends up in the collection, back in the cluster, or in the exception. A drain that feeds back into
 * the queue terminates.
 */
class QueueDrainTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @AfterEach
    void close() {
        grid.close();
    }

    @Test
    void leavesElementsInQueueWhenTargetIsFull() {
        queue.addAll(List.of("1", "2", "3", "4", "5", "6"));
        BlockingQueue<String> batch = new ArrayBlockingQueue<>(2);
        assertThatThrownBy(() -> queue.drainTo(batch))
                .isInstanceOfSatisfying(
                        DrainException.class, e -> assertThat(e.elements()).isEmpty())
                .hasMessageContaining("stay in queue q");
        assertThat(batch).containsExactly("1", "2");
        assertThat(queue).containsExactly("3", "4", "5", "6");
        batch.clear();
        assertThat(queue.drainTo(batch, 2)).isEqualTo(2);
        assertThat(batch).containsExactly("3", "4");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, QueueDrain.BATCH + 100})
    void takesElementsThatWaitForTheirOrderingKey(int count) {
        List<String> offered =
                IntStream.range(0, count).mapToObj(String::valueOf).toList();
        for (int i = 0; i < count; i++) {
            queue.offer(offered.get(i), OfferOptions.NONE.withOrderingKey("key-" + i % (count / 3)));
        }
        queue.offerDelayed("delayed", Duration.ofHours(1));
        List<String> drained = new ArrayList<>();
        assertThat(queue.drainTo(drained)).isEqualTo(count);
        assertThat(drained).isEqualTo(offered);
    }

    @Test
    void reportsItsProgressIfALaterPollIsNotExecuted() {
        List<String> moved = new ArrayList<>();
        NoQuorumException outage = new NoQuorumException("not executed");
        QueueDrain.Source<String> source = max -> {
            if (!moved.isEmpty()) {
                throw outage;
            }
            return new QueueDrain.Taken<>(List.of("1"), null, PolledBatch.EMPTY);
        };
        QueueDrain<String> drain = new QueueDrain<>("q", source, new QueueDrain.BatchSize(), moved);

        assertThatThrownBy(() -> drain.run(9))
                .isInstanceOf(DrainException.class)
                .hasMessageStartingWith("1 elements were moved")
                .hasCause(outage);
        assertThatThrownBy(() -> drain.run(9)).as("this run has moved nothing").isSameAs(outage);
    }

    /** Accepts every element except "no", and first runs a task for that one. */
    private static List<String> rejecting(Runnable beforeRejection) {
        return new ArrayList<>() {
            @Override
            public boolean add(String element) {
                if (element.equals("no")) {
                    beforeRejection.run();
                    throw new ClassCastException("invalid element");
                }
                return super.add(element);
            }
        };
    }

    private void fillForOnePoll(String... elements) {
        queue.add("shows the handle that its elements are small");
        assertThat(queue.drainTo(new ArrayList<>())).isOne();
        queue.addAll(List.of(elements));
    }

    private DrainException failedDrain(Collection<String> target) {
        return catchThrowableOfType(DrainException.class, () -> queue.drainTo(target));
    }

    @Test
    void theRestReturnsToItsPlaceIfTheTargetThrows() {
        fillForOnePoll("1", "2", "no", "4");
        List<String> target = rejecting(() -> queue.addAll(List.of("5", "6")));

        DrainException failure = failedDrain(target);

        assertThat(failure).hasCauseInstanceOf(ClassCastException.class).hasMessageContaining("stay in the queue");
        assertThat(failure.elements()).isEmpty();
        assertThat(target).containsExactly("1", "2");
        assertThat(queue.pollBatch(9)).containsExactly("no", "4", "5", "6");
    }

    /** Other JVM languages do not declare checked exceptions. */
    @Test
    void theRestReturnsAfterACheckedException() {
        fillForOnePoll("1", "no", "3");

        DrainException failure =
                failedDrain(rejecting(() -> QueueDrainTest.<RuntimeException>throwUndeclared(new IOException())));

        assertThat(failure).hasCauseInstanceOf(IOException.class);
        assertThat(queue.pollBatch(9)).containsExactly("no", "3");
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    @Test
    void theRestReturnsAfterALeaderChange() {
        fillForOnePoll("1", "no", "3");

        DrainException failure = failedDrain(rejecting(() -> {
            grid.loseLeader();
            grid.restoreLeader();
        }));

        assertThat(failure.elements()).isEmpty();
        assertThat(queue).containsExactly("no", "3");
    }

    @Test
    void theRestReturnsFromAnotherDistributedQueueThatRefusesIt() {
        List<String> offered =
                IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();
        queue.addAll(offered);
        ClusterQueue<String> target = new ClusterQueue<>(
                QueueSettings.of("target", "string").with(DeliverySettings.UNSET.withCapacityBytes(5_000L)),
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);

        assertThat(failedDrain(target).elements()).isEmpty();

        assertThat(Stream.concat(target.stream(), queue.stream())).isEqualTo(offered);
    }

    /** The node cannot keep the result of the poll without stopping its other writes. */
    @Test
    void theRestBecomesDeadLettersIfTheTargetOutlastsTheWindowOfWrites() {
        fillForOnePoll("1", "no", "3");
        ClusterQueue<String> other = grid.queue("other");

        DrainException failure = failedDrain(
                rejecting(() -> IntStream.range(0, Request.MAX_WRITES_IN_FLIGHT).forEach(i -> other.add("x"))));

        assertThat(failure).hasMessageContaining("dead letters");
        assertThat(failure.elements()).isEmpty();
        assertThat(queue.redrive(9)).isEqualTo(2);
        assertThat(queue).containsExactly("no", "3");
    }

    @Test
    void exceptionCarriesTheRestIfTheClusterIsUnavailable() {
        fillForOnePoll("1", "no", "3");

        DrainException failure = failedDrain(rejecting(() -> {
            grid.loseLeader();
            grid.expireUnansweredCalls(true);
        }));

        assertThat(failure.elements()).isEqualTo(List.of("no", "3"));
        assertThat(failure.getSuppressed()).singleElement().isInstanceOf(NotExecutedException.class);
    }

    @Test
    void aCompletedDrainLetsTheClusterReleaseItsElements() {
        fillForOnePoll("1", "2");
        queue.drainTo(new ArrayList<>());

        queue.add("3");

        assertThat(grid.state().sessions().values().single().results().runs())
                .noneMatch(run -> run.result() instanceof Result.Polled);
    }

    /** The collection's failure must not hide an undecodable element. */
    @Test
    void exceptionAlsoReportsUndecodableElements() {
        queue.addAll(List.of("bad", "b"));
        Codec<String> reader = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String object) {
                return Codecs.string().encode(object);
            }

            @Override
            public String decode(byte[] bytes) {
                if (bytes.length == 3) {
                    throw new IllegalArgumentException("invalid element");
                }
                return Codecs.string().decode(bytes);
            }
        };
        ClusterQueue<String> other = new ClusterQueue<>(
                OneNodeGrid.settings("q", Long.MAX_VALUE),
                reader,
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        assertThatThrownBy(() -> other.drainTo(Arrays.asList())).isInstanceOfSatisfying(DrainException.class, e -> {
            assertThat(e.elements()).isEmpty();
            assertThat(e.getSuppressed()).singleElement().isInstanceOf(CodecException.class);
        });
        assertThat(queue.pollBatch(9)).containsExactly("b");
        assertThat(queue.deadLetters(0, 9)).hasSize(1);
    }

    @Test
    void pollsNothingForUnmodifiableTarget() {
        queue.add("a");
        assertThatThrownBy(() -> queue.drainTo(List.of())).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> queue.drainTo(Collections.unmodifiableList(new ArrayList<>())))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(queue).containsExactly("a");
    }

    @Test
    void rejectsDrainingOrAddingQueueToItself() {
        queue.addAll(List.of("a", "b"));
        for (ClusterQueue<String> itself : List.of(queue, grid.queue("q"))) {
            assertThatThrownBy(() -> queue.drainTo(itself)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> queue.drainTo(itself, 1)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> queue.addAll(itself)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(queue).containsExactly("a", "b");
    }

    /** A wrapper hides that the target is the queue itself. */
    @Test
    void terminatesWhenTargetWrapsTheQueue() {
        queue.addAll(List.of("a", "b"));
        Collection<String> wrapped = Collections.synchronizedCollection(queue);
        assertThat(queue.drainTo(wrapped)).isEqualTo(2);
        assertThat(queue).containsExactly("a", "b");
        assertThat(queue.addAll(wrapped)).isTrue();
        assertThat(queue).containsExactly("a", "b", "a", "b");
        assertThat(queue.offerAll(queue)).isTrue();
        assertThat(queue).hasSize(8);
    }

    @Test
    void drainsIntoAnotherDistributedQueue() {
        queue.addAll(IntStream.range(0, 1_500).mapToObj(Integer::toString).toList());
        ClusterQueue<String> last = new ClusterQueue<>(
                new QueueSettings("last", "string", List.of(), 3, FullPolicy.DROP_OLDEST),
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        assertThat(queue.drainTo(last)).isEqualTo(1_500);
        assertThat(last).containsExactly("1497", "1498", "1499");
    }

    @Test
    void addAllFillsQueueToCapacityBeforeThrowing() {
        ClusterQueue<String> small = grid.queue("small", 3);
        assertThat(small.addAll(List.of())).isFalse();
        assertThatThrownBy(() -> small.addAll(List.of("a", "b", "c", "d")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("full");
        assertThat(small).containsExactly("a", "b", "c");
        assertThatThrownBy(() -> queue.addAll(Arrays.asList("a", null))).isInstanceOf(NullPointerException.class);
        assertThat(queue).as("all are encoded before one is sent").isEmpty();
    }

    /** If the spliterator reported the initial size, toList would fail when the size changes. */
    @Test
    void streamToleratesConcurrentPolls() {
        queue.addAll(IntStream.range(0, 250).mapToObj(Integer::toString).toList());
        assertThat(queue.stream().peek(element -> queue.poll()).toList()).startsWith("0", "1");
    }
}
