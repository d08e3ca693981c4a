package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose entire disk holds only a few log segments, equivalent to about 300 MB with 64 MiB segments. */
class SmallDiskTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int SEGMENT = 8 << 20; // the first segment has 1 MiB, as in production
    private static final byte[] BODY = new byte[80_000];

    private final SimulatedCluster cluster = new SimulatedCluster(1, 0, 11);
    private final SimulatedNode node = cluster.nodes().get(0);

    private static String note(SimulatedNode target) {
        return Objects.requireNonNull((NodeStatus) target.status()).disk().note();
    }

    /** Offers until the disk is full, and returns the number of accepted offers. */
    private int fill() {
        for (int accepted = 0; ; accepted++) {
            CompletableFuture<Throwable> offer = node.client()
                    .write(new QueueAction.Offer("orders", List.of(BODY)), 20 * SECOND)
                    .handle((done, error) -> error);
            cluster.time().runUntil(offer::isDone, 30 * SECOND);
            Throwable error = offer.join();
            if (error != null) {
                assertThat(error).isInstanceOf(StorageFullException.class);
                return accepted;
            }
            cluster.time().runFor(SECOND / 100);
        }
    }

    private void drain(int elements) {
        GridClient client = node.client();
        for (int i = 0; i < elements; i++) {
            cluster.await(client.write(new QueueAction.Poll("orders", 1), 20 * SECOND));
        }
    }

    /**
     * [D3] The log releases the segments that it keeps only as an optimization before offers are rejected permanently.
     */
    @ParameterizedTest
    @ValueSource(longs = {4 * SEGMENT / 8 * 7, 300_000_000L / 8, 6 * SEGMENT})
    @Tag("slow")
    void drainedQueueAcceptsOffersAgain(long size) {
        node.machine().segmentBytes = SEGMENT;
        node.disk().capacity(size);
        cluster.startAll();
        cluster.awaitLeader();
        cluster.await(
                node.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        for (int round = 0; round < 4; round++) {
            int accepted = fill();
            assertThat(accepted).as("round " + round).isGreaterThan(20);
            drain(accepted);
            cluster.time().runFor(40 * SECOND);
            assertThat(note(node)).as("round " + round).isEmpty();
        }
    }

    /** [Q34] */
    @Test
    void greedyQueueIsNamedAndThenRejectedWhileAnotherContinues() {
        node.machine().segmentBytes = 256 << 10;
        node.disk().capacity(16 << 20);
        cluster.startAll();
        cluster.awaitLeader();
        for (String name : List.of("orders", "other")) {
            cluster.await(
                    node.client().write(new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")), 20 * SECOND));
        }
        int sinceNamed = 0;
        Throwable error = null;
        while (error == null) {
            boolean named = Objects.requireNonNull(node.status()).applied().queueResources().largest().stream()
                    .anyMatch(usage -> usage.queue().equals("orders")
                            && usage.resource() == QueueResources.Resource.DISK
                            && usage.ratio() >= 0.7);
            sinceNamed += named ? 1 : 0;
            error = cluster.await(node.client()
                    .write(new QueueAction.Offer("orders", List.of(BODY)), 20 * SECOND)
                    .handle((done, failure) -> failure));
            cluster.time().runFor(SECOND / 2);
        }
        assertThat(error).hasMessageContaining("storage full for queue orders");
        assertThat(sinceNamed).as("offers after the warning").isGreaterThan(5);

        cluster.await(node.client().write(new QueueAction.Offer("other", List.of(BODY)), 20 * SECOND));
        for (String name : List.of("orders", "other")) {
            cluster.await(node.client().write(new DeliveryAction.Receive(name, 1, SECOND), 20 * SECOND));
        }
        drain(1);
    }

    /**
     * [C1] The node has no space for a snapshot next to its current state. It reports that, and installs the snapshot
     * once there is space.
     */
    @Test
    void reportsRequiredAndFreeSpaceForSnapshot() {
        SimulatedCluster three = new SimulatedCluster(3, 0, 12);
        three.nodes().forEach(each -> each.machine().segmentBytes = 64 << 10);
        three.startAll();
        SimulatedNode leader = three.awaitLeader();
        SimulatedNode small = three.nodes().stream()
                .filter(each -> each != leader)
                .findFirst()
                .orElseThrow();
        three.await(
                leader.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        small.crash();
        for (int i = 0; i < 60; i++) {
            three.await(leader.client().write(new QueueAction.Offer("orders", List.of(BODY)), 20 * SECOND));
        }
        three.time().runFor(40 * SECOND);
        long used = small.disk().files().stream()
                .mapToLong(path -> small.disk().content(path).length)
                .sum();
        small.disk().capacity(used + (2 << 20));
        small.start();
        three.time().runUntil(() -> small.status() != null && note(small).contains("needs "), 60 * SECOND);
        assertThat(note(small)).contains(" MiB free", small.disk().root());
        assertThat(three.await(
                        small.change(operations -> operations.lacksSpace().thenApply(String::valueOf))))
                .isEqualTo("true");

        small.disk().capacity(Long.MAX_VALUE);
        three.time()
                .runUntil(
                        () -> three.monitor().logs.installs() == 1
                                && note(small).isEmpty(),
                        60 * SECOND);
    }

    /** [D3] The periodic save of the storage histories needs a new file. */
    @Test
    void diskFilledByAnotherProgramDoesNotDegradeNode() {
        cluster.startAll();
        cluster.awaitLeader();
        cluster.await(
                node.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        byte[] saved = node.disk().content("group-0/histories");
        node.limitFreeSpace(0);
        cluster.time().runFor(25 * SECOND);
        assertThat(node.isLeader()).isTrue();

        node.disk().capacity(Long.MAX_VALUE);
        cluster.time().runFor(40 * SECOND);
        assertThat(node.disk().content("group-0/histories"))
                .as("the save is retried")
                .isNotEqualTo(saved);
        cluster.await(node.client().write(new QueueAction.Offer("orders", List.of(BODY)), 20 * SECOND));
    }
}
