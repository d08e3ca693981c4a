package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.api.ElementState;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.ConsumerInfo;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.EventInfo;
import io.ngrid.management.FindingInfo;
import io.ngrid.management.LatencyInfo;
import io.ngrid.management.LockInfo;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.PeerMXBean;
import io.ngrid.management.QueueInfo;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.service.ManagementService;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Views;
import java.lang.reflect.Proxy;
import java.security.PrivilegedAction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Administration through MXBean proxies, which convert every value to an open type and back. */
class AdministrationTest {
    private static final long EXPIRY = Instant.parse("2099-03-01T12:00:00Z").toEpochMilli();
    private static final Latency FAST = new Latency(10, 500, 800, 1_000, 2_000);
    private static final Latency SLOW = new Latency(10, 300_000, 350_000, 400_000, 500_000);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeView view = new FakeView();
    private final ManagementService management = new ManagementService(view);
    private final NotificationListeners listeners = new NotificationListeners("test");
    private final ClusterMXBean cluster = proxy(new ClusterBean(management), ClusterMXBean.class);
    private final NodeMXBean node = proxy(new NodeBean(management, listeners), NodeMXBean.class);
    private final QueueMXBean orders =
            proxy(new QueueBean(management, new Readings(management.monitoring()), "orders"), QueueMXBean.class);

    private <T> T proxy(T bean, Class<T> type) {
        try {
            ObjectName name = new ObjectName("test:type=" + type.getSimpleName());
            server.registerMBean(bean, name);
            return JMX.newMXBeanProxy(server, name, type);
        } catch (JMException e) {
            throw new AssertionError(e);
        }
    }

    @BeforeEach
    void populate() {
        view.setPeer("node-2", MemberRole.VOTER, "s2", DiskHealth.FINE);
        view.addQueue("orders", "string");
        view.setQueue(
                "mail",
                "string",
                3,
                0,
                Views.deliveries("mail.dlq").with("dead", 2).build());
        view.addQueue("mail.dlq", "string");
        view.reports.add(report("node-1", NodeState.LEADER, FAST, Map.of("node-2", SLOW), EXPIRY + 1_000, List.of()));
        view.reports.add(report(
                "node-2",
                NodeState.FOLLOWER,
                SLOW,
                Map.of(),
                EXPIRY,
                List.of(Views.consumer("orders", "node-2", "shop [7]", 3_000, FAST))));
    }

    private static NodeReport report(
            String id,
            NodeState state,
            Latency fsyncs,
            Map<String, Latency> acks,
            long expiry,
            List<ConsumerReport> consumers) {
        return Views.report(id, state)
                .with("fsyncs", fsyncs)
                .with("acks", acks)
                .with("diskFreeBytes", 30L << 30)
                .with("diskTotalBytes", 40L << 30)
                .with("certificateExpiryMillis", expiry)
                .with("consumers", consumers)
                .build();
    }

    @AfterEach
    void close() throws Exception {
        listeners.close();
        management.close();
    }

    @Test
    void showsLatenciesFreeDiskAndCertificateOfEveryNode() {
        assertThat(cluster.getNodes())
                .containsExactly(
                        "node-1: LEADER; fsync p99 1.0 ms; disk fine, 30.0 GiB free; certificate expires 2099-03-01T12:00:01Z",
                        "node-2: FOLLOWER; fsync p99 400.0 ms; ack p99 400.0 ms; lag 1; disk slow, 30.0 GiB free; certificate expires 2099-03-01T12:00:00Z");
        assertThat(cluster.getNodeData())
                .extracting(info -> info.acks().p99Micros())
                .containsExactly(0L, 400_000L);
        assertThat(cluster.getCertificateExpiry()).isEqualTo("2099-03-01T12:00:00Z");
        assertThat(node.getCertificateDaysLeft()).isPositive();
        assertThat(node.getFsyncLatency()).isEqualTo(new LatencyInfo(10, 500, 800, 1_000, 2_000));
        PeerMXBean peer = proxy(new PeerBean(management.monitoring(), new NodeId("node-2")), PeerMXBean.class);
        assertThat(peer.getAckLatency().maxMicros()).isEqualTo(500_000);
        assertThat(peer.getDiskFreeBytes()).isEqualTo(30L << 30);

        view.reports.clear();
        assertThat(cluster.getCertificateExpiry()).isEmpty();
        assertThat(node.getCertificateDaysLeft()).isNull();
    }

    @Test
    void showsConsumersAndQueuesWithoutAny() {
        assertThat(cluster.getQueuesWithoutConsumer()).containsExactly("mail");
        assertThat(cluster.getQueues())
                .containsExactly(
                        "mail: 3 ready; 2 dead; no consumer; in 2.5/s, out 1.5/s",
                        "orders: 3 ready; 1 consumer; in 2.5/s, out 1.5/s");
        assertThat(cluster.getQueueData()).extracting(QueueInfo::source).containsExactly("", "mail", "");
        assertThat(cluster.getConsumerData()).extracting(ConsumerInfo::bundle).containsExactly("shop [7]");
        assertThat(orders.getConsumers()).containsExactly("orders: shop [7] on node-2; handling p99 1.0 ms; idle 3 s");
        assertThat(orders.getDedupWindowMillis()).isEqualTo(300_000);
        assertThat(orders.getConsumerCount()).isEqualTo(1);
        assertThat(orders.getHandlingP99Micros()).isEqualTo(1_000);
    }

    @Test
    void deadLettersAreAFindingButDoNotAffectReadiness() {
        assertThat(cluster.getFindingData()).extracting(FindingInfo::code).contains("dead-letters");
        assertThat(cluster.getFindings()).anyMatch(line -> line.startsWith("WARNING: Queue mail has 2 dead letters."));
        assertThat(cluster.getAttention()).startsWith("0 critical, " + cluster.getWarningCount() + " warning");
        assertThat(node.check()).contains("FAIL deadletters 3");
        assertThat(List.of(node.isHealthy(), node.isReady(), node.isLive())).containsExactly(false, true, true);
    }

    @Test
    @SuppressWarnings("removal")
    void recordsTheAuthenticatedUser() {
        Subject ann = new Subject(true, Set.of(new JMXPrincipal("ann")), Set.of(), Set.of());
        Subject.doAs(ann, (PrivilegedAction<Boolean>) () -> {
            orders.purge();
            return true;
        });
        node.promote("node-2");

        assertThat(cluster.readEvents(10)).extracting(EventInfo::user).containsExactly(Caller.UNAUTHENTICATED, "ann");
        assertThat(cluster.findEvents("PURGE"))
                .isEqualTo(orders.showEvents())
                .isEqualToNormalizingWhitespace(
                        "1970-01-01T00:00:01Z queue-purge orders by ann via JMX on node-1: purged; it held 3 elements");
        assertThat(cluster.findEvents("bob")).isEqualTo("none");
    }

    @Test
    void findsABulkChangeBehindAThousandRoutineEvents() {
        Actor ann = new Actor("ann", Actor.Channel.HTTP);
        view.audit(ann, "search-delete", "orders", true, "deleted 3 of 3 matches");
        for (int i = 0; i < 1_000; i++) {
            view.audit(ann, "queue-offer", "mail", true, "offered");
        }
        assertThat(cluster.findEvents("delete")).isEqualTo(orders.showEvents()).contains("search-delete orders");
    }

    @Test
    void passesTheSelectionAndModeOfARestore() {
        List<String> progress = new ArrayList<>();
        view.onBackup = () -> progress.add(node.getRestoreProgress());

        assertThat(node.restore("b", "fail")).isEqualTo("b " + Selection.ALL + " append=false");
        assertThat(node.restoreQueue("b", "q", "", "append"))
                .isEqualTo("b " + new Selection("q", null, null) + " append=true");
        assertThat(node.restoreMap("b", "m", "copy", "fail"))
                .isEqualTo("b " + new Selection(null, "m", "copy") + " append=false");
        assertThat(node.importLines("f", "append")).isEqualTo("f append=true");
        assertThat(progress).containsOnly("loaded 1 of 2 queues");
        assertThat(node.getRestoreProgress()).isEmpty();
    }

    /** JConsole fills in "String". */
    @Test
    void destructiveChoicesMustBeSpelledOut() {
        assertThatThrownBy(() -> node.restore("b", "String")).hasMessageEndingWith("allowed: fail or append");
        assertThatThrownBy(() -> node.forceRecover("String")).hasMessageContaining("dry run");
        assertThat(node.forceRecover("")).isEqualTo("dry run");
        assertThat(node.forceRecover("yes-lose-what-only-missing-nodes-have")).isEqualTo("recovered");
    }

    @Test
    void wrapsResultsForTheDialogOfJConsole() {
        assertThat(cluster.showOverview()).contains("\nWARNING: Queue mail has 2 dead letters.", "\nnode-2: FOLLOWER");
        assertThat(cluster.showOverview().lines()).allMatch(line -> line.strip().length() <= Dialog.WIDTH);
        String start = "x".repeat(Dialog.WIDTH - 1);
        String emoji = Character.toString(0x1F600);
        assertThat(Dialog.of(List.of(start + emoji, start + " word")))
                .isEqualTo(start + "\n    " + emoji + "\n" + start + "\n    word");
    }

    @Test
    void listsReadOnlyOperationsFirst() {
        assertThat(new ClusterBean(management).getMBeanInfo().getOperations())
                .extracting(MBeanOperationInfo::getName)
                .containsExactly(
                        "findEvents",
                        "readEvents",
                        "readPolicyChanges",
                        "showAllPolicyChanges",
                        "showEvents",
                        "showOverview",
                        "showPolicies",
                        "showPolicyChanges",
                        "showSchedules",
                        "showTemporaryQueue",
                        "applyPolicies",
                        "applySetupFile",
                        "breakLock",
                        "createMap",
                        "createQueue",
                        "createTopic",
                        "deleteSchedule",
                        "deleteTemporaryQueue",
                        "pauseSchedule",
                        "raiseTokens",
                        "resumeSchedule",
                        "runSchedule");
    }

    @Test
    void compositeDataIsNeverRenderedAsHtml() {
        String markup = "<HTML>a";
        ElementView element = new ElementView(
                1,
                ElementState.DEAD,
                1,
                0,
                -1,
                "",
                markup,
                new Content(Content.Format.TEXT, markup, 7, false, ""),
                "",
                markup,
                Map.of(),
                OfferOptions.DEFAULT_PRIORITY,
                -1,
                -1,
                "",
                -1,
                "",
                Map.of());
        view.audit(new Actor(markup, Actor.Channel.HTTP), "queue-create", markup, false, markup);

        ElementInfo info = OpenData.of(element);
        EventInfo event = cluster.readEvents(1).get(0);
        assertThat(List.of(info.format(), info.content())).containsExactly("HEX", "0x3c48544d4c3e61");
        assertThat(List.of(info.reason(), info.jobId(), event.user(), event.target(), event.result()))
                .containsOnly(" " + markup);
        assertThat(Lines.text(element)).startsWith("sequence 1").endsWith(markup);
    }

    @Test
    void showsLocksAndAuditsRaisingTheirTokens() {
        view.locks.add(new LockView("report", 1_234, "node-2", "<html>\n", 15_000, 12_500, false));

        assertThat(cluster.getLocks())
                .containsExactly("report: held on node-2; token 1234; 12 s of 15 s left; " + Printable.of("<html>\n"));
        assertThat(cluster.getLockData())
                .containsExactly(new LockInfo("report", 1_234, "node-2", " <html>\n", 15_000, 12_500, false));
        assertThat(cluster.raiseTokens(5_000)).isEqualTo("the next token is 5001");
        assertThat(cluster.readEvents(1)).extracting(EventInfo::action).containsExactly("lock-floor");
    }

    @Test
    void auditsBreakingALockAndShowsItToProxies() throws Exception {
        view.locks.add(new LockView("report", 7, "node-2", "", 15_000, 12_500, true));
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("io.ngrid:type=Cluster");
        server.registerMBean(new ClusterBean(management), name);
        ClusterMXBean proxy = JMX.newMXBeanProxy(server, name, ClusterMXBean.class);

        assertThat(proxy.breakLock("report", 7))
                .isEqualTo(
                        "lock report with token 7 is broken: it is free when its lease ends in 12 seconds, or when its holder closes it");
        assertThat(proxy.readEvents(1))
                .extracting(EventInfo::action, EventInfo::target)
                .containsExactly(tuple("lock-break", "report"));
        assertThat(proxy.getLocks()).containsExactly("report: held on node-2; token 7; 12 s of 15 s left; broken");
        assertThat(proxy.getLockData()).containsExactly(new LockInfo("report", 7, "node-2", "", 15_000, 12_500, true));
        assertThatThrownBy(() -> proxy.breakLock("report", 6))
                .hasMessageContaining("lock report is not held with token 6");
    }

    @Test
    void showsOrderingKeyAndHeadersAsText() {
        ElementView waiting = delayed(-1, "<html>k", Map.of("<html>", "<html>v", " <html>", "a\nb"));

        assertThat(Lines.of(waiting).lines())
                .contains(
                        "waits for its key: <html>k",
                        "header <html>: <html>v",
                        "header  <html>: " + Printable.of("a\nb"));
        assertThat(Lines.text(delayed(5_000, "k", Map.of()))).contains("5 s left\n    ordering key: k\n");
        assertThat(Lines.of(delayed(-1, "", Map.of()))).doesNotContain("key", "header");
        assertThat(OpenData.of(waiting).orderingKey()).isEqualTo(" <html>k");
        assertThat(OpenData.of(waiting).headers()).isEqualTo(Map.of(" <html>", " <html>v", "  <html>", "a\nb"));
    }

    private static ElementView delayed(long remainingMillis, String key, Map<String, String> headers) {
        Content content = new Content(Content.Format.TEXT, "x", 1, false, "");
        return new ElementView(
                1,
                ElementState.DELAYED,
                0,
                0,
                remainingMillis,
                "",
                "",
                content,
                key,
                "",
                headers,
                OfferOptions.DEFAULT_PRIORITY,
                -1,
                -1,
                "",
                -1,
                "",
                Map.of());
    }

    @Test
    void parsesSettings() {
        assertThat(Arguments.settings(" codec = kryo; classes=a.B, a.C\r\ncapacity=none;"))
                .isEqualTo(Map.of("codec", "kryo", "classes", "a.B, a.C", "capacity", "none"));
        assertThat(Arguments.settings("")).isEmpty();
        assertThatThrownBy(() -> orders.changeSettings("String")).hasMessageContaining("key=value");
        assertThatThrownBy(() -> orders.changeSettings("capacity=1;capacity=2")).hasMessageContaining("twice");
    }

    @Test
    void failuresHaveOnlyClassesOfTheJdk() {
        assertThatThrownBy(() -> orders.showElements("lost", 0)).hasMessageEndingWith("in-flight, dead");
        assertThatThrownBy(() -> cluster.findEvents(null)).hasMessage("text must not be null");
        view.answers = (method, args) -> {
            throw new IllegalStateException("stopped", new NotFoundException("a cause"));
        };
        assertThatThrownBy(orders::peekText).hasMessage("stopped").hasNoCause();
        view.queues.clear();
        assertThatThrownBy(orders::peekText)
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasMessage("there is no queue orders");
    }

    @Test
    void summarizesAllQueuesOncePerStatus() {
        for (int i = 0; i < 1_000; i++) {
            view.addQueue("queue-" + i, "string");
        }
        NodeStatus[] published = {view.status()};
        List<String> calls = new ArrayList<>();
        Readings readings = new Readings((Monitoring) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Monitoring.class}, (proxy, method, args) -> {
                    if (method.getName().equals("status")) {
                        return published[0];
                    }
                    calls.add(method.getName());
                    return method.invoke(management.monitoring(), args);
                }));

        for (NodeStatus.QueueView queue : published[0].queues()) {
            assertThat(readings.consumers(queue.name()))
                    .hasSize(readings.queueSummary(queue.name()).consumers());
        }
        assertThat(calls).containsExactly("consumers", "queues");

        view.queues.clear();
        published[0] = view.status();
        assertThatThrownBy(() -> readings.queueSummary("orders")).hasMessage("the queue orders no longer exists");
    }
}
