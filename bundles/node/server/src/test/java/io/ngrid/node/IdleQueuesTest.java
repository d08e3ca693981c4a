package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work of the event loop, counted in allocated bytes, does not depend on the number of idle queues and maps [Q35]. */
class IdleQueuesTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long HANG_NANOS = Timeouts.HANG.toNanos();
    private static final int ROUNDS = 50;

    private final List<CompletableFuture<GridClient.WriteResult>> waiting = new ArrayList<>();
    private RunningNode node;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = (RunningNode) NGridNodes.start(Timeouts.config()
                .nodeId("idle-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    @Tag("slow")
    void callsAndStatusesCostTheSameWithManyIdleQueuesAndMaps() {
        addIdle(10);
        allocatedPerRound(); // loads the classes
        long few = allocatedPerRound();
        addIdle(2_000);
        long many = allocatedPerRound();

        // Less than one small object per added queue. The trees of queues and maps are a few levels deeper.
        assertThat(many - few).isLessThan(16 * 2_000);
        NodeStatus status = node.statusNow();
        assertThat(status.queues()).hasSize(2 * (2_010 + 1));
        assertThat(status.maps()).hasSize(2_010 + 1);
        assertThat(status.queues().stream()
                        .mapToLong(NodeStatus.QueueView::waiters)
                        .sum())
                .isEqualTo(2_010);
        assertThat(status.queues())
                .filteredOn(queue -> queue.offeredPerSecond() > 0 && queue.takenPerSecond() > 0)
                .extracting(NodeStatus.QueueView::name)
                .containsExactly("busy");

        node.queue("queue-1234", Codecs.bytes()).offer(new byte[1]);
        assertThat(waiting.get(1234).join().bodies()).hasSize(1);
    }

    /** Adds maps, and queues on which a consumer waits. */
    private void addIdle(int count) {
        GridClient client = node.parts.client;
        int first = waiting.size();
        for (int i = first; i < first + count; i++) {
            var _ = client.write(new CatalogAction.CreateQueue(QueueSettings.of("queue-" + i, "bytes")), HANG_NANOS);
            var _ = client.write(
                    new CatalogAction.CreateMap(MapSettings.of("map-" + i, "string", "string")), HANG_NANOS);
        }
        for (int i = first; i < first + count; i++) {
            waiting.add(client.pollWaiting(new QueueAction.Poll("queue-" + i, 1), HANG_NANOS, HANG_NANOS));
        }
        round(); // follows these calls
    }

    private long allocatedPerRound() {
        long loop = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("ngrid-idle-1-loop"))
                .findAny()
                .orElseThrow()
                .threadId();
        long before = THREADS.getThreadAllocatedBytes(loop);
        for (int i = 0; i < ROUNDS; i++) {
            round();
        }
        return (THREADS.getThreadAllocatedBytes(loop) - before) / ROUNDS;
    }

    /** Writes to a queue and a map, reads, and publishes a status. */
    private void round() {
        DistributedQueue<String> queue = node.queue("busy", Codecs.string());
        DistributedMap<String, String> map = node.map("busy", Codecs.string(), Codecs.string());
        queue.offer("element");
        map.put("key", "value");
        assertThat(queue.poll()).isEqualTo("element");
        assertThat(node.statusNow().applied().mapsBytes()).isPositive();
    }
}
