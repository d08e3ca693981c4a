package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/** Leases, workers and dead letters. */
class QueueDeliveryTest extends Contract {
    @Case(queue = "receive(Duration,Duration) receive(int,Duration,Duration)")
    void elementReturnsWhenItsLeaseExpires() throws Exception {
        assertThat(queue.receive(BRIEF, HOUR)).isEmpty();
        assertInterruptible(() -> queue.receive(HOUR, HOUR));
        Future<Optional<Delivery<String>>> waiting = blocked(() -> queue.receive(HOUR, HOUR));
        queue.addAll(List.of("held", "expiring"));
        assertThat(waiting.get().orElseThrow().element()).isEqualTo("held");

        assertThat(queue.receive(2, HOUR, BRIEF)).hasSize(1);

        afterExpiry(() -> assertThat(queue).containsExactly("expiring"));
        assertThat(receive()).extracting(Delivery::attempt).containsExactly(2);
        assertAllThrow(
                IllegalArgumentException.class,
                () -> queue.receive(0, HOUR, HOUR),
                () -> queue.receive(DistributedQueue.MAX_RECEIVE + 1, HOUR, HOUR),
                () -> queue.receive(HOUR, Delivery.MAX_LEASE.plusNanos(1)));
    }

    @Case(queue = "receiveAsync(int,Duration,Duration)")
    void cancelledReceiveKeepsNoElement() {
        assertThat(queue.receiveAsync(1, BRIEF, HOUR).join()).isEmpty();
        assertThat(queue.receiveAsync(1, HOUR, HOUR).cancel(false)).isTrue();
        var waiting = queue.receiveAsync(1, HOUR, HOUR);

        queue.add("a");

        assertThat(waiting.join())
                .extracting(Delivery::element, Delivery::attempt)
                .containsExactly(tuple("a", 1));
    }

    @Case(queue = "receiveAsync(int,Duration,Duration,CompletionStage)")
    void stoppedReceiveKeepsWhatItHasLeased() {
        CompletableFuture<Boolean> idle = new CompletableFuture<>();
        var nothing = queue.receiveAsync(1, HOUR, HOUR, idle);
        assertThat(queue.size()).isZero();
        idle.complete(true);
        assertThat(nothing.join()).isEmpty();

        for (int i = 0; i < 20; i++) {
            CompletableFuture<Boolean> stop = new CompletableFuture<>();
            var receive = queue.receiveAsync(1, HOUR, HOUR, stop);
            queue.offer("a");
            stop.complete(true);
            assertThat(receive.join().size() + queue.pollBatch(1).size()).isEqualTo(1);
        }
    }

    @Case(queue = "receiveChosenAsync(List,Duration) admin()")
    void chosenElementsAreLeasedInTheOrderOfPreference() {
        queue.addAll(List.of("a", "b", "c"));
        assertThat(queue.receiveChosenAsync(List.of(3L, 9L, 1L), HOUR).join())
                .extracting(Delivery::element)
                .containsExactly("c", "a");

        queue.admin().pause();
        assertThat(queue.receiveChosenAsync(List.of(2L), HOUR).join()).isEmpty();
        queue.admin().resume();
        assertThat(queue.receiveChosenAsync(List.of(1L, 2L), HOUR).join())
                .extracting(Delivery::element)
                .containsExactly("b");
    }

    @Case(queue = "receiveFollowingAsync(Collection,int,Duration)")
    void followingDeliveriesEndWithTheFirstOfTheirKey() throws InterruptedException {
        queue.offerAll(List.of("a", "b", "c"), element -> OfferOptions.NONE.withOrderingKey("key"));
        List<Delivery<String>> first = receive();

        List<Delivery<String>> following =
                queue.receiveFollowingAsync(first, 9, HOUR).join();
        assertThat(following).extracting(Delivery::element).containsExactly("b", "c");

        first.get(0).release();
        assertAllThrow(StaleDeliveryException.class, following.get(0)::ack);
    }

    @Case(queue = "extendAllAsync(Collection,Duration)")
    void extensionProlongsTheLeaseAndReportsStaleDeliveries() throws InterruptedException {
        List<Delivery<String>> held = staleAndHeld();
        assertThat(queue.extendAllAsync(held, HOUR).join()).containsExactly(held.get(0));
        assertThat(queue.admin().get(2).orElseThrow().remaining().orElseThrow()).isGreaterThan(HOUR.dividedBy(2));
    }

    @Case(queue = "releaseAllAsync(Collection)")
    void releaseDoesNotCountTheAttempt() throws InterruptedException {
        List<Delivery<String>> held = staleAndHeld();
        assertThat(queue.releaseAllAsync(held).join()).containsExactly(held.get(0));
        assertThat(receive()).extracting(Delivery::attempt).containsExactly(1);
    }

    @Case(queue = "nackAllAsync(Collection,Duration,String)")
    void nackCountsTheAttempt() throws InterruptedException {
        List<Delivery<String>> held = staleAndHeld();
        assertThat(queue.nackAllAsync(held, Duration.ZERO, "why").join()).containsExactly(held.get(0));
        assertThat(receive()).extracting(Delivery::attempt).containsExactly(2);
    }

    private List<Delivery<String>> staleAndHeld() throws InterruptedException {
        queue.addAll(List.of("stale", "held"));
        List<Delivery<String>> both = queue.receive(2, HOUR, HOUR.dividedBy(2));
        both.get(0).ack();
        return both;
    }

    @Case(queue = "resume(Delivery)")
    void deliveryOfAnotherHandleCanBeSettled() throws InterruptedException {
        queue.add("a");
        Delivery<String> original =
                peer.queue(name, Codecs.string()).receive(HOUR, HOUR).orElseThrow();

        Delivery<String> resumed = queue.resume(original);
        resumed.ack();

        assertThat(resumed.id()).isEqualTo(original.id());
        assertThat(queue.admin().get(original.sequence())).isEmpty();
    }

    @Case(queue = "deadLetters(long,int) redrive(long)")
    void redriveRestoresPositionAndAttempts() throws InterruptedException {
        queue.addAll(List.of("a", "b"));
        receive().forEach(delivery -> delivery.reject("bad " + delivery.element()));
        queue.add("c");
        assertThat(queue.deadLetters(0, 9)).extracting(DeadLetter::sequence).containsExactly(1L, 2L);
        assertThat(queue.deadLetters(2, 9))
                .singleElement()
                .satisfies(letter -> assertThat(letter.reason()).contains("bad b"));

        assertThat(queue.redrive(1)).isOne();

        assertThat(receive())
                .extracting(Delivery::element, Delivery::attempt)
                .containsExactly(tuple("a", 1), tuple("c", 1));
        assertThat(queue(name + ".dlq")).containsExactly("b");
    }

    @Case(queue = "receive(int,Duration,Duration) cancel(long) redrive(long)")
    void failingElementBlocksOnlyItsKeyUntilItIsADeadLetter() throws InterruptedException {
        for (String element : List.of("a1", "a2", "b1", "a3", "b2")) {
            queue.offer(
                    element,
                    OfferOptions.NONE.withOrderingKey(element.substring(0, 1)).withHeader("trace", element));
        }
        List<Delivery<String>> first = receive();
        assertThat(first)
                .extracting(Delivery::element, Delivery::headers, Delivery::orderingKey)
                .containsExactly(
                        tuple("a1", Map.of("trace", "a1"), Optional.of("a")),
                        tuple("b1", Map.of("trace", "b1"), Optional.of("b")));
        assertThat(queue.cancel(1)).as("in flight").isFalse();
        first.get(0).nack(HOUR);
        first.get(1).ack();
        assertThat(queue.pollBatch(10)).containsExactly("b2");
        queue.admin().deliverNow(1);
        receive().get(0).reject("bad");
        assertThat(queue.admin().get(1).orElseThrow().headers()).containsEntry("trace", "a1");
        Delivery<String> second = receive().get(0);
        assertThat(queue.redrive(10)).isEqualTo(1);
        assertThat(receive()).as("the retried element waits for a2").isEmpty();
        second.ack();
        assertThat(List.of(queue.poll(), queue.poll())).containsExactly("a1", "a3");
    }

    @Case(queue = "isStrictlyOrdered()")
    void strictQueueHasOneElementInFlight() throws InterruptedException {
        queue.addAll(List.of("a", "b"));
        assertThat(queue.isStrictlyOrdered()).isFalse();

        peer.changeQueue(QueueSettings.of(name, "string").with(DeliverySettings.UNSET.withStrict(true)));

        assertThat(queue.receive(HOUR, HOUR)).isPresent();
        assertThat(queue.isStrictlyOrdered()).isTrue();
        assertThat(receive()).isEmpty();
    }

    @Case(queue = "consume(ConsumerSettings,QueueListener)")
    void workerAcknowledgesWhatItHandlesUntilItIsClosed() throws InterruptedException {
        BlockingQueue<String> handled = new LinkedBlockingQueue<>();
        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, handled::add)) {
            queue.add("a");
            assertThat(handled.take()).isEqualTo("a");
        }
        queue.add("b");

        assertThat(queue.admin().get(1)).isEmpty();
        assertThat(queue.take()).isEqualTo("b");
        assertThat(handled).isEmpty();
    }
}
