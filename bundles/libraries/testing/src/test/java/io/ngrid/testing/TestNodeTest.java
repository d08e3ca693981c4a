package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.TopicSettings;
import io.ngrid.testlog.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestNodeTest {
    record Order(int id) {}

    private static final Codec<Order> ORDERS = Codecs.kryo(Order.class.getClassLoader(), Order.class);

    @TempDir
    Path directory;

    private final TestNode grid = TestNode.start();

    @AfterEach
    void close() {
        grid.close();
    }

    @Test
    void handlesOfTheSharedTypesSurviveARestart() {
        Grid shared = grid.node();
        SharedTopic<String> topic = shared.topic("news", Codecs.string());
        DistributedQueue<String> mail = topic.subscribe("mail", HeaderFilter.ALL);
        SharedMap<String, String> map = shared.map("prices", Codecs.string(), Codecs.string());
        topic.publish("before");

        grid.restart();

        shared.atomically(topic.publishing("after", OfferOptions.NONE), map.putting("k", "v"));
        assertThat(mail).containsExactly("before", "after");
        assertThat(map).isEqualTo(Map.of("k", "v"));
    }

    @Test
    void handlesAndDataSurviveARestart() {
        DistributedTopic<String> topic = grid.topic("news", Codecs.string());
        DistributedQueue<String> mail = topic.subscribe("mail", HeaderFilter.ALL);
        DistributedMap<String, String> map = grid.map("prices", Codecs.string(), Codecs.string());
        Set<Object> handles = new HashSet<>(List.of(topic, mail));
        topic.publish("before");
        map.put("k", "v");
        Set<String> keys = map.keySet();
        long epoch = grid.node().epoch();

        grid.restart();

        assertThat(grid.node().canServe()).isTrue();
        assertThat(grid.node().epoch()).isGreaterThan(epoch);
        topic.publish("after");
        assertThat(mail).containsExactly("before", "after");
        assertThat(map).isEqualTo(Map.of("k", "v"));
        assertThat(keys).isEqualTo(Set.of("k"));
        assertThat(handles.contains(mail)).isTrue();
        assertThatThrownBy(() -> mail.drainTo(mail)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    @Tag("hosts")
    void dataSurvivesCheckpoints() {
        DistributedQueue<byte[]> queue = grid.queue("large", Codecs.bytes());
        for (int i = 0; i < 400; i++) { // more than the heap, and enough for several checkpoints
            queue.add(body(i));
            if (i % 150 == 149) {
                grid.restart();
            }
            if (i >= 10) {
                assertThat(queue.poll()).isEqualTo(body(i - 10));
            }
        }
    }

    private static byte[] body(int number) {
        byte[] body = new byte[1_500_000];
        Arrays.fill(body, (byte) number);
        return body;
    }

    @Test
    void leavesNoFileAndNoThread() {
        TestNode other = TestNode.start(config -> config.nodeId("tidy").dataDirectory(directory));
        other.queue("orders", Codecs.string()).clear();
        other.restart();
        other.close();
        other.close();
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().contains("tidy")));
        assertThat(directory).isEmptyDirectory();
        assertThatThrownBy(other::restart).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void restartLogsNoWarning() {
        String log = LogCapture.during(() -> {
            grid.queue("orders", Codecs.string()).offerDelayed("later", Duration.ofDays(100));
            grid.restart();
            grid.advance(Duration.ofDays(40));
            grid.restart();
        });
        assertThat(log).doesNotContain("WARN");
    }

    @Test
    void evaluatesSelectorsAndRefusesInvalidOnes() {
        DistributedTopic<String> sales = grid.topic("sales", Codecs.string());
        DistributedQueue<String> large = sales.subscribe("large", HeaderFilter.selector("amount > 100"));
        assertThatThrownBy(() -> sales.subscribe("mistyped", HeaderFilter.selector("amount >> 100")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("sales.mistyped", "filter");
        grid.restart();

        sales.publish("small", OfferOptions.NONE.withHeader("amount", "50"));
        sales.publish("large", OfferOptions.NONE.withHeader("amount", "150"));

        assertThat(large).containsExactly("large");
    }

    @Test
    void rejectsPeers() {
        assertThatThrownBy(() -> TestNode.start(config -> config.peers("127.0.0.1:7401")))
                .hasMessageContaining("NGridNodes.start");
    }

    @Test
    void usesTheSettingsOfAFile() throws IOException {
        DistributedQueue<Order> queue =
                open("codec = kryo\ncapacity = 1\nclasses = old.Order = " + Order.class.getName());
        assertThat(queue.offer(new Order(1))).isTrue();
        assertThat(queue.offer(new Order(2))).isFalse();
        assertThat(queue).containsExactly(new Order(1));
    }

    @Test
    void fileDeclaresASubscription() throws IOException {
        DistributedTopic<Order> topic = grid.topic("news", ORDERS);
        DistributedQueue<Order> queue = open("topic = news");
        topic.publish(new Order(1));
        assertThat(queue).containsExactly(new Order(1));
    }

    @Test
    void usesTheFilesOfAMapAndATopic() throws IOException {
        String classes = "classes = old.Order = " + Order.class.getName();
        Path mapFile = Files.writeString(
                directory.resolve("map.cfg"), "name = last\nttl = 1m\nvalue.codec = kryo\nvalue." + classes);
        Path topicFile = Files.writeString(
                directory.resolve("topic.cfg"), "name = news\ndedup.window = 1h\ncodec = kryo\n" + classes);
        DistributedMap<String, Order> map = grid.map(mapFile, Codecs.string(), ORDERS);
        DistributedTopic<Order> topic = grid.topic(topicFile, ORDERS);
        grid.topic("plain", Codecs.string());
        assertThat(grid.node().topics()).map(TopicSettings::name).containsExactlyInAnyOrder("news", "plain");
        DistributedQueue<Order> mail = topic.subscribe("mail", HeaderFilter.ALL);

        map.put("ann", new Order(1));
        topic.publish(new Order(2));
        grid.restart();
        assertThat(map.get("ann")).isEqualTo(new Order(1));
        assertThat(mail).containsExactly(new Order(2));
        grid.advance(Duration.ofSeconds(61));
        assertThat(map.get("ann")).isNull();
        assertThat(grid.node().topics())
                .extracting(TopicSettings::dedupWindow)
                .containsExactly(Duration.ofHours(1), null);

        assertThatThrownBy(() -> grid.map(mapFile, Codecs.bytes(), ORDERS))
                .hasMessageContainingAll("map.cfg", "key.codec string", "bytes");
        assertThatThrownBy(() -> grid.topic(topicFile, Codecs.string())).hasMessageContaining("topic.cfg");
    }

    @Test
    void reportsAWrongFile() {
        assertThatThrownBy(() -> open("capacty = 1")).hasMessageContainingAll("orders.cfg", "capacty");
        assertThatThrownBy(() -> open("codec = kryo\nclasses = old.Order"))
                .hasMessageContainingAll("orders.cfg", "old.Order", Order.class.getName());
        assertThatThrownBy(() -> grid.queue(Path.of("none.cfg"), ORDERS))
                .hasMessageContaining(Path.of("none.cfg").toAbsolutePath().toString());
    }

    private DistributedQueue<Order> open(String lines) throws IOException {
        return grid.queue(Files.writeString(directory.resolve("orders.cfg"), "name = orders\n" + lines), ORDERS);
    }

    @Test
    void restartDoesNotSubscribeAgain() {
        DistributedTopic<String> topic = grid.topic("news", Codecs.string());
        DistributedQueue<String> mail = topic.subscribe("mail", HeaderFilter.parse("region=eu"));
        topic.subscribe("mail", HeaderFilter.ALL);
        grid.restart();
        assertThat(mail).isEmpty();
        topic.publish("without a region");
        assertThat(mail).hasSize(1);
    }

    @Test
    void closeDuringARestartLeavesNoNode() { // as when JUnit abandons the thread of a test that has timed out
        NGridNode node = grid.node();
        CompletableFuture<Void> stopping = new CompletableFuture<>();
        CompletableFuture<Void> mayStop = new CompletableFuture<>();
        CompletableFuture<Void> started = new CompletableFuture<>();
        var _ = node.singleton("job", new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                started.complete(null);
            }

            @Override
            public void stop() {
                stopping.complete(null);
                mayStop.join();
            }
        });
        started.join();
        CompletableFuture<Void> restart = CompletableFuture.runAsync(grid::restart);
        stopping.join();
        Thread closer = new Thread(grid::close);
        closer.start();
        await().until(() -> closer.getState() != Thread.State.RUNNABLE);
        mayStop.complete(null);
        await().until(() -> restart.isDone() && !closer.isAlive());
        assertThat(node.state()).isEqualTo(NodeState.CLOSED);
    }
}
