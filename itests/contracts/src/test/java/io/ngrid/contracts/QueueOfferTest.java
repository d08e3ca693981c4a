package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.OperationId;
import io.ngrid.api.OutcomeUnknownException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Adding elements to a queue. */
class QueueOfferTest extends Contract {
    @Case(queue = "add(Object) offer(Object) offerAsync(Object) remainingCapacity()")
    void offersKeepTheirOrderUpToTheCapacity() {
        DistributedQueue<String> three = bounded(3);
        CompletableFuture<Boolean> first = three.offerAsync("a");
        assertThat(three.remainingCapacity())
                .as("a read observes earlier writes")
                .isEqualTo(2);
        assertThat(List.of(three.offer("b"), three.add("c"), first.join())).containsOnly(true);

        assertThat(List.of(three.offer("d"), three.offerAsync("d").join())).containsOnly(false);
        assertAllThrow(IllegalStateException.class, () -> three.add("d"));
        assertThat(three).containsExactly("a", "b", "c");
        assertThat(queue.remainingCapacity()).isEqualTo(Integer.MAX_VALUE);
    }

    @Case(queue = "offerAll(Collection) offerAllAsync(Collection) addAll(Collection)")
    void offerAllIsAtomicButAddAllIsNot() {
        DistributedQueue<String> five = bounded(5);
        assertThat(five.offerAll(List.of("a", "b"))).isTrue();
        assertThat(five.offerAllAsync(List.of("c", "d")).join()).isTrue();

        assertThat(five.offerAll(List.of("x", "y"))).isFalse();
        assertThat(five.offerAllAsync(List.of("x", "y")).join()).isFalse();
        assertAllThrow(IllegalStateException.class, () -> five.addAll(List.of("e", "f")));
        assertThat(five.offerAll(List.of())).isTrue();
        assertThat(five).containsExactly("a", "b", "c", "d", "e");
    }

    @Case(queue = "put(Object) offer(Object,Duration) offer(Object,long,TimeUnit) offer(Object,OfferOptions,Duration)")
    void offersWaitForCapacity() throws Exception {
        DistributedQueue<String> one = bounded(1);
        one.put("a");
        assertThat(one.offer("x", BRIEF)).isFalse();
        assertThat(one.offer("x", Long.MIN_VALUE, TimeUnit.DAYS)).isFalse();
        assertThat(one.offer("x", 1, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(one.offer("x", OfferOptions.NONE, BRIEF).status()).isEqualTo(OfferResult.Status.FULL);

        List<Callable<Boolean>> offers = List.of(
                () -> one.offer("a", HOUR),
                () -> one.offer("a", 1, TimeUnit.HOURS),
                () -> one.offer("a", OfferOptions.NONE, HOUR).status() == OfferResult.Status.ADDED,
                () -> {
                    one.put("a");
                    return true;
                });
        for (Callable<Boolean> offer : offers) {
            assertInterruptible(offer::call);
            Future<Boolean> waiting = blocked(offer);
            assertThat(one.poll()).isEqualTo("a");
            assertThat(waiting.get()).isTrue();
        }
        assertThat(one).containsExactly("a");
    }

    @Case(queue = "offer(Object)", map = "put(Object,Object)", node = "catchUp()")
    void uninterruptibleCallsCompleteAndKeepTheInterrupt() {
        Thread.currentThread().interrupt();
        queue.offer("a");
        map.put("k", "a");
        node.catchUp();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(queue).containsExactly("a");
        assertThat(map.getLocal("k")).isEqualTo("a");
    }

    @Case(queue = "offer(Object) offerAsync(Object) offerAll(Collection) addAll(Collection)")
    void nullIsRejectedBeforeAnythingIsWritten() {
        List<String> withNull = Arrays.asList("a", null);
        assertAllThrow(
                NullPointerException.class,
                () -> queue.offer(null),
                () -> queue.put(null),
                () -> queue.offerAsync(null),
                () -> queue.offering(null),
                () -> queue.offerDelayed(null, HOUR),
                () -> queue.offer(null, OfferOptions.NONE),
                () -> queue.offerAll(withNull),
                () -> queue.addAll(withNull),
                () -> queue.offerAll(withNull, element -> OfferOptions.NONE),
                () -> queue.offerAllAsync(withNull));
        assertThat(queue).isEmpty();
    }

    @Case(queue = "offerDelayed(Object,Duration) cancel(long)")
    void delayedElementKeepsItsPosition() {
        assertThat(queue.offerDelayed("never", HOUR)).isTrue();
        assertThat(queue.offerDelayed("soon", BRIEF)).isTrue();
        queue.add("now");

        afterExpiry(() -> assertThat(queue.browse(0, 10)).containsExactly("soon", "now"));
        assertThat(queue.cancel(1)).isTrue();
        assertThat(queue.cancel(1)).isFalse();
    }

    @Case(queue = "offer(Object,OfferOptions) offerAsync(Object,OfferOptions) offering(Object,OfferOptions)")
    void duplicatePrecedesFullAndOnlyAddedKeysAreRemembered() {
        DistributedQueue<String> small = bounded(1);
        assertThat(small.offer("a", dedup("a"))).isEqualTo(new OfferResult(OfferResult.Status.ADDED, 1));
        assertThat(small.offerAsync("a", dedup("a")).join())
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, 1));
        assertThat(small.offer("b", dedup("b"))).isEqualTo(new OfferResult(OfferResult.Status.FULL, 0));
        assertThat(node.atomically(small.offering("c"), small.offering("a", dedup("a"))))
                .isEqualTo(new AtomicResult(AtomicResult.Status.DUPLICATE, 1));
        assertThat(small.cancel(1)).isTrue();
        assertThat(small.offer("a", dedup("a")).status()).isEqualTo(OfferResult.Status.DUPLICATE);
        assertThat(small.offer("b", dedup("b")).status()).isEqualTo(OfferResult.Status.ADDED);
        assertThatThrownBy(() -> node.atomically(queue.offering("x", dedup("x")), queue.offering("y", dedup("x"))))
                .hasMessageContaining("the same deduplication key");
    }

    @Case(queue = "offerAll(List,Function)")
    void batchOmitsDuplicatesAndAddsAllOthersOrNone() {
        DistributedQueue<String> three = bounded(3);

        assertThat(three.offerAll(List.of("a", "a", "b"), Contract::dedup))
                .extracting(OfferResult::status)
                .containsExactly(OfferResult.Status.ADDED, OfferResult.Status.DUPLICATE, OfferResult.Status.ADDED);
        assertThat(three.offerAll(List.of("c", "d"), Contract::dedup))
                .extracting(OfferResult::status)
                .containsExactly(OfferResult.Status.FULL, OfferResult.Status.FULL);
        assertThat(three).containsExactly("a", "b");
    }

    @Case(queue = "offer(Object,OperationId)")
    void retryIgnoresElementAndReturnsOriginalResult() {
        DistributedQueue<String> orders = bounded(1);
        OperationId first = new OperationId(name, 1);
        assertThat(orders.offer("a", first)).isTrue();
        assertThat(orders.offer("other", first)).isTrue();
        assertThat(orders.offer("b", first.next())).isFalse();
        assertThat(orders.pollBatch(9)).containsExactly("a");
        assertThat(orders.offer("b", first.next())).isFalse();
        assertThat(orders.offer("b", first.next().next())).isTrue();
        assertAllThrow(OutcomeUnknownException.class, () -> orders.offer("a", first));
    }

    @Case(queue = "offerAll(Collection,OperationId)")
    void batchWithAnIdIsAddedOnce() {
        OperationId id = new OperationId(name, 1);
        assertThat(queue.offerAll(List.of("a", "b"), id)).isTrue();
        assertThat(queue.offerAll(List.of("a", "b"), id)).isTrue();

        assertAllThrow(
                IllegalArgumentException.class,
                () -> bounded(9).offerAll(List.of("a", "b"), id),
                () -> queue.offerAll(List.of(), id.next()));
        assertThat(queue).containsExactly("a", "b");
    }
}
