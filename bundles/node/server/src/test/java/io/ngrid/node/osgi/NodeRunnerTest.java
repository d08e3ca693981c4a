package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.Ports;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

class NodeRunnerTest {
    @TempDir
    Path directory;

    private final List<NGridNode> registered = new CopyOnWriteArrayList<>();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private Dictionary<?, ?> properties;
    private NodeRunner runner;
    private boolean registrationFails;

    @BeforeEach
    void create() {
        runner = new NodeRunner(
                context(),
                loadService(TransportFactory.class),
                loadService(ElectionFactory.class),
                loadService(ReplicationFactory.class),
                loadService(StorageFactory.class));
    }

    private static <T> T loadService(Class<T> type) {
        return ServiceLoader.load(type).findFirst().orElseThrow();
    }

    /** A minimal service registry that supports only registering and unregistering. */
    private BundleContext context() {
        return (BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (proxy, method, args) -> {
                    if (method.getName().endsWith("BundleListener")) {
                        return null;
                    }
                    if (method.getName().equals("getProperty")) {
                        return directory.resolve(RememberedIdentity.NAME).toString();
                    }
                    assertThat(method.getName()).isEqualTo("registerService");
                    if (args[1] instanceof String reason) {
                        refused.add(reason);
                        return registration(() -> refused.remove(reason));
                    }
                    if (registrationFails) {
                        throw new NoClassDefFoundError("Absent");
                    }
                    assertThat((String[]) args[0])
                            .containsExactly(
                                    NGridNode.class.getName(),
                                    Grid.class.getName(),
                                    NodeView.class.getName(),
                                    NodeAdmin.class.getName());
                    NGridNode node = ((NodeServiceFactory) args[1]).node().withLocksOf("test [1]");
                    assertThat(node).isInstanceOf(NodeAdmin.class);
                    properties = (Dictionary<?, ?>) args[2];
                    registered.add(node);
                    return registration(() -> registered.remove(node));
                });
    }

    private ServiceRegistration<?> registration(Runnable removal) {
        return (ServiceRegistration<?>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ServiceRegistration.class}, (proxy, method, args) -> {
                    if (method.getName().equals("unregister")) {
                        removal.run();
                    }
                    return null;
                });
    }

    private Map<String, Object> settings(String... keysAndValues) {
        Map<String, Object> map = new HashMap<>(Map.of("felix.fileinstall.filename", "file:/etc/io.ngrid.node.cfg"));
        map.put("data.directory", directory.resolve("data").toString());
        map.put("port", "0");
        map.put("operation.timeout", "2m");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }

    @AfterEach
    void stop() {
        runner.stop();
        assertThat(registered).isEmpty();
        assertThat(refused).isEmpty();
    }

    @Test
    void registersARunningNode() {
        runner.configure(settings("operation.timeout", "150s"));

        assertThat(registered).hasSize(1);
        assertThat(properties.get("ngrid.node")).isEqualTo("node-1");
        assertThat(properties.get("ngrid.cluster")).isEqualTo("ngrid");
        assertThat(properties.get("ngrid.operation.timeout")).isEqualTo(150_000L);
        assertThat(registered.get(0).queue("q", Codecs.string()).offer("a")).isTrue();
    }

    @Test
    void aTypingMistakeStopsOnlyANodeWithoutData() {
        Map<String, Object> mistaken = settings("operation.timeout", "3M", "backup.directory", "\u201C/backups\u201D");
        runner.configure(mistaken);
        assertThat(registered).isEmpty();

        runner.configure(settings());
        runner.unconfigure();
        runner.configure(mistaken);

        assertThat(registered).hasSize(1);
        assertThat(properties.get("ngrid.operation.timeout")).isEqualTo(180_000L);
        assertThat(refused).singleElement().asString().contains("is not allowed", "applies anyway");
    }

    @Test
    void retriesStartUntilPortIsFree() throws Exception {
        try (ServerSocket occupied = new ServerSocket(Ports.free(1)[0], 1, InetAddress.getLoopbackAddress())) {
            runner.configure(settings("port", "" + occupied.getLocalPort()));

            assertThat(registered).isEmpty();
            assertThat(refused)
                    .singleElement()
                    .asString()
                    .startsWith("/etc/io.ngrid.node.cfg: ")
                    .contains("port")
                    .contains("" + occupied.getLocalPort());
        }
        await().until(() -> !registered.isEmpty());
        await().until(refused::isEmpty);
        runner.stop();
        await().until(() -> threads().isEmpty());
    }

    @Test
    void correctedFileCancelsRetries() throws Exception {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            runner.configure(settings("port", "" + occupied.getLocalPort()));
            runner.configure(settings());

            assertThat(registered).hasSize(1);
            assertThat(refused).isEmpty();
        }
    }

    @Test
    void stopsNodeWhenFileIsDeleted() {
        runner.configure(settings());
        runner.unconfigure();

        assertThat(registered).isEmpty();
    }

    @Test
    void doesNotStartWhenDirectoryCannotBeCreated() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        String path = file.resolve("data").toString();

        runner.configure(settings("data.directory", path));

        assertThat(registered).isEmpty();
        assertThat(refused).singleElement().asString().startsWith("/etc/io.ngrid.node.cfg: data.directory = " + path);
    }

    @Test
    void doesNotStartOnDataOfAnotherNode() {
        runner.configure(settings());
        registered.get(0).queue("q", Codecs.string()).offer("a");
        runner.unconfigure();
        runner.configure(settings("node.id", "node-2"));

        assertThat(registered).isEmpty();
        assertThat(refused)
                .singleElement()
                .asString()
                .startsWith("/etc/io.ngrid.node.cfg: ")
                .contains("node-1")
                .contains("node-2");
    }

    @Test
    void releasesTheDataIfTheServiceCannotBeRegistered() {
        registrationFails = true;
        runner.configure(settings());
        assertThat(refused).singleElement().asString().contains("defective", "Absent");

        registrationFails = false;
        runner.configure(settings());
        assertThat(registered).hasSize(1);
    }

    @Test
    void invalidChangeLeavesNodeRunning() {
        runner.configure(settings());
        NGridNode before = registered.get(0);
        runner.configure(settings("heartbeat", "fast"));

        assertThat(registered).containsExactly(before);
        assertThat(refused)
                .singleElement()
                .asString()
                .startsWith("/etc/io.ngrid.node.cfg: heartbeat = fast is not allowed")
                .endsWith("; the node keeps its current settings");

        runner.configure(settings());

        assertThat(registered).containsExactly(before);
        assertThat(refused).isEmpty();
    }

    @Test
    void changeRestartsNodeAndKeepsData() throws Exception {
        runner.configure(settings());
        NGridNode before = registered.get(0);
        before.queue("q", Codecs.string()).offer("a");
        runner.configure(settings("heartbeat", "50ms"));

        assertThat(registered).hasSize(1).doesNotContain(before);
        assertThat(registered.get(0).queue("q", Codecs.string()).poll()).isEqualTo("a");
    }

    @Test
    void revertsChangeWhenNodeCannotStart() throws Exception {
        runner.configure(settings());
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            runner.configure(settings("port", "" + occupied.getLocalPort()));
        }

        assertThat(registered).hasSize(1);
        assertThat(refused).singleElement().asString().endsWith("; the node starts with its previous settings");
        assertThat(registered.get(0).queue("q", Codecs.string()).offer("a")).isTrue();
    }

    @Test
    void warnsOnceAboutDifferentQuorum() {
        runner.configure(settings());
        NGridNode node = registered.get(0);
        List<String> warnings = new CopyOnWriteArrayList<>();
        node.addListener(new QuorumCheck("a.cfg", 1, warnings::add));
        node.addListener(new QuorumCheck("b.cfg", 0, warnings::add));
        QuorumCheck other = new QuorumCheck("c.cfg", 2, warnings::add);
        await().until(() -> node.state() == NodeState.LEADER);
        other.changed(node);
        other.changed(node);

        assertThat(warnings)
                .containsExactly("c.cfg: replication.quorum = 2 is ignored: the cluster uses 1 of 1;"
                        + " correct the file, or run ngrid:quorum-set 2");
    }

    private static List<String> threads() {
        Thread[] threads = new Thread[Thread.activeCount() + 16];
        int count = Thread.enumerate(threads);
        return Arrays.stream(threads, 0, count)
                .filter(Thread::isAlive)
                .map(Thread::getName)
                .filter(name -> name.startsWith("ngrid-"))
                .toList();
    }

    @Test
    void doesNotBlameTheConfigurationForCorruption() throws Exception {
        runner.configure(settings());
        registered.get(0).queue("q", Codecs.string()).offer("a");
        runner.unconfigure();
        Path vote = directory.resolve("data/group-0/vote");
        Files.write(vote, new byte[(int) Files.size(vote)]);
        runner.configure(settings());
        assertThat(refused).singleElement().asString().contains("is corrupt").doesNotContain(".cfg");
    }
}
