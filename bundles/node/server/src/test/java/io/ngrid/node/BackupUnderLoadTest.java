package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each node writes a backup while producers run on all nodes. Every backup is a consistent point in time and can seed a
 * new cluster.
 */
@Tag("slow")
class BackupUnderLoadTest {
    private static final int PRODUCERS = 6;

    @TempDir
    private Path directory;

    private final AtomicLongArray acknowledged = new AtomicLongArray(PRODUCERS);
    private final AtomicBoolean stopped = new AtomicBoolean();

    /** Offers increasing numbers from 1, and writes each to a map once it is in the queue. */
    private void produce(NGridNode node, int producer) {
        DistributedQueue<String> queue = node.queue("numbers", Codecs.string());
        DistributedMap<String, String> last = node.map("last", Codecs.string(), Codecs.string());
        for (long number = 1; !stopped.get(); number++) {
            assertThat(queue.offer(producer + " " + number)).isTrue();
            last.put("" + producer, "" + number);
            acknowledged.set(producer, number);
        }
    }

    private long[] acknowledgedNow() {
        long[] now = new long[PRODUCERS];
        Arrays.setAll(now, acknowledged::get);
        return now;
    }

    private static void assertPointInTime(NGridNode restored, String queue, long[] before) {
        long[] next = new long[PRODUCERS];
        Arrays.fill(next, 1);
        for (String element : restored.queue(queue, Codecs.string())) {
            String[] parts = element.split(" ");
            int producer = Integer.parseInt(parts[0]);
            assertThat(Long.parseLong(parts[1]))
                    .as("next of producer " + producer)
                    .isEqualTo(next[producer]);
            next[producer]++;
        }
        DistributedMap<String, String> last = restored.map("last", Codecs.string(), Codecs.string());
        for (int producer = 0; producer < PRODUCERS; producer++) {
            long offered = next[producer] - 1;
            assertThat(offered).isGreaterThanOrEqualTo(before[producer]);
            long written = Long.parseLong(last.getOrDefault("" + producer, "0"));
            assertThat(written).as("of producer " + producer).isBetween(offered - 1, offered);
        }
    }

    /** A member of a multi-node cluster cannot know on its own how much of its log tail is committed. */
    private void assertLogTailIsExportedWithNote() throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        List<String> notes = new ArrayList<>();
        Selection numbers = new Selection("numbers", null, null);
        assertThat(NGridBackups.export(directory.resolve("node-1"), numbers, null, lines, notes::add))
                .isTrue();
        long exported = lines.toString(StandardCharsets.UTF_8).lines().count() - 1;
        assertThat(exported)
                .isGreaterThanOrEqualTo(LongStream.range(0, PRODUCERS)
                        .map(producer -> acknowledged.get((int) producer))
                        .sum());
        assertThat(notes)
                .anyMatch(note -> note.matches("queue numbers: its last \\d+ elements were offered in the entries"
                        + " from \\d+ on, and only the other nodes know whether those were acknowledged"));
    }

    @Test
    void backupOfAnyNodeIsConsistentAndContainsAllAcknowledgedWrites() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(PRODUCERS);
        List<long[]> before = new ArrayList<>();
        try (TestCluster nodes = new TestCluster(directory, 3, NGridNodes::start).start()) {
            await().atMost(Timeouts.HANG).until(() -> nodes.node(1).leader().isPresent());
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < PRODUCERS; i++) {
                int producer = i;
                running.add(threads.submit(() -> produce(nodes.node(1 + producer % 3), producer)));
            }
            for (int number = 1; number <= 3; number++) {
                long[] atLeast = acknowledgedNow();
                await().until(() -> acknowledged.get(0) >= atLeast[0] + 20);
                before.add(acknowledgedNow());
                String written =
                        ((NodeView) nodes.node(number)).backup(directory.resolve("backup-" + number), line -> {});
                assertThat(written).contains("queue numbers = ").contains("map last = " + PRODUCERS);
            }
            stopped.set(true);
            for (Future<?> future : running) {
                future.get();
            }
            ((NodeView) nodes.node(2))
                    .restore(directory.resolve("backup-1"), new Selection("numbers", null, "old"), false, line -> {});
            assertThat(nodes.node(1).queue("old", Codecs.string()).sizeAsLong())
                    .isBetween(
                            Arrays.stream(before.get(0)).sum(),
                            nodes.node(1).queue("numbers", Codecs.string()).sizeAsLong());

            // A node keeps a log tail at its stop only if no map has changed since its last checkpoint.
            ((NodeView) nodes.node(1)).backup(directory.resolve("checkpoint"), line -> {});
            nodes.node(1).queue("numbers", Codecs.string()).addAll(List.of("tail 1", "tail 2"));
            nodes.node(1).catchUp();
        } finally {
            stopped.set(true);
            threads.shutdownNow();
        }
        assertLogTailIsExportedWithNote();
        for (int number = 1; number <= 3; number++) {
            Path data = directory.resolve("new-" + number);
            NGridConfig config = Timeouts.config()
                    .nodeId("node-9")
                    .port(Ports.free(1)[0])
                    .dataDirectory(data)
                    .build();
            NGridBackups.restore(directory.resolve("backup-" + number), config.nodeId(), data, line -> {});
            try (NGridNode restored = NGridNodes.start(config)) {
                assertPointInTime(restored, "numbers", before.get(number - 1));
                assertThat(restored.queue("numbers", Codecs.string()).offer("more"))
                        .isTrue();
            }
        }
    }
}
