package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.state.PreservedState.Row;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.LastError;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every setting and element state through a restart, a snapshot and the three restore routes, on real nodes and disks. */
class PreservedStateTest {
    private final StorageFactory storage = new NqueueStorageFactory();
    private TestCluster nodes;
    private int backups;

    @TempDir
    Path directory;

    @BeforeEach
    void createCluster() {
        nodes = new TestCluster(directory, 3, NGridNodes::start);
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @Test
    void everyPartOfTheStateHasARow() {
        Stream<String> parts = PreservedState.TYPES.stream()
                .flatMap(type -> (type.isEnum()
                                ? Stream.of(type.getEnumConstants()).map(Object::toString)
                                : Stream.of(type.getDeclaredFields())
                                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                                        .map(Field::getName))
                        .map(name -> type.getSimpleName() + "." + name));
        assertThat(parts.filter(part -> !PreservedState.NOT_TRANSFERRED.contains(part)))
                .hasSameElementsAs(PreservedState.ROWS.stream().map(Row::covers).toList());
    }

    @Test
    void checkpointRoundTrips() throws IOException {
        GridState state = PreservedState.build().state;
        byte[] checkpoint = StateCodecTest.write(state);
        GridState decoded = StateCodecTest.read(checkpoint);
        assertThat(decoded).isEqualTo(state);
        assertThat(StateCodecTest.write(decoded)).isEqualTo(checkpoint);
    }

    @Test
    void restart() throws IOException {
        backUp(source());
        closeAll();
        verify(start("source", 1), Row::restarted);
    }

    /** The source's log starts after its data, so a new node has to receive a snapshot. */
    @Test
    void snapshot() throws IOException {
        backUp(source());
        verify(start("learner", 2, 1), Row::restarted);
    }

    @Test
    void offlineRestore() throws IOException {
        NGridBackups.restore(backUp(source()), new NodeId("restored"), directory.resolve("restored"), line -> {});
        verify(start("restored", 2), Row::offline);
    }

    @Test
    void onlineRestoreThroughAFollower() throws IOException {
        Path backup = backUp(source());
        closeAll();
        List<NodeAdmin> cluster =
                nodes.start().all().stream().map(NodeAdmin.class::cast).toList();
        assertThat(cluster.get(0).restore(backup, Selection.ALL, false, line -> {}))
                .isEqualTo(
                        "loaded: queue keyed = 6, queue keyed.dlq = 1, queue q = 7, queue failed = 1, queue sub = 5, topics = 1, map m = 6, producers = 3; "
                                + "queue q is paused, as it was saved: resume it with ngrid:queue-resume q");
        for (NodeAdmin node : cluster) {
            verify(node, Row::online);
        }
    }

    @Test
    void exportImportAndRestart() throws IOException {
        Path file = directory.resolve("export.jsonl");
        try (OutputStream out = Files.newOutputStream(file)) {
            NGridBackups.export(backUp(source()), Selection.ALL, null, out, line -> {});
        }
        start("imported", 2).importLines(file, false, line -> {});
        closeAll();
        verify(start("imported", 2), Row::online);
    }

    private NodeAdmin source() {
        TestGrid grid = PreservedState.build();
        Member self = new Member(new NodeId("source"), new StorageId(UUID.randomUUID()));
        ClusterId cluster = new ClusterId(UUID.randomUUID());
        LogPosition position = new LogPosition(2, grid.state.appliedIndex() + 1);
        GridState restored =
                grid.state.inNewCluster(position, new Configuration(cluster, List.of(self), 0, FeatureLevel.LATEST));
        // With the holders of locks, the held entry and the temporary queue, which a restore drops.
        GridState state = new GridState(
                restored.appliedIndex(),
                restored.appliedEpoch(),
                restored.time(),
                restored.configuration(),
                restored.formation(),
                grid.state.queues(),
                grid.state.maps(),
                restored.sessions(),
                restored.ended(),
                grid.state.tombstones(),
                restored.declarations(),
                true,
                grid.state.expiry(),
                restored.producers(),
                grid.state.locks(),
                restored.hash());

        Consumer<SavedState.BodySink> bodies = sink -> PreservedState.ELEMENTS.forEach(
                element -> sink.body(PreservedState.sequence(state, element), TestGrid.bytes(element)));
        storage.create(
                directory.resolve("source"),
                new Identity(self.node(), self.storage(), cluster, 0, FeatureLevel.LATEST),
                new Seed(
                        position,
                        state.time(),
                        out -> StateCodec.write(state, out),
                        Map.of(
                                PreservedState.queue(state).created(),
                                bodies,
                                PreservedState.keyed(state).created(),
                                fromFirst(PreservedState.KEYED_BODIES),
                                PreservedState.subscription(state).created(),
                                fromFirst(PreservedState.PUBLISHED_BODIES),
                                state.queues()
                                        .get(PreservedState.TEMPORARY)
                                        .get()
                                        .created(),
                                fromFirst(List.of(TestGrid.bytes("temporary"))),
                                StoredReasons.key(PreservedState.queue(state)),
                                reasons(grid, PreservedState.queue(state)),
                                StoredReasons.key(PreservedState.keyed(state)),
                                reasons(grid, PreservedState.keyed(state)))),
                new Random(1));
        return start("source", 1);
    }

    private static Consumer<SavedState.BodySink> fromFirst(List<byte[]> bodies) {
        return sink -> IntStream.range(0, bodies.size()).forEach(i -> sink.body(i + 1, bodies.get(i)));
    }

    private static Consumer<SavedState.BodySink> reasons(TestGrid grid, ReadOnlyQueue queue) {
        return sink -> StoredReasons.forEachRange(
                queue,
                grid.state.deadLettersOf(queue),
                (first, last) -> LongStream.rangeClosed(first, last)
                        .forEach(number -> sink.body(number, grid.bodies.read(StoredReasons.key(queue), number))));
    }

    private NodeAdmin start(String id, int number, int... peers) {
        return (NodeAdmin) nodes.start(
                number,
                config -> config.nodeId(id)
                        .insecure(true)
                        .peers(nodes.addresses(peers))
                        .dataDirectory(directory.resolve(id)));
    }

    private static String lastError(NodeAdmin node, long sequence) {
        QueueSettings settings = node.node().queueSettings("q").orElseThrow().withClasses(List.of());
        return node.managedNode()
                .queue(settings, Codecs.bytes())
                .admin()
                .get(sequence)
                .orElseThrow()
                .lastError()
                .orElse("");
    }

    private Path backUp(NodeAdmin node) {
        Path backup = directory.resolve("backup-" + ++backups);
        node.backup(backup, line -> {});
        return backup;
    }

    /** A backup is a copy of the node's own checkpoint. */
    private void verify(NodeAdmin node, Function<Row, Object> expected) throws IOException {
        try (SavedState files = storage.saved(backUp(node), file -> {})) {
            GridState state = StateCodec.read(files.checkpoint().state());
            SoftAssertions.assertSoftly(softly -> PreservedState.ROWS.forEach(
                    row -> softly.assertThat(String.valueOf(row.probe().apply(state)))
                            .as(row.covers())
                            .isEqualTo(String.valueOf(expected.apply(row)))));
            ReadOnlyQueue queue = PreservedState.queue(state);
            List<String> bodies = new ArrayList<>();
            files.bodies(
                    queue.created(),
                    new TreeMap<>(Map.of(
                            PreservedState.sequence(state, "redriven"),
                            PreservedState.skipped(queue) + queue.offered())),
                    (sequence, body) -> bodies.add(TestGrid.text(body)));
            assertThat(bodies).isEqualTo(PreservedState.ELEMENTS);
            long number =
                    state.deadLettersOf(queue).recordsFrom(0).next().record().reasonNumber();
            List<String> reasons = new ArrayList<>();
            files.bodies(
                    StoredReasons.key(queue),
                    new TreeMap<>(Map.of(number, number)),
                    (each, body) -> reasons.add(TestGrid.text(body)));
            assertThat(reasons).containsExactly("bad \"IBAN\"\n");
            assertThat(Stream.of("retrying", "retried")
                            .map(element -> lastError(node, PreservedState.sequence(state, element))))
                    .containsExactly("later", LastError.LEASE_ENDED);
            ReadOnlyQueue keyed = PreservedState.keyed(state);
            List<byte[]> wrapped = new ArrayList<>();
            files.bodies(keyed.created(), allSequences(keyed), (sequence, body) -> wrapped.add(body));
            assertThat(wrapped)
                    .as("payloads with their ordering keys and headers")
                    .containsExactlyElementsOf(PreservedState.KEYED_BODIES);

            List<byte[]> published = new ArrayList<>();
            ReadOnlyQueue subscription = PreservedState.subscription(state);
            files.bodies(subscription.created(), allSequences(subscription), (sequence, body) -> published.add(body));
            assertThat(published).containsExactlyElementsOf(PreservedState.PUBLISHED_BODIES);
        }
    }

    private static NavigableMap<Long, Long> allSequences(ReadOnlyQueue queue) {
        long skipped = PreservedState.skipped(queue);
        return new TreeMap<>(Map.of(skipped + 1, skipped + queue.offered()));
    }
}
