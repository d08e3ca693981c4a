package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DrainException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every element that drainTo removes ends up in the collection or in the exception, and a drain that feeds back into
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
        grid.raiseLevel();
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
            return new QueueDrain.Taken<>(List.of("1"), null);
        };
        QueueDrain<String> drain = new QueueDrain<>("q", source, new QueueDrain.BatchSize(), moved);

        assertThatThrownBy(() -> drain.run(9))
                .isInstanceOf(DrainException.class)
                .hasMessageStartingWith("1 elements were moved")
                .hasCause(outage);
        assertThatThrownBy(() -> drain.run(9)).as("this run has moved nothing").isSameAs(outage);
    }

    @Test
    void exceptionCarriesElementsThatTargetRejects() {
        queue.add("shows the handle that its elements are small");
        assertThat(queue.drainTo(new ArrayList<>())).isOne();
        queue.addAll(List.of("1", "2", "no", "4"));
        List<String> rejecting = new ArrayList<>() {
            @Override
            public boolean add(String element) {
                if (element.equals("no")) {
                    throw new ClassCastException("invalid element");
                }
                return super.add(element);
            }
        };
        assertThatThrownBy(() -> queue.drainTo(rejecting))
                .isInstanceOfSatisfying(
                        DrainException.class, e -> assertThat(e.elements()).isEqualTo(List.of("no", "4")))
                .hasMessageContaining("invalid element")
                .hasCauseInstanceOf(ClassCastException.class);
        assertThat(rejecting).containsExactly("1", "2");
        assertThat(queue).isEmpty();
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
            assertThat(e.elements()).isEqualTo(List.of("b"));
            assertThat(e.getSuppressed()).singleElement().isInstanceOf(CodecException.class);
        });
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
                .hasMessage("Queue full");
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
