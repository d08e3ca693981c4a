package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.Member;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;

/** A real node with its management service, on a disk whose faults and free space the test controls. */
final class WatchedNode implements AutoCloseable {
    private static final long DISK_BYTES = 50L << 30;

    final MemoryDisk disk;
    final NGridNode node;
    final NodeAdmin view;
    final ManagementService management;
    volatile long freeBytes = DISK_BYTES;
    volatile long totalBytes = DISK_BYTES;

    /** The messages that the node does not receive, by the ID of their sender. */
    volatile BiPredicate<String, Message> dropped = (sender, message) -> false;

    WatchedNode(NGridConfig config, MemoryDisk disk) throws IOException {
        this.disk = disk;
        Files.createDirectories(config.dataDirectory()); // for the file of events
        Disk sized =
                overriding(Disk.class, disk, Map.of("usableBytes", () -> freeBytes, "totalBytes", () -> totalBytes));
        node = NGridNodes.start(
                config,
                (options, listener) -> new NettyTransportFactory().create(options, filtered(listener)),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                overriding(StorageFactory.class, new NqueueStorageFactory(), Map.of("disk", () -> sized)));
        view = (NodeAdmin) node;
        management = new ManagementService(view);
    }

    private static <T> T overriding(Class<T> type, T target, Map<String, Supplier<Object>> results) {
        return intercepting(type, target, (method, args) -> results.get(method));
    }

    private TransportListener filtered(TransportListener listener) {
        return intercepting(
                TransportListener.class,
                listener,
                (method, args) -> method.equals("received")
                                && dropped.test(((Member) args[0]).node().value(), (Message) args[1])
                        ? () -> null
                        : null);
    }

    /** Calls the target unless the function returns a replacement for the call. */
    private static <T> T intercepting(
            Class<T> type, T target, BiFunction<String, Object[], Supplier<Object>> replacements) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            Supplier<Object> result = replacements.apply(method.getName(), args);
            try {
                return result == null ? method.invoke(target, args) : result.get();
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    static ConditionFactory eventually() {
        return await().atMost(Timeouts.HANG).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(30));
    }

    /** @param name the node or queue that it concerns; empty for the cluster */
    void awaitFinding(String code, String name) {
        eventually().untilAsserted(() -> assertThat(findings(code)).contains(name));
    }

    void awaitEndOf(String code) {
        eventually().untilAsserted(() -> assertThat(findings(code)).isEmpty());
    }

    List<String> findings(String code) {
        List<Finding> all = management.monitoring().allFindings();
        assertThat(all)
                .as("placeholders in the advice")
                .noneMatch(finding -> finding.advice().matches(".*\\{[a-z]+}.*"));
        return all.stream()
                .filter(finding -> finding.code().equals(code))
                .map(Finding::name)
                .toList();
    }

    void awaitEvent(String action, String target) {
        eventually()
                .untilAsserted(() -> assertThat(view.events())
                        .filteredOn(event -> event.action().equals(action))
                        .extracting(ClusterEvent::target)
                        .as("%s in %s", action, view.events())
                        .contains(target));
    }

    @Override
    public void close() {
        disk.clearFaults();
        management.close();
        node.close();
    }
}
