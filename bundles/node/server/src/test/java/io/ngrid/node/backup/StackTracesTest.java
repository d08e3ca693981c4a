package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.StackTraceText;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stack traces of dead letters in the files of a real node [Q32]. */
class StackTracesTest {
    private static final StackTraceText TRACE =
            FailureReason.of(new IOException("\"\u00e9\"\n\ud83d\ude00")).stackTrace();
    private static final String LARGEST = "x".repeat(StackTraceText.MAX_BYTES);
    private static final Duration LEASE = Duration.ofHours(1);

    @TempDir
    Path directory;

    private NGridNode start(String name) {
        return NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory.resolve(name))
                .build());
    }

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue(
                QueueSettings.of("q", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)), Codecs.string());
    }

    private static void addDeadLetters(NGridNode node, int count) throws InterruptedException {
        queue(node).offerAll(Collections.nCopies(count, "element"));
        for (Delivery<String> delivery : queue(node).receive(count, Duration.ZERO, LEASE)) {
            ((WorkerDelivery) delivery).fail(Duration.ZERO, "why", TRACE);
        }
    }

    private static String trace(NGridNode node, String queue, long sequence) {
        return ((NodeAdmin) node).stackTrace(queue, sequence);
    }

    private Path backUp(NGridNode node, String name) {
        ((NodeAdmin) node).backup(directory.resolve(name), line -> {});
        return directory.resolve(name);
    }

    private static void assertKept(NGridNode node) {
        assertThat(queue(node).deadLetters(0, 10))
                .extracting(DeadLetter::reason)
                .containsExactly("why");
        long sequence = queue(node).deadLetters(0, 1).get(0).sequence();
        assertThat(queue(node).admin().get(sequence).orElseThrow().reason()).contains("why");
        assertThat(trace(node, "q", sequence)).isEqualTo(TRACE.text());
        assertThat(trace(node, "q.dlq", sequence)).isEqualTo(TRACE.text());
    }

    @Test
    void aTraceSurvivesRestartsRestoresAndAnExport() throws Exception {
        Path backup;
        try (NGridNode node = start("node")) {
            addDeadLetters(node, 1);
            assertKept(node);
        }
        try (NGridNode node = start("node")) {
            assertKept(node);
            backup = backUp(node, "backup");
        }
        NGridBackups.restore(backup, new NodeId("node-1"), directory.resolve("restored"), line -> {});
        Path export = directory.resolve("export.jsonl");
        try (OutputStream out = Files.newOutputStream(export)) {
            assertThat(NGridBackups.export(backup, Selection.ALL, null, out, line -> {}))
                    .isTrue();
        }
        try (NGridNode node = start("restored")) {
            assertKept(node);
            node.deleteQueue("q", true);
            ((NodeAdmin) node).restore(backup, Selection.ALL, false, line -> {});
            assertKept(node);
            node.deleteQueue("q", true);
            ((NodeAdmin) node).importLines(export, false, line -> {});
            assertKept(node);
        }
    }

    @Test
    void aTraceLastsExactlyAsLongAsItsDeadLetter() throws Exception {
        try (NGridNode node = start("node")) {
            addDeadLetters(node, 4);
            backUp(node, "first"); // takes a checkpoint
            assertThat(queueFiles()).contains("IOException");
            DistributedQueue<String> letters = node.queue("q.dlq", Codecs.string());
            letters.receive(1, Duration.ZERO, LEASE).get(0).nack(Duration.ZERO, "another error");
            assertThat(trace(node, "q", 1)).isEqualTo(TRACE.text());

            letters.receive(1, Duration.ZERO, LEASE).get(0).ack();
            queue(node).admin().retry(2);
            queue(node).admin().delete(3);
            node.changeQueue(QueueSettings.of("q", "string")
                    .with(DeliverySettings.UNSET.withMaxDeliveries(1).withOption("dead.letters.max", "1")));
            assertThat(trace(node, "q", 2)).isEmpty();
            queue(node).offer("newer");
            queue(node).receive(2, Duration.ZERO, LEASE).get(1).reject("displaces the oldest");
            assertThat(queue(node).deadLetters(0, 10))
                    .extracting(DeadLetter::sequence)
                    .containsExactly(5L);
            for (long sequence = 1; sequence <= 6; sequence++) {
                assertThat(trace(node, "q", sequence)).isEmpty();
            }
            letters.clear(); // a file is kept while it has any reason
            backUp(node, "second");
        }
        assertThat(queueFiles()).doesNotContain("IOException");
    }

    private String queueFiles() throws IOException {
        StringBuilder contents = new StringBuilder();
        try (Stream<Path> all = Files.walk(directory.resolve("node"))) {
            for (Path file : all.filter(each ->
                            each.toString().endsWith(".seg") && each.toString().contains("queues"))
                    .toList()) {
                contents.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents.toString();
    }

    private void importLetters(NGridNode node, int count, String element) throws IOException {
        Path file = Files.writeString(
                directory.resolve("import.jsonl"),
                IntStream.rangeClosed(1, count)
                        .mapToObj(i -> "{'queue':'q.dlq','deadLetterOf':'q','element':'" + element + "','reason':'" + i
                                + "','stackTrace':'" + LARGEST + "'}\n")
                        .collect(Collectors.joining("", "{'queue':'q','codec':'string','maxDeliveries':1}\n", ""))
                        .replace('\'', '"'));
        ((NodeAdmin) node).importLines(file, false, line -> {});
    }

    @Test
    @Tag("slow")
    void theLargestElementCanHaveTheLargestTrace() throws Exception {
        try (NGridNode node = start("node")) {
            importLetters(node, 1, "e".repeat(Action.MAX_BYTES));
            long sequence = queue(node)
                    .admin()
                    .list(ElementState.DEAD, 0, 1)
                    .elements()
                    .getFirst()
                    .sequence();
            assertThat(trace(node, "q", sequence)).isEqualTo(LARGEST);
        }
    }

    /** Together they exceed a batch of the import, a part that a listing reads, and the memory of an export's window. */
    @Test
    @Tag("slow")
    void manyLargeTracesAreReadInParts() throws Exception {
        int count = 1_200;
        List<String> reasons =
                IntStream.rangeClosed(1, count).mapToObj(String::valueOf).toList();
        Path backup;
        try (NGridNode node = start("node")) {
            importLetters(node, count, "e");
            backup = backUp(node, "backup");
            assertThat(queue(node).deadLetters(0, count))
                    .extracting(DeadLetter::reason)
                    .isEqualTo(reasons);
        }
        try (SavedState files = new NqueueStorageFactory().saved(backup, file -> {})) {
            ReadOnlyQueue letters = Objects.requireNonNull(
                    StateCodec.read(Objects.requireNonNull(files.checkpoint()).state())
                            .queue("q.dlq"));
            for (int window : new int[] {2, count}) {
                SavedReasons saved = new SavedReasons(
                        new SavedBodies(files), List.of(letters), StoredReasons.nextNumber(letters), e -> {}, window);
                for (int i = window == 2 ? count - 3 : 1; i <= count; i++) {
                    assertThat(saved.get(letters.lowestSequence() + i - 1, i))
                            .isEqualTo(new FailureText(reasons.get(i - 1), LARGEST));
                }
            }
        }
    }
}
