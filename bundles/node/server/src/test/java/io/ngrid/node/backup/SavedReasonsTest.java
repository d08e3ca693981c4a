package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.view.NodeView;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the reasons of dead letters from a node's files [Q32]. */
class SavedReasonsTest {
    private static final int LETTERS = 10;

    @TempDir
    Path directory;

    private NGridNode start() {
        return NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("node"))
                .build());
    }

    /** Rejects the even sequences, highest first, so that reasons and dead letters are in opposite orders. */
    private Path backUpDeadLetters(NGridNode node) throws InterruptedException {
        DistributedQueue<String> queue = node.queue("q", Codecs.string());
        queue.offerAll(Collections.nCopies(2 * LETTERS, "element"));
        List<Delivery<String>> deliveries = queue.receive(2 * LETTERS, Duration.ZERO, Duration.ofHours(1));
        for (int sequence = 2 * LETTERS; sequence > 0; sequence -= 2) {
            deliveries.get(sequence - 1).reject("reason " + sequence);
            deliveries.get(sequence - 2).ack();
        }
        ((NodeView) node).backup(directory.resolve("backup"), line -> {});
        return directory.resolve("backup");
    }

    private static List<String> expected() {
        return Stream.iterate(2, sequence -> sequence + 2)
                .limit(LETTERS)
                .map(sequence -> "reason " + sequence)
                .toList();
    }

    @Test
    void listingsReadThemFromDisk() throws InterruptedException {
        try (NGridNode node = start()) {
            backUpDeadLetters(node);
            DistributedQueue<String> queue = node.queue("q", Codecs.string());
            assertThat(queue.deadLetters(0, 100)).extracting(DeadLetter::reason).isEqualTo(expected());
            assertThat(queue.admin().get(4).orElseThrow().reason()).contains("reason 4");
        }
    }

    @Test
    void theySurviveARestartAndTheirFilesAreDeletedAfterAPurgeAndARedrive() throws Exception {
        try (NGridNode node = start()) {
            backUpDeadLetters(node);
        }
        try (NGridNode node = start()) {
            DistributedQueue<String> queue = node.queue("q", Codecs.string());
            assertThat(queue.deadLetters(0, 100)).extracting(DeadLetter::reason).isEqualTo(expected());
            assertThat(queueFiles()).anyMatch(content -> content.contains("reason 2"));

            queue.admin().retry(2);
            node.queue("q.dlq", Codecs.string()).clear();
            ((NodeView) node).backup(directory.resolve("later"), line -> {}); // takes a checkpoint
        }
        assertThat(queueFiles()).isNotEmpty().noneMatch(content -> content.contains("reason"));
    }

    private List<String> queueFiles() throws IOException {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> all = Files.walk(directory.resolve("node"))) {
            for (Path file : all.filter(each -> each.toString().contains("queues") && Files.isRegularFile(each))
                    .toList()) {
                contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    @Test
    void batchesOfAnySizeFindEveryReason() throws Exception {
        try (NGridNode node = start();
                SavedState files = new NqueueStorageFactory().saved(backUpDeadLetters(node), file -> {})) {
            ReadOnlyQueue letters = letters(files);
            for (int size : new int[] {1, 3, LETTERS}) {
                SavedReasons reasons = new SavedReasons(
                        new SavedBodies(files, size),
                        List.of(letters),
                        StoredReasons.nextNumber(letters),
                        e -> {
                            throw e;
                        },
                        4);
                assertThat(read(letters, reasons)).isEqualTo(expected());
                List<Long> sequences = new ArrayList<>();
                new SavedBodies(files, size)
                        .read(
                                letters.created(),
                                Long.MAX_VALUE,
                                letters::forEachRange,
                                (sequence, body) -> sequences.add(sequence));
                assertThat(sequences).isEqualTo(letters.readyFrom(0, LETTERS));
            }
        }
    }

    @Test
    void corruptReasonsAreReportedAndCostNoElement() throws Exception {
        try (NGridNode node = start()) {
            backUpDeadLetters(node);
        }
        List<CorruptionException> reported = new ArrayList<>();
        try (SavedState files = new NqueueStorageFactory().saved(directory.resolve("node"), file -> {})) {
            ReadOnlyQueue letters = letters(files);
            corrupt(String.valueOf(StoredReasons.key(letters)), "reason 2");
            SavedReasons reasons = new SavedReasons(
                    new SavedBodies(files), List.of(letters), StoredReasons.nextNumber(letters), reported::add);
            assertThat(read(letters, reasons))
                    .hasSize(LETTERS)
                    .startsWith(SavedReasons.LOST)
                    .endsWith("reason 20");
        }
        assertThat(reported).hasSize(1);
    }

    private void corrupt(String store, String text) throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("node"))) {
            Path segment = all.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains(store))
                    .findFirst()
                    .orElseThrow();
            byte[] content = Files.readAllBytes(segment);
            content[new String(content, StandardCharsets.ISO_8859_1).lastIndexOf(text)] ^= 1;
            Files.write(segment, content);
        }
    }

    private static ReadOnlyQueue letters(SavedState files) throws IOException {
        return StateCodec.read(Objects.requireNonNull(files.checkpoint()).state())
                .queues()
                .get("q.dlq")
                .get();
    }

    private static List<String> read(ReadOnlyQueue letters, SavedReasons reasons) {
        List<String> texts = new ArrayList<>();
        letters.recordsFrom(0)
                .forEachRemaining(letter ->
                        texts.add(reasons.get(letter.sequence(), letter.record().reasonNumber())
                                .reason()));
        return texts;
    }
}
