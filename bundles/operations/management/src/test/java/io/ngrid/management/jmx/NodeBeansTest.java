package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Names;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferResult;
import io.ngrid.management.MapMXBean;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.PeerMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.operations.Container;
import io.ngrid.management.service.ManagementService;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Views;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeBeansTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeView view = new FakeView();
    private final List<String> refused = List.of("io.ngrid.node.cfg: port = 74oo is not allowed");
    private final ManagementService management = new ManagementService(view, new Container() {
        @Override
        public List<Refusal> refusals() {
            return refused.stream()
                    .map(reason -> new Refusal(Cause.FILE, reason))
                    .toList();
        }
    });
    private final ServerRegistry registry = new ServerRegistry(MBeanServerFactory.newMBeanServer());
    private final NodeBeans beans = new NodeBeans(management, registry, registry);

    @BeforeEach
    void addServer() {
        registry.add(server);
    }

    @AfterEach
    void close() throws Exception {
        beans.close();
        management.close();
        assertThat(names()).isEmpty();
    }

    private Set<String> names() throws Exception {
        Set<String> names = new TreeSet<>();
        server.queryNames(new ObjectName("io.ngrid:*"), null).forEach(name -> names.add(name.getCanonicalName()));
        return names;
    }

    private <T> T proxy(String keys, Class<T> type) throws Exception {
        return JMX.newMXBeanProxy(server, new ObjectName("io.ngrid:" + keys), type);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void registersAndUnregistersBeansWithStatus() throws Exception {
        view.addPeer("node-2");
        view.addQueue("orders", "string");
        view.addMap("prices", "string", "string");
        beans.refresh();
        assertThat(names())
                .containsExactlyInAnyOrder(
                        "io.ngrid:node=node-1,type=Cluster",
                        "io.ngrid:node=node-1,type=Node",
                        "io.ngrid:node=node-1,peer=node-2,type=Peer",
                        "io.ngrid:name=orders,node=node-1,type=Queue",
                        "io.ngrid:name=prices,node=node-1,type=Map");

        view.queues.clear();
        view.addQueue("other", "string");
        beans.refresh();
        assertThat(names())
                .contains("io.ngrid:name=other,node=node-1,type=Queue")
                .doesNotContain("io.ngrid:name=orders,node=node-1,type=Queue");
    }

    /** Names.check rejects all other characters, so no name needs quoting. */
    @Test
    void namesNeedNoQuotingInObjectNames() throws Exception {
        String name = "azAZ09._-";
        Names.check("queue", name);
        view.addPeer(name);
        view.addQueue(name, "string");
        view.addMap(name, "string", "string");
        beans.refresh();
        assertThat(names())
                .contains(
                        "io.ngrid:node=node-1,peer=" + name + ",type=Peer",
                        "io.ngrid:name=" + name + ",node=node-1,type=Queue",
                        "io.ngrid:name=" + name + ",node=node-1,type=Map");
    }

    @Test
    void attributesReflectStatus() throws Exception {
        view.addPeer("node-2");
        view.addQueue("orders", "string");
        view.addMap("prices", "string", "bytes");
        beans.refresh();

        NodeMXBean node = proxy("type=Node,node=node-1", NodeMXBean.class);
        assertThat(node.getState()).isEqualTo("LEADER");
        assertThat(node.getRefusedFiles()).isEqualTo(refused);
        assertThat(node.getLeader()).isEqualTo("node-1");
        assertThat(node.getVoters()).containsExactly("node-1");
        assertThat(node.getPeersConnected()).isEqualTo(1);
        assertThat(node.getLastForceMicros()).isEqualTo(120);
        PeerMXBean peer = proxy("type=Peer,node=node-1,peer=node-2", PeerMXBean.class);
        assertThat(peer.getLagEntries()).isEqualTo(1);
        assertThat(peer.isConnected()).isTrue();
        assertThat(List.of(node.getVersion(), peer.getVersion())).containsExactly("1.0.0", "1.1.0");
        assertThat(peer.getLagBytes()).isEqualTo(300);
        assertThat(List.of(peer.getMemberRole(), peer.getStorageId(), peer.getDisk()))
                .containsExactly("learner", "s2", "fine");
        assertThat(List.of(node.getMemberRole(), node.getDisk())).containsExactly("voter", "fine");
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=orders", QueueMXBean.class);
        assertThat(List.of(
                        queue.getSize(),
                        queue.getCapacity(),
                        queue.getOffered(),
                        queue.getPolled(),
                        queue.getWaiters()))
                .containsExactly(3L, 10L, 7L, 4L, 1L);
        MapMXBean map = proxy("type=Map,node=node-1,name=prices", MapMXBean.class);
        assertThat(map.getValueCodec()).isEqualTo("bytes");
        assertThat(map.getBytes()).isEqualTo(20);
    }

    @Test
    void describesAllAttributesAndOperations() throws Exception {
        view.addPeer("node-2");
        view.addQueue("orders", "string");
        view.addMap("prices", "string", "bytes");
        beans.refresh();

        for (ObjectName name : server.queryNames(new ObjectName("io.ngrid:*"), null)) {
            MBeanInfo info = server.getMBeanInfo(name);
            assertThat(info.getDescriptor().getFieldValue("mxbean")).isEqualTo("true");
            assertThat(info.getDescription()).endsWith(".");
            for (MBeanAttributeInfo attribute : info.getAttributes()) {
                assertThat(attribute.getDescription()).as(attribute.getName()).endsWith(".");
                server.getAttribute(name, attribute.getName());
            }
            for (MBeanOperationInfo operation : info.getOperations()) {
                assertThat(operation.getDescription()).as(operation.getName()).endsWith(".");
                if (operation.getName().matches("(delete|remove|purge|poll|force|upgrade|break|close).*")) {
                    assertThat(operation.getDescription()).startsWith("WARNING: ");
                }
                for (MBeanParameterInfo parameter : operation.getSignature()) {
                    assertThat(parameter.getName()).as(operation.getName()).doesNotMatch("(p|arg)\\d");
                    assertThat(parameter.getDescription())
                            .as(operation.getName())
                            .endsWith(".");
                    // JConsole disables an operation with a parameter that it cannot read from a text field.
                    assertThat(parameter.getType()).isIn("java.lang.String", "long", "int", "boolean");
                }
            }
        }
        MBeanInfo queue = server.getMBeanInfo(new ObjectName("io.ngrid:type=Queue,node=node-1,name=orders"));
        MBeanAttributeInfo size = Stream.of(queue.getAttributes())
                .filter(attribute -> attribute.getName().equals("Size"))
                .findFirst()
                .orElseThrow();
        assertThat(size.getDescriptor().getFieldValue("units")).isEqualTo("elements");
        MBeanOperationInfo browse = Stream.of(queue.getOperations())
                .filter(operation -> operation.getName().equals("browse"))
                .findFirst()
                .orElseThrow();
        assertThat(browse.getSignature()[1].getName()).isEqualTo("max");
        assertThat(browse.getImpact()).isEqualTo(MBeanOperationInfo.INFO);
    }

    @Test
    void verifyReturnsOneLinePerFile() throws Exception {
        beans.refresh();
        assertThat(proxy("type=Node,node=node-1", NodeMXBean.class).verify())
                .containsExactly(
                        "group-0/vote\tepoch and vote\t2\t8192\tOK\t",
                        "group-0/log/1.log\tlog\t0\t0\tCORRUPT\tat offset 7: bad",
                        "verify: CORRUPT corrupt=1 files=2 bytes=8192");
    }

    /** A JMX client has only the JDK's classes. */
    @Test
    void convertsStorageExceptionToJdkException() throws Exception {
        beans.refresh();
        view.unreadable = new StorageException("cannot read group-0/vote", null);
        assertThatThrownBy(
                        () -> proxy("type=Node,node=node-1", NodeMXBean.class).verify())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cannot read group-0/vote");
    }

    @Test
    void transfersLeadershipToNamedOrBestNode() throws Exception {
        beans.refresh();
        NodeMXBean node = proxy("type=Node,node=node-1", NodeMXBean.class);
        assertThat(node.transferLeadership("node-2")).isEqualTo("node-2 leads now, after 23 ms");
        assertThat(node.transferLeadership("")).isEqualTo("node-3 leads now, after 23 ms");
        assertThatThrownBy(() -> node.transferLeadership("node-9"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("node-9 is not a voter of this cluster; voters: node-1, node-2");
        assertThatThrownBy(() -> node.transferLeadership("no such node"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no such node")
                .hasMessageNotContaining("Exception");
    }

    @Test
    void reportsBackupProgress() throws Exception {
        beans.refresh();
        NodeMXBean node = proxy("type=Node,node=node-1", NodeMXBean.class);
        List<String> seen = new ArrayList<>();
        view.onBackup = () -> seen.add(node.getBackupProgress());
        assertThat(node.backup("/backup/monday")).isEqualTo("/backup/monday holds everything");
        assertThat(seen).containsExactly("copied 1 of 2 MiB");
        assertThat(node.getBackupProgress()).isEmpty();
        view.unreadable = new StorageException("no space", null);
        assertThatThrownBy(() -> node.backup("/backup/monday")).hasMessage("no space");
        assertThat(node.getBackupProgress()).isEmpty();
    }

    @Test
    void exposesUpgradeAndRedrive() throws Exception {
        view.addQueue("orders", "kryo");
        view.answers = (method, args) -> method.equals("redrive") ? (Object) Math.min(7L, (long) args[0]) : null;
        beans.refresh();
        assertThat(proxy("type=Node,node=node-1", NodeMXBean.class).upgrade())
                .isEqualTo("the cluster goes from feature level 0 to 1");
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=orders", QueueMXBean.class);
        assertThat(queue.redrive(5)).isEqualTo(5);
        assertThat(queue.redrive(100)).isEqualTo(7);
    }

    @Test
    void exposesDeliveryStatisticsAndRates() throws Exception {
        view.setQueue(
                "orders",
                "string",
                110,
                12,
                Views.deliveries("orders.dlq")
                        .with("inFlight", 1)
                        .with("delayed", 2)
                        .with("dead", 3)
                        .with("acked", 4)
                        .with("expired", 5)
                        .with("dropped", 6)
                        .with("redelivered", 7)
                        .with("oldestMillis", 8_000)
                        .with("oldestHolder", "node-2")
                        .build());
        beans.refresh();
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=orders", QueueMXBean.class);
        assertThat(queue.getOfferedPerSecond()).isEqualTo(2.5);
        assertThat(queue.getTakenPerSecond()).isEqualTo(1.5);
        assertThat(queue.getReady()).isEqualTo(queue.getSize());
        assertThat(List.of(queue.getInFlight(), queue.getDelayed(), queue.getDeadLetters(), queue.getAcknowledged()))
                .containsExactly(1L, 2L, 3L, 4L);
        assertThat(List.of(queue.getExpired(), queue.getDropped(), queue.getRedelivered(), queue.getOldestMillis()))
                .containsExactly(5L, 6L, 7L, 8_000L);
        assertThat(queue.getOldestHolder()).isEqualTo("node-2");
        assertThat(queue.getDeadLetterQueue()).isEqualTo("orders.dlq");
    }

    @Test
    void unregistersBeansWhenCloseIsInterrupted() throws Exception {
        beans.refresh();
        Thread closer = Thread.currentThread();
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicBoolean closed = new AtomicBoolean();
        view.onStatus = () -> {
            if (Thread.currentThread().getName().equals("ngrid-node-1-management")) {
                busy.countDown();
                awaitUninterruptibly(release);
            }
        };
        beans.start();
        busy.await();
        Thread releaser = new Thread(
                () -> { // hold the lock on the beans until close blocks on it
                    while (closer.getState() != Thread.State.BLOCKED && !closed.get()) {
                        Thread.onSpinWait();
                    }
                    release.countDown();
                });
        releaser.start();
        closer.interrupt();
        beans.close();
        assertThat(Thread.interrupted()).as("the interrupt status is preserved").isTrue();
        closed.set(true);
        releaser.join();
        assertThat(names()).isEmpty();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        boolean done = false;
        while (!done) {
            try {
                latch.await();
                done = true;
            } catch (InterruptedException e) {
                // ignore the shutdown interrupt and keep working
            }
        }
    }

    @Test
    void supportsTextOperationsOnQueues() throws Exception {
        view.addQueue("orders", "string");
        beans.refresh();
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=orders", QueueMXBean.class);

        view.answers = (method, args) -> switch (method) {
            case "offer" ->
                new String((byte[]) args[0], StandardCharsets.UTF_8).equals("grün")
                        ? new OfferResult(OfferResult.Status.ADDED, 1)
                        : new OfferResult(OfferResult.Status.FULL, -1);
            case "poll" -> utf8("grün");
            case "peek" -> null;
            default -> List.of(utf8("a"), utf8("b"));
        };

        assertThat(queue.offerText("grün")).isTrue();
        assertThat(queue.pollText()).isEqualTo("grün");
        assertThat(queue.peekText()).isNull();
        assertThat(queue.browse(0, 10)).containsExactly("a", "b");
    }

    @Test
    void showsBinaryDataInHexAndRejectsTextWrites() throws Exception {
        view.addQueue("objects", "kryo");
        view.addMap("prices", "kryo", "bytes");
        beans.refresh();
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=objects", QueueMXBean.class);
        MapMXBean map = proxy("type=Map,node=node-1,name=prices", MapMXBean.class);
        byte[] binary = {1, (byte) 0xff};
        view.keys.addAll(List.of(binary, utf8("k")));
        view.answers = (method, args) -> switch (method) {
            case "poll" -> utf8("a");
            case "get" -> Arrays.equals((byte[]) args[0], binary) ? binary : null;
            default -> throw new AssertionError(method);
        };

        assertThat(queue.pollText()).isEqualTo("0x61");
        assertThatThrownBy(() -> queue.offerText("a"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("codec kryo");
        assertThat(map.keys(1)).containsExactly("0x01ff");
        assertThat(map.getText("0x01ff")).isEqualTo("0x01ff");
        assertThatThrownBy(() -> map.putText("k", "v")).hasMessageContaining("codec kryo");
    }

    @Test
    void convertsClusterErrorsToJdkExceptions() throws Exception {
        view.addQueue("orders", "string");
        beans.refresh();
        QueueMXBean queue = proxy("type=Queue,node=node-1,name=orders", QueueMXBean.class);
        view.answers = (method, args) -> {
            throw new NoQuorumException("1 of 3 voters");
        };

        assertThatThrownBy(queue::peekText).hasMessage("not executed: 1 of 3 voters");
    }

    @Test
    void namesAndStopsItsThread() throws Exception {
        for (int i = 0; i < 100; i++) { // an executor reports termination just before its thread ends
            NodeBeans instance = new NodeBeans(
                    management,
                    new ServerRegistry(MBeanServerFactory.newMBeanServer()),
                    new ServerRegistry(MBeanServerFactory.newMBeanServer()));
            instance.start();
            assertThat(threads()).contains("ngrid-node-1-management");
            instance.close();
            assertThat(threads()).doesNotContain("ngrid-node-1-management");
        }
    }

    private static List<String> threads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .map(ThreadInfo::getThreadName)
                .toList();
    }

    @Test
    void notifiesClientsOfChanges() throws Exception {
        beans.refresh();
        ObjectName node = new ObjectName("io.ngrid:type=Node,node=node-1");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        server.addNotificationListener(
                node, (event, handback) -> received.add(event.getType() + ": " + event.getMessage()), null, null);
        beans.refresh();
        assertThat(received).isEmpty();

        view.addPeer("node-2");
        view.addQueue("orders.dlq", "bytes");
        beans.refresh();
        assertThat(List.of(received.take(), received.take(), received.take()))
                .containsExactly(
                        "io.ngrid.peer.up: node-2 at 127.0.0.1:7402",
                        "io.ngrid.member.joined: node-2 is a learner",
                        "io.ngrid.deadletter: 7 new in orders.dlq");

        view.setQueue(
                "orders.dlq",
                "bytes",
                7,
                4,
                new NodeStatus.DeliveryView("", 0, 0, 0, 0, 0, 2, 0, 0, "", 0, null, null, -1, 0, 2));
        beans.refresh();
        assertThat(received.take())
                .as("also if they displace others")
                .isEqualTo("io.ngrid.deadletter: 2 new in orders.dlq");
        beans.close();
        assertThat(received).isEmpty();
    }

    @Test
    void notifiesClientsOfMembershipChanges() throws Exception {
        view.addPeer("node-2");
        beans.refresh();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        server.addNotificationListener(
                new ObjectName("io.ngrid:type=Node,node=node-1"),
                (event, handback) -> received.add(event.getType() + ": " + event.getMessage()),
                null,
                null);

        view.setPeer("node-2", MemberRole.VOTER, "s2", DiskHealth.FINE);
        assertThat(nextNotification(received)).isEqualTo("io.ngrid.member.promoted: node-2 is a voter");

        view.voters.add(new NodeId("node-2"));
        view.setPeer("node-2", MemberRole.VOTER, "s2", DiskHealth.DAMAGED);
        assertThat(nextNotification(received)).isEqualTo("io.ngrid.member.degraded: node-2 is degraded");

        view.setPeer("node-2", MemberRole.LEARNER, "s3", DiskHealth.FINE);
        assertThat(nextNotification(received))
                .isEqualTo("io.ngrid.member.joined: node-2 is a learner, its storage is new");

        view.setPeer("node-2", MemberRole.VOTER, "s3", DiskHealth.FINE);
        assertThat(nextNotification(received))
                .isEqualTo("io.ngrid.member.replaced: node-2 is a voter with the storage s3");

        view.voters.clear();
        view.setPeer("node-2", MemberRole.LEAVING, "s3", DiskHealth.FINE);
        beans.refresh(); // must emit nothing, or the next assertion fails
        view.setPeer("node-2", MemberRole.REMOVED, "s3", DiskHealth.UNKNOWN);
        assertThat(nextNotification(received)).isEqualTo("io.ngrid.member.removed: node-2 was removed");
        beans.close();
        assertThat(received).isEmpty();
    }

    private String nextNotification(BlockingQueue<String> received) throws InterruptedException {
        beans.refresh();
        return received.take();
    }

    @Test
    void describesAllNotifications() throws Exception {
        beans.refresh();
        assertThat(server.getMBeanInfo(new ObjectName("io.ngrid:type=Node,node=node-1"))
                        .getNotifications())
                .allSatisfy(info -> assertThat(info.getDescription()).isNotBlank())
                .flatExtracting(info -> List.of(info.getNotifTypes()))
                .contains("io.ngrid.state", "io.ngrid.quorum.lost", "io.ngrid.member.joined", "io.ngrid.deadletter")
                .doesNotHaveDuplicates();
    }
}
