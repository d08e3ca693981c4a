package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster refuses the options and calls of higher feature levels, and changes nothing [U1]. */
class OptionsBelowTheirLevelTest {
    @Test
    void callsAreNotExecuted(@TempDir Path directory) {
        try (RunningNode node = node(directory, ReplayLevels.OFFER_OPTIONS - 1)) {
            node.start();
            assertRefusals(node);
        }
    }

    @Test
    void prioritiesChoicesAndLargeStepsAreNotExecuted(@TempDir Path directory) throws InterruptedException {
        try (RunningNode node = node(directory, ReplayLevels.PRIORITIES - 1)) {
            node.start();
            DistributedQueue<String> queue = node.queue("q", Codecs.string());
            DistributedMap<String, String> map = node.map("m", Codecs.string(), Codecs.string());
            Duration hour = Duration.ofHours(1);
            queue.offer("plain", OfferOptions.NONE.withPriority(OfferOptions.DEFAULT_PRIORITY));
            Delivery<String> delivery = queue.receive(Duration.ZERO, hour).orElseThrow();
            for (OfferOptions options : List.of(
                    OfferOptions.NONE.withPriority(5),
                    OfferOptions.NONE.withTimeToLive(hour),
                    OfferOptions.NONE.withAttachment(new byte[0], Map.of()))) {
                assertLacks("priorities", () -> queue.offer("a", options));
                assertLacks("priorities", () -> queue.offerAsync("a", options).join());
                assertLacks("priorities", () -> node.atomically(queue.offering("a", options)));
                assertLacks(
                        "priorities",
                        () -> node.atomically(new OperationId("p", 1), List.of(queue.offering("a", options))));
                assertLacks("priorities", () -> delivery.ackWith(queue.offering("a", options)));
            }
            AtomicPart omitted = queue.offering(
                    "a", OfferOptions.NONE.withDeduplicationKey("k").withDuplicateOmitted());
            assertLacks("priorities", () -> node.atomically(omitted));
            assertThatThrownBy(node.atomicallyAsync(List.of(omitted))::join)
                    .hasCauseInstanceOf(NotExecutedException.class)
                    .hasMessageContaining("omitted duplicates");
            assertThatThrownBy(queue.admin().scan().nextAsync(1, hour)::join)
                    .hasCauseInstanceOf(NotExecutedException.class)
                    .hasMessageContaining("lacks scans");
            assertLacks("offers with options that wait", () -> queue.offer("a", OfferOptions.NONE, hour));
            assertLacks("batches with options", () -> queue.offerAll(List.of("a"), element -> OfferOptions.NONE));
            assertLacks(
                    "receives of chosen",
                    () -> queue.receiveChosenAsync(List.of(1L), hour).join());
            assertLacks(
                    "receives of following",
                    () -> queue.receiveFollowingAsync(List.of(delivery), 1, hour)
                            .join());

            List<AtomicPart> parts = new ArrayList<>(Collections.nCopies(500, map.expecting("k", 0)));
            parts.addAll(Collections.nCopies(500, map.removing("k")));
            assertThat(node.atomically(parts).isDone()).isTrue();
            assertLacks(
                    "atomic steps of more than 1000 parts", () -> delivery.ackWith(parts.toArray(AtomicPart[]::new)));

            delivery.release();
            assertThat(queue).containsExactly("plain");
        }
    }

    @Test
    void coordinationIsNotExecuted(@TempDir Path directory) {
        try (RunningNode node = node(directory, ReplayLevels.COORDINATION - 1)) {
            node.start();
            DistributedMap<String, String> map = node.map("m", Codecs.string(), Codecs.string());
            AtomicPart offer = node.queue("q", Codecs.string()).offering("job");
            List<ThrowingCallable> calls = List.of(
                    () -> map.addAndGet("k", 1),
                    () -> node.atomically(map.adding("k", 1)),
                    () -> node.atomically(new OperationId("p", 1), List.of(map.adding("k", 1))),
                    () -> map.touch("k", Duration.ofHours(1)),
                    () -> map.hold("k", "v", Duration.ofHours(1)),
                    () -> node.schedule(Schedule.of("s", "* * * * *", ZoneOffset.UTC), offer));
            assertThat(calls)
                    .allSatisfy(call -> assertThatThrownBy(call)
                            .isInstanceOf(NotExecutedException.class)
                            .hasMessageContaining("feature level 11"));
            assertThat(map.size()).isZero();
        }
    }

    @Test
    void deliveryLimitsAreRefusedOrIgnored(@TempDir Path directory) throws InterruptedException {
        try (RunningNode node = node(directory, ReplayLevels.DELIVERY_LIMITS - 1)) {
            node.start();
            for (Map.Entry<String, String> limit :
                    Map.of("in.flight.max", "1", "delivery.rate", "1/1h").entrySet()) {
                QueueSettings plain = QueueSettings.of("by-" + limit.getKey(), "string");
                QueueSettings limited = plain.with(DeliverySettings.UNSET.withOption(limit.getKey(), limit.getValue()));
                assertThatThrownBy(() -> node.createQueue(limited)).hasMessageContaining("feature level");

                DistributedQueue<String> queue = node.queue(limited, Codecs.string());
                queue.addAll(List.of("a", "b"));
                assertThatThrownBy(() -> node.changeQueue(limited)).hasMessageContaining("feature level");

                assertThat(node.queues()).contains(plain);
                assertThat(queue.receive(2, Duration.ZERO, Duration.ofHours(1))).hasSize(2);
            }
        }
    }

    @Test
    void removedTtlStaysRemovedBelowAndAfterTheLevelOfDeclarations(@TempDir Path directory) {
        QueueSettings plain = QueueSettings.of("orders", "string");
        QueueSettings expiring = plain.with(DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        try (RunningNode node = node(directory, FeatureLevel.DECLARATIONS - 1)) {
            node.start();
            node.queue("orders", Codecs.string()).add("by name");
            DistributedQueue<String> queue = node.queue(expiring, Codecs.string());
            queue.add("declared");
            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(expiring);

            node.changeQueue(plain);
            node.catchUp();
            queue.add("open handle");
            node.queue(expiring, Codecs.string()).add("new handle");
            node.forBundle("shop").queue(expiring, Codecs.string()).add("service");
            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(plain);
        }
        try (RunningNode node = node(directory, FeatureLevel.DECLARATIONS)) {
            node.start();
            await().until(() -> node.featureLevel() == FeatureLevel.DECLARATIONS);

            node.queue(expiring, Codecs.string()).add("upgraded");

            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(plain);
        }
    }

    private static void assertLacks(String feature, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("feature level 9, which lacks " + feature);
    }

    private static RunningNode node(Path directory, int level) {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .upgradeSettle(Duration.ZERO)
                .build();
        NqueueStorageFactory storage = new NqueueStorageFactory();
        NodeDependencies dependencies = new NodeDependencies(
                new NettyTransportFactory(),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                storage,
                () -> storage.disk(directory),
                new ThreadLanes(config.nodeId()),
                new Random(),
                level,
                InstantSource.system());
        return new RunningNode(config, dependencies);
    }

    private static void assertRefusals(RunningNode node) {
        DistributedQueue<String> queue = node.queue("q", Codecs.string());
        DistributedMap<String, String> map = node.map("m", Codecs.string(), Codecs.string());
        OfferOptions options = OfferOptions.NONE.withHeader("h", "v");
        QueueSettings window = QueueSettings.of("w", "string")
                .with(DeliverySettings.UNSET.withMaxDeliveries(3).withDedupWindow(Duration.ofMinutes(1)));
        assertThat(queue.offer("plain")).isTrue();
        List<ThrowingCallable> calls = List.of(
                () -> queue.offer("a", options),
                () -> assertThat(queue.offerAsync("a", options)).isNotNull(),
                () -> queue.cancel(1),
                () -> node.atomically(map.putting("k", "v"), queue.offering("a", options)),
                () -> node.atomically(map.putting("k", "v", Expiry.KEEP)),
                () -> map.putIfAbsent("k", "v", Expiry.KEEP),
                () -> map.replaceIfVersion("k", 0, "v", Expiry.KEEP),
                () -> map.merge("k", "v", String::concat, Expiry.KEEP),
                () -> node.lock("l").tryAcquire());
        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(NotExecutedException.class)
                        .hasMessageContaining("feature level 7"));

        assertThat(queue).containsExactly("plain");
        assertThat(map.size()).isZero();

        // Like other settings that the cluster lacks, a handle's window is ignored with a warning.
        assertThat(node.queue(window, Codecs.string()).offer("plain")).isTrue();
        assertThat(node.queues()).contains(window.with(DeliverySettings.UNSET.withMaxDeliveries(3)));
    }
}
