package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** [Q33] on a real node. */
class QueuesMemoryTest {
    private static final Duration LEASE = Duration.ofHours(1);

    @TempDir
    Path directory;

    private int offered;

    private NGridNode start(String limit) {
        return NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .durability(Durability.OS)
                .option("queues.memory.max", limit)
                .build());
    }

    private static QueueResources resources(NGridNode node) {
        return ((NodeAdmin) node).statusNow().applied().queueResources();
    }

    private void offer(DistributedQueue<String> queue, int count) {
        for (int i = 0; i < count; i++) {
            queue.offer("x", OfferOptions.NONE.withDeduplicationKey("key-" + offered));
            offered++;
        }
    }

    @Test
    void statusNamesTheQueueBeforeItsFirstRejection() {
        try (NGridNode node = start("64K")) {
            DistributedQueue<String> greedy = node.queue("greedy", Codecs.string());
            node.queue("innocent", Codecs.string()).offerDelayed("x", LEASE);
            while (resources(node).memoryBytes() < 0.7 * 65_536) {
                offer(greedy, 50);
            }
            assertThat(resources(node).budgetBytes()).isEqualTo(65_536);
            assertThat(resources(node).largest()).singleElement().satisfies(usage -> {
                assertThat(usage.queue()).isEqualTo("greedy");
                assertThat(usage.resource()).isEqualTo(QueueResources.Resource.MEMORY);
                assertThat(usage.ratio()).isBetween(0.7, 0.8);
            });
            assertThatThrownBy(() -> offer(greedy, 2_000)).isInstanceOf(StorageFullException.class);
        }
    }

    @Test
    void restoreThatExceedsTheBudgetChangesNothing(@TempDir Path elsewhere) {
        Path backup = elsewhere.resolve("backup");
        try (NGridNode node = start("")) {
            offer(node.queue("greedy", Codecs.string()), 3_000);
            ((NodeAdmin) node).backup(backup, line -> {});
            node.deleteQueue("greedy", true);
            node.createQueue(QueueSettings.of("greedy", "string"));
        }
        try (NGridNode node = start("64K")) {
            DistributedQueue<String> greedy = node.queue("greedy", Codecs.string());
            assertThat(greedy.size()).isZero();

            assertThatThrownBy(() -> ((NodeAdmin) node).restore(backup, Selection.ALL, true, line -> {}))
                    .hasMessageContainingAll("greedy", "memory");

            assertThat(greedy.size()).isZero();
        }
    }

    private static void addDeadLetters(NGridNode node, int count) throws InterruptedException {
        DistributedQueue<String> queue = node.queue(
                QueueSettings.of("greedy", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                Codecs.string());
        queue.offerAll(Collections.nCopies(count, "x"));
        for (int left = count; left > 0; ) {
            left -= queue.receive(1_000, Duration.ZERO, Duration.ofMillis(100)).size();
        }
        DistributedQueue<String> letters = node.queue("greedy.dlq", Codecs.string());
        await().until(() -> letters.size() == count);
    }

    @Test
    @Tag("slow")
    void redriveReturnsTheNumberThatFitted() throws InterruptedException {
        try (NGridNode node = start("")) {
            addDeadLetters(node, 3_000);
        }
        try (NGridNode node = start("64K")) {
            DistributedQueue<String> greedy = node.queue("greedy", Codecs.string());

            assertThat(greedy.redrive(3_000)).isEqualTo(1_000).isEqualTo(greedy.size());
        }
    }

    @Test
    @Tag("slow")
    void backupThatFitsASmallBudgetIsRestored(@TempDir Path elsewhere) throws InterruptedException {
        try (NGridNode node = start("512K")) {
            addDeadLetters(node, 2_000);
            ((NodeAdmin) node).backup(elsewhere.resolve("backup"), line -> {});
            DistributedQueue<String> letters = node.queue("greedy.dlq", Codecs.string());
            letters.clear();

            ((NodeAdmin) node).restore(elsewhere.resolve("backup"), Selection.ALL, false, line -> {});

            assertThat(letters.size()).isEqualTo(2_000);
        }
    }

    /** Its successor loads the same state, while the application may still refer to this node and its queues. */
    @Test
    void closedNodeRetainsNoLargeState() {
        NGridNode node = start("128K");
        DistributedQueue<String> greedy = node.queue("greedy", Codecs.string());
        WeakReference<Object> state;
        try (node) {
            offer(greedy, 1_500);
            assertThat(greedy.size()).isEqualTo(1_500);
            state = new WeakReference<>(((RunningNode) node).applied().queue("greedy"));
        }

        await().until(() -> {
            System.gc();
            return state.refersTo(null);
        });

        assertThat(node.queues()).extracting(QueueSettings::name).contains(greedy.name());
    }

    @Test
    @Tag("slow")
    void storedStateAboveTheBudgetOpensAndDrains() throws InterruptedException {
        try (NGridNode node = start("")) {
            offer(node.queue("greedy", Codecs.string()), 3_000);
        }
        try (NGridNode node = start("64K")) {
            DistributedQueue<String> greedy = node.queue("greedy", Codecs.string());
            await().until(() ->
                    resources(node).problem().startsWith("queues.memory.max is 65536 bytes, but queues take"));
            assertThatThrownBy(() -> offer(greedy, 1))
                    .isInstanceOf(StorageFullException.class)
                    .hasMessageContaining("queue greedy has no memory left for offers");
            assertThat(node.queue("innocent", Codecs.string()).offerDelayed("x", LEASE))
                    .isTrue();
            for (int left = offered; left > 0; ) {
                List<Delivery<String>> batch = greedy.receive(100, Duration.ZERO, LEASE);
                assertThat(batch).isNotEmpty();
                batch.forEach(Delivery::ack);
                left -= batch.size();
            }
            assertThat(greedy.size()).isZero();
        }
    }
}
