package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NQueue;
import io.ngrid.storage.NQueueOptions;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The process of {@link OpenFilesIT}. Arguments: a directory, and the number of queues and segments. Prints each finished step. */
public final class ManyFiles {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int BATCH = 100;

    private final Path directory;
    private final int count;
    private final int[] ports;
    private final long startNanos = System.nanoTime();

    private ManyFiles(Path directory, int count) throws IOException {
        this.directory = directory;
        this.count = count;
        this.ports = Ports.free(2);
    }

    /**
     * Runs all steps.
     *
     * @param args see above
     * @throws IOException if a file cannot be used
     */
    public static void main(String[] args) throws IOException {
        ManyFiles steps = new ManyFiles(Path.of(args[0]), Integer.parseInt(args[1]));
        steps.fillAndBackUp();
        steps.restartAndDrain();
        steps.export();
        steps.restoreAndSendSnapshot();
        steps.standaloneQueue();
    }

    private void fillAndBackUp() throws IOException {
        try (NGridNode node = start(1, "first")) {
            forAll(queue -> node.queue("q" + queue, Codecs.string()).offerAsync("element-" + queue));
            done("filled");
            ((NodeAdmin) node).backup(directory.resolve("backup"), line -> {});
            done("checkpoint and backup");
            assertThat(((NodeAdmin) node).verify().corrupt()).isZero();
        }
        try (NioDisk disk = NioDisk.readOnly(directory.resolve("first"))) {
            assertThat(new DirectoryCheck(disk, file -> {})
                            .verifyOffline()
                            .report()
                            .corrupt())
                    .isZero();
        }
        done("verified");
    }

    private void restartAndDrain() {
        try (NGridNode node = start(1, "first")) {
            drain(node);
        }
        done("restarted and drained");
    }

    private void export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ClassLoader classes = ManyFiles.class.getClassLoader();
        assertThat(NGridBackups.export(directory.resolve("backup"), Selection.ALL, classes, out, line -> {}))
                .isTrue();
        assertThat(out.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains("element-"))
                        .count())
                .isEqualTo(count);
        done("exported");
    }

    /** A restored log starts after its checkpoint, so the second node needs a snapshot. */
    private void restoreAndSendSnapshot() {
        NGridBackups.restore(
                directory.resolve("backup"), new NodeId("node-1"), directory.resolve("restored"), line -> {});
        done("restored");
        try (NGridNode leader = start(1, "restored");
                NGridNode joining = start(2, "joining")) {
            NodeAdmin view = (NodeAdmin) joining;
            await().atMost(LONG).until(() -> view.status().applied().checkpointIndex() > 0);
            assertThat(view.verify().corrupt()).isZero();
            assertThat(directory
                            .resolve("joining/group-0/gen-2/queues")
                            .toFile()
                            .list())
                    .hasSizeGreaterThanOrEqualTo(count);
            done("snapshot");
            drain(leader);
        }
    }

    private void standaloneQueue() throws IOException {
        Path path = directory.resolve("nqueue");
        NQueueOptions options = NQueueOptions.defaults().withSizes(1_000, 1_000);
        try (NQueue queue = NQueue.open(path, options)) {
            queue.appendAll(Collections.nCopies(count, new byte[600]));
        }
        assertThat(NQueue.verify(path).segments()).isEqualTo(count);
        try (NQueue queue = NQueue.open(path, options)) {
            assertThat(queue.poll(count + 1)).hasSize(count);
        }
        done("standalone queue");
    }

    private void drain(NGridNode node) {
        forAll(queue -> node.queue("q" + queue, Codecs.string())
                .pollAsync()
                .thenAccept(element -> assertThat(element).isEqualTo("element-" + queue)));
    }

    private void forAll(IntFunction<CompletableFuture<?>> call) {
        for (int first = 0; first < count; first += BATCH) {
            List<CompletableFuture<?>> calls = IntStream.range(first, Math.min(count, first + BATCH))
                    .<CompletableFuture<?>>mapToObj(call)
                    .toList();
            calls.forEach(CompletableFuture::join);
        }
    }

    private NGridNode start(int number, String data) {
        NGridConfig.Builder config = NGridConfig.builder()
                .nodeId("node-" + number)
                .port(ports[number - 1])
                .dataDirectory(directory.resolve(data))
                .operationTimeout(Duration.ofMinutes(2));
        if (!data.equals("first")) {
            config.peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1]);
        }
        return NGridNodes.start(config.build());
    }

    private void done(String step) {
        System.out.println(step + " after "
                + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s");
    }
}
