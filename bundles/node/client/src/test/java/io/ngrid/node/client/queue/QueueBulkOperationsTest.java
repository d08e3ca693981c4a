package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.ReplayLevels;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bulk operations act on the elements that existed when they began. */
class QueueBulkOperationsTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @AfterEach
    void close() {
        grid.close();
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    /** A handle that runs a competing task before each request of a type. */
    private ClusterQueue<String> interleaved(Class<?> request, Runnable competitor) {
        AtomicInteger requests = new AtomicInteger();
        GridClient client = (GridClient) Proxy.newProxyInstance(
                GridClient.class.getClassLoader(), new Class<?>[] {GridClient.class}, (proxy, method, args) -> {
                    if (method.getReturnType() == CompletableFuture.class && request.isInstance(args[0])) {
                        assertThat(requests.incrementAndGet())
                                .as("requests of one operation")
                                .isLessThan(50);
                        competitor.run();
                    }
                    return method.invoke(grid.client, args);
                });
        return new ClusterQueue<>(
                QueueSettings.of("q", "string"),
                Codecs.string(),
                client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100, 101, 250})
    void iteratorOmitsLaterOffers(int size) {
        queue.offerAll(numbers(size));
        Iterator<String> iterator = queue.iterator();
        queue.offer("later");
        assertThat(iterator).toIterable().containsExactlyElementsOf(numbers(size));
    }

    @Test
    void iteratorReachesLastElementAcrossGaps() {
        for (String element : numbers(150)) {
            queue.offer(element);
            queue.offerDelayed("delayed", Duration.ofHours(1));
        }
        assertThat(queue.stream().limit(1_000).filter(queue::offer).toList()).isEqualTo(numbers(150));
    }

    @Test
    void scanTerminatesDespiteFasterProducer() {
        queue.offerAll(numbers(250));
        assertThat(interleaved(Query.class, () -> queue.offerAll(numbers(101))).contains("absent"))
                .isFalse();
    }

    @Test
    void drainToOmitsLaterOffersAfterConcurrentPolls() {
        queue.offerAll(numbers(1_500));
        List<String> drained = new ArrayList<>() {
            @Override
            public boolean add(String element) {
                if (isEmpty()) {
                    queue.pollBatch(200);
                    queue.offer("later");
                }
                return super.add(element);
            }
        };
        assertThat(queue.drainTo(drained)).isEqualTo(1_300);
        assertThat(queue).containsExactly("later");
    }

    private List<String> rejectAll() {
        List<String> rejected = new ArrayList<>();
        try {
            while (!queue.isEmpty()) {
                for (Delivery<String> delivery : queue.receive(1_000, Duration.ZERO, Duration.ofMinutes(1))) {
                    delivery.reject("no");
                    rejected.add(delivery.element());
                }
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return rejected;
    }

    @Test
    void redriveTerminatesWhenWorkerRejectsElementsAgain() {
        queue.offerAll(numbers(1_100));
        rejectAll();
        List<String> redriven = new ArrayList<>();
        long count = interleaved(DeliveryAction.class, () -> redriven.addAll(rejectAll()))
                .redrive(3_000);
        redriven.addAll(queue);
        assertThat(count).isEqualTo(1_100);
        assertThat(redriven).isEqualTo(numbers(1_100));
    }

    @Test
    void redriveOmitsDeadLettersAddedBetweenPages() throws Exception {
        queue.offerAll(numbers(1_001));
        rejectAll();
        queue.offer("later");
        Delivery<String> later =
                queue.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow();
        queue.offer("last");
        rejectAll();
        Runnable rejectAfterFirstPage = () -> {
            if (!queue.isEmpty()) {
                later.reject("no");
            }
        };
        assertThat(interleaved(DeliveryAction.class, rejectAfterFirstPage).redrive(Long.MAX_VALUE))
                .isEqualTo(1_002);
        assertThat(grid.queue("q.dlq")).containsExactly("later");
    }

    @Test
    void legacyRedriveOmitsLaterDeadLetters() {
        ClusterQueue<byte[]> letters = startWithLegacyDeadLetter();
        assertThat(interleaved(QueueAction.Move.class, () -> letters.offer(new byte[] {'b'}))
                        .redrive(10))
                .isEqualTo(1);
        assertThat(queue).containsExactly("a");
    }

    @Test
    void neverContainsNull() {
        queue.offer("a");
        assertThat(queue.contains(null)).isFalse();
        assertThat(queue.containsAll(Collections.singleton(null))).isFalse();
        assertThat(queue.remove(null)).isFalse();
    }

    @Test
    void legacyDeadLettersAreRedrivenInTheOrderOfTheirSequences() {
        startWithLegacyDeadLetter().offer(new byte[] {'b'}, OfferOptions.NONE.withPriority(9));

        assertThat(queue.redrive(10)).isEqualTo(2);
        assertThat(queue).containsExactly("a", "b");
    }

    /** Returns the ordinary queue in which an old cluster has stored the dead letter {@code a}. */
    private ClusterQueue<byte[]> startWithLegacyDeadLetter() {
        grid.startWithOldData(
                ReplayLevels.DELIVERIES - 1,
                new CatalogAction.CreateQueue(QueueSettings.of("q", "string")),
                new CatalogAction.CreateQueue(QueueSettings.of("q.dlq", "bytes")),
                new QueueAction.Offer("q.dlq", List.of(new byte[] {'a'})));
        return grid.bytesQueue("q.dlq");
    }
}
