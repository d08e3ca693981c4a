package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DrainException;
import io.ngrid.api.OfferOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Removing elements from a queue without a lease. */
class QueuePollTest extends Contract {
    @Case(queue = "poll() remove() pollAsync() pollBatch(int) pollBatchAsync(int)")
    void pollsRemoveTheHead() {
        queue.addAll(List.of("a", "b", "c", "d", "e"));
        queue.offer("urgent", OfferOptions.NONE.withPriority(9));

        assertThat(List.of(queue.poll(), queue.remove(), queue.pollAsync().join()))
                .containsExactly("urgent", "a", "b");
        assertThat(queue.pollBatch(2)).containsExactly("c", "d");
        assertThat(queue.pollBatchAsync(10_000).join()).containsExactly("e");

        assertThat(queue.poll()).isNull();
        assertThat(queue.pollAsync().join()).isNull();
        assertThat(queue.pollBatch(1)).isEmpty();
        assertAllThrow(NoSuchElementException.class, queue::remove);
        assertAllThrow(IllegalArgumentException.class, () -> queue.pollBatch(0), () -> queue.pollBatch(10_001));
    }

    @Case(queue = "take() poll(Duration) poll(long,TimeUnit) pollBatch(int,Duration)")
    void pollsWaitForAnElement() throws Exception {
        assertThat(queue.poll(BRIEF)).isNull();
        assertThat(queue.poll(1, TimeUnit.MILLISECONDS)).isNull();
        assertThat(queue.pollBatch(2, BRIEF)).isEmpty();

        List<Callable<String>> polls = List.of(
                queue::take,
                () -> queue.poll(HOUR),
                () -> queue.poll(1, TimeUnit.HOURS),
                () -> queue.pollBatch(2, HOUR).get(0));
        for (Callable<String> poll : polls) {
            assertInterruptible(poll::call);
            Future<String> waiting = blocked(poll);
            peer.queue(name, Codecs.string()).add("a");
            assertThat(waiting.get()).isEqualTo("a");
        }
        assertThat(queue).isEmpty();
    }

    @Case(queue = "poll(Duration) poll(long,TimeUnit)")
    void acceptsAnyTimeoutButNotNull() throws InterruptedException {
        assertThat(queue.poll(Long.MIN_VALUE, TimeUnit.DAYS)).isNull();
        assertThat(queue.poll(-1, TimeUnit.SECONDS)).isNull();
        assertThat(queue.poll(Duration.ofDays(-365L * 300))).isNull();
        assertThat(queue.offer("a", Duration.ofDays(365L * 300))).isTrue();
        assertThat(queue.poll(Long.MAX_VALUE, TimeUnit.DAYS)).isEqualTo("a");
        assertThatThrownBy(() -> queue.poll(1, null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.poll(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> queue.offer(null, 1, TimeUnit.SECONDS)).isInstanceOf(NullPointerException.class);
    }

    @Case(queue = "drainTo(Collection)")
    void drainToMovesWhatFits() {
        queue.addAll(List.of("a", "b", "c"));
        ArrayBlockingQueue<String> two = new ArrayBlockingQueue<>(2);
        assertThatThrownBy(() -> queue.drainTo(two)).isInstanceOf(DrainException.class);
        assertThat(two).containsExactly("a", "b");
        DistributedQueue<String> other = queue(name + "-other");
        assertThat(queue.drainTo(other)).isEqualTo(1);
        assertThat(other).containsExactly("c");
    }

    @Case(queue = "drainTo(Collection)")
    void drainToLeavesWhatItsTargetRejects() {
        queue.addAll(List.of("1", "two", "3"));
        TreeSet<String> numbers = new TreeSet<>(Comparator.comparingInt(Integer::parseInt));
        assertThatThrownBy(() -> queue.drainTo(numbers)).isInstanceOf(DrainException.class);
        assertThat(List.copyOf(numbers)).containsExactly("1");
        assertThat(queue).containsExactly("two", "3");
    }

    @Case(queue = "drainTo(Collection,int) clear()")
    void drainToRespectsItsLimitAndClearRemovesTheRest() {
        queue.addAll(List.of("a", "b", "c"));
        List<String> drained = new ArrayList<>();
        assertAllThrow(UnsupportedOperationException.class, () -> queue.drainTo(List.of(), 1));

        assertThat(queue.drainTo(drained, 0)).isZero();
        assertThat(queue.drainTo(drained, 2)).isEqualTo(2);
        assertThat(drained).containsExactly("a", "b");
        assertThat(queue).containsExactly("c");

        queue.clear();
        assertThat(queue).isEmpty();
    }

    @Case(queue = "drainTo(Collection) drainTo(Collection,int) addAll(Collection)")
    void queueCannotBeDrainedOrAddedToItself() {
        queue.addAll(List.of("a", "b"));
        DistributedQueue<String> ofNode = node.queue(name, Codecs.string());

        for (DistributedQueue<String> itself : List.of(queue, queue(name), ofNode)) {
            assertAllThrow(
                    IllegalArgumentException.class,
                    () -> queue.drainTo(itself),
                    () -> queue.drainTo(itself, 1),
                    () -> queue.addAll(itself));
        }
        if (handle == Handle.SERVICE) {
            assertThat(ofNode.drainTo(queue))
                    .as("a plain handle cannot recognize the service proxy of its own queue")
                    .isEqualTo(2);
        }
        assertThat(queue).containsExactly("a", "b");
    }

    @Case(queue = "remove(Object) removeAll(Collection) retainAll(Collection) removeIf(Predicate)")
    void elementsCannotBeRemovedByValue() {
        queue.add("a");
        Iterator<String> iterator = queue.iterator();
        assertThat(iterator.next()).isEqualTo("a");

        assertAllThrow(
                UnsupportedOperationException.class,
                () -> queue.remove("a"),
                () -> queue.removeAll(List.of("a")),
                () -> queue.retainAll(List.of()),
                () -> queue.removeIf("a"::equals),
                iterator::remove);
        assertThat(queue.remove(null)).isFalse();
        assertThat(queue).containsExactly("a");
    }
}
