package io.ngrid.management.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.management.status.Gateways;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.OverdueSingleton;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.QueueResources.Resource;
import io.ngrid.spi.view.QueueResources.Usage;
import io.ngrid.spi.view.Stability;
import io.ngrid.testkit.Views;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FindingsTest {
    private static final long NOW = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    private static final long GIB = 1L << 30;
    private static final List<NodeId> VOTERS =
            List.of(new NodeId("node-1"), new NodeId("node-2"), new NodeId("node-10"));

    private final Map<String, NodeReport> reports = new TreeMap<>();
    private final Map<String, List<NodeCondition>> conditions = new TreeMap<>();
    private final List<NodeStatus.QueueView> queues = new ArrayList<>();
    private final Set<String> disconnected = new HashSet<>();
    private final Set<String> newDisks = new HashSet<>();
    private QueueResources resources = QueueResources.NONE;
    private NodeState state = NodeState.LEADER;
    private final Findings finder = new Findings(Thresholds.DEFAULT, Map::of);
    private long uptimeMillis;
    private Stability stability = Stability.UNDISTURBED;

    @BeforeEach
    void reportHealthyNodes() {
        VOTERS.forEach(node -> report(node.value(), 1, 100 * GIB, 0, List.of()));
    }

    @Test
    void healthyClusterNeedsNoAttention() {
        queue("orders", 5, 0, 1_000, false);
        assertThat(findings()).isEmpty();
    }

    @Test
    void namesAReplacedDiskUntilItVotes() {
        newDisks.add("node-2");
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("disk-replaced");
            assertThat(finding.advice()).contains("ngrid:node-promote node-2");
        });
    }

    @Test
    void namesTheNodeWhoseDiskIsSlowerThanTheOthers() {
        report("node-2", 40, 100 * GIB, 0, List.of());
        assertThat(findings())
                .singleElement()
                .extracting(Finding::code, Finding::name, Finding::summary)
                .containsExactly(
                        "disk-slow", "node-2", "node-2 has a slow disk: one fsync in ten takes 40 ms or longer.");
    }

    @Test
    void equallySlowDisksAreReportedOnlyFrom100Milliseconds() {
        VOTERS.forEach(node -> report(node.value(), 99, 100 * GIB, 0, List.of()));
        assertThat(findings()).isEmpty();
        VOTERS.forEach(node -> report(node.value(), 100, 100 * GIB, 0, List.of()));
        assertThat(findings()).extracting(Finding::name).containsExactly("node-1", "node-2", "node-10");
    }

    @Test
    void reportsLowDiskSpaceAndExpiringCertificatesBySeverity() {
        report("node-1", 1, GIB, 0, List.of());
        report("node-2", 1, 100 * GIB, NOW + Duration.ofDays(29).toMillis(), List.of());
        report("node-10", 1, 100 * GIB, NOW - 1, List.of());
        assertThat(findings())
                .extracting(Finding::severity, Finding::code, Finding::name)
                .containsExactly(
                        tuple(Finding.Severity.CRITICAL, "certificate", "node-10"),
                        tuple(Finding.Severity.WARNING, "disk-low", "node-1"),
                        tuple(Finding.Severity.WARNING, "certificate", "node-2"));
    }

    @Test
    void namesTheLargestQueuesFrom70Percent() {
        resources = largest(0.699);
        assertThat(findings()).isEmpty();
        resources = largest(0.7);
        assertThat(findings())
                .extracting(Finding::code, Finding::name, Finding::summary)
                .containsExactly(
                        tuple(
                                "queue-memory",
                                "a",
                                "Queue a takes 600.0 KiB of memory, and all queues take 70 % of the budget of 1.0 MiB."),
                        tuple(
                                "queue-disk",
                                "b",
                                "On node-1: Queue b takes 1.0 GiB of the disk, and all queues take 70 % of the space that is available to them."));
        assertThat(findings().get(0).advice()).contains("first on node-2");
    }

    private static QueueResources largest(double ratio) {
        return new QueueResources(
                0,
                1 << 20,
                "node-2",
                "",
                List.of(
                        new Usage("a", Resource.MEMORY, 600 << 10, ratio, false),
                        new Usage("b", Resource.DISK, GIB, ratio, false)));
    }

    @Test
    void reportsThatThisNodeHasTooLittleMemory() {
        resources = new QueueResources(0, 1 << 20, "node-1", "the reason", List.of());
        assertThat(findings())
                .extracting(Finding::code, Finding::summary)
                .containsExactly(tuple("node-memory", "node-1 has too little memory: the reason."));
    }

    @Test
    void consumerOnAnyConnectedNodeCounts() {
        queue("orders", 5, 0, 30_000, false);
        assertThat(codes()).containsExactly("no-consumer");
        report("node-2", 1, 100 * GIB, 0, List.of(Views.consumer("orders", "node-2", "shop", 0, Latency.NONE)));
        assertThat(codes()).isEmpty();
        disconnected.add("node-2");
        assertThat(codes()).containsExactly("node-unreachable", "no-consumer");
    }

    @Test
    void nodeThatSendsNoReportsMayHaveConsumers() {
        queue("orders", 5, 0, 600_000, false);
        reports.remove("node-2");
        assertThat(codes()).isEmpty();
    }

    @Test
    void nodeWhoseReportIsFullMayHaveFurtherConsumers() {
        queue("orders", 5, 0, 600_000, false);
        ConsumerReport other = Views.consumer("other", "node-2", "shop", 0, Latency.NONE);
        report("node-2", 1, 100 * GIB, 0, Collections.nCopies(NodeReport.MAX_CONSUMERS - 1, other));
        assertThat(codes()).containsExactly("no-consumer");
        report("node-2", 1, 100 * GIB, 0, Collections.nCopies(NodeReport.MAX_CONSUMERS, other));
        assertThat(codes()).isEmpty();
        disconnected.add("node-2");
        assertThat(codes()).containsExactly("node-unreachable", "no-consumer");
    }

    @Test
    void distinguishesStalledFromPausedQueues() {
        queue("a", 5, 0, 300_000, false);
        queue("b", 5, 2, 300_000, true);
        report("node-2", 1, 100 * GIB, 0, List.of(Views.consumer("a", "node-2", "shop", 0, Latency.NONE)));
        assertThat(codes()).doesNotContain("stalled");
        uptimeMillis += 300_000;
        assertThat(findings())
                .extracting(Finding::name, Finding::code)
                .containsExactly(tuple("a", "stalled"), tuple("b", "paused"), tuple("b", "dead-letters"));
    }

    @Test
    void backlogOfABusyKeyWithHandlersOfAMinuteIsHealthy() {
        consumer(1, 59_000);
        for (int second = 0; second < 3_600; second += 10) {
            Blocker head = new Blocker(second / 60, 1, true, 86_400_000);
            orders(5, 1, 300, second / 60, head, head);
            assertThat(codesAfter(10_000)).isEmpty();
        }
    }

    @Test
    void slowClientsWithSelectorsAndABacklogOfHigherPrioritiesAreHealthy() {
        clients("2 amqp consumers with selectors: a, b");
        Blocker overtaken = new Blocker(1, 0, false, 86_400_000);
        for (int second = 0; second < 3_600; second += 10) {
            following(second, overtaken, second == 0 ? 1 : 2 + second / 240, 0);
            assertThat(codesAfter(10_000)).isEmpty();
        }
    }

    @Test
    void unselectedElementIsReportedAlthoughHigherPrioritiesPassIt() {
        clients("1 amqp consumer with selectors: a");
        Blocker left = new Blocker(1, 0, false, 1_000);
        following(0, left, 1, 0);
        assertThat(codesAfter(0)).isEmpty();
        following(1, left, 1, 0);
        assertThat(codesAfter(299_999)).isEmpty();
        following(2, left, 9, 0);
        assertThat(codesAfter(1_000)).isEmpty();
        following(3, left, 1, 0);
        assertThat(codesAfter(1_000)).isEmpty();
        assertThat(codesAfter(1)).containsExactly("not-selected");
        following(4, new Blocker(1, 1, true, 1_000), -1, 77);
        assertThat(codesAfter(1)).isEmpty();
    }

    @Test
    void unselectedElementsThatKeepExpiringAreReportedUnlessTheClientsAreBusy() {
        clients("1 amqp consumer with selectors: a");
        for (int step = 0; step <= 70; step++) {
            int inFlight = step <= 40 ? 1 : 0;
            Blocker oldest = new Blocker(step, 0, false, 60_000);
            queues.clear();
            queue(
                    "orders",
                    5,
                    Views.deliveries("orders.dlq")
                            .with("inFlight", inFlight)
                            .with("acked", step)
                            .with("expired", step)
                            .with("oldestMillis", 60_000)
                            .with("oldest", oldest)
                            .with("next", step)
                            .build(),
                    false);
            assertThat(codesAfter(10_000)).isEqualTo(step < 70 ? List.of() : List.of("not-selected"));
        }
        following(99, new Blocker(99, 0, false, 1_000), 99, 0);
        assertThat(codesAfter(1_000)).isEmpty();
    }

    @Test
    void nameOfAClientIsNotTakenForASelector() {
        clients("1 amqp consumer: a with selectors: b");
        following(0, new Blocker(1, 0, false, 1_000), 1, 0);
        assertThat(codesAfter(0)).isEmpty();
        assertThat(codesAfter(300_000)).containsExactly("stalled");
    }

    @Test
    void returnsAreReportedAfterFiveMinutesUnlessTheyCountAnAttempt() {
        clients("1 amqp consumer: a");
        for (int step = 0; step < 28; step++) {
            following(step, new Blocker(1, 1 + step / 4, true, 1_000), -1, 1 + step);
            assertThat(codesAfter(60_000)).isEmpty();
        }
        for (int step = 0; step <= 30; step++) {
            following(100 + step, new Blocker(2, 1, true, 1_000), -1, 100 + step);
            assertThat(codesAfter(10_000)).isEqualTo(step < 30 ? List.of() : List.of("retrying"));
        }
    }

    @Test
    void urgentFindingsComeFirstAndEveryCodeSurvivesTheLimit() {
        queue("letters", 0, 1, 0, false);
        IntStream.range(0, 200).forEach(number -> queue("left-" + number, 1, 0, 600_000, false));
        report("node-2", 400, 100 * GIB, 0, List.of());
        report("node-10", 1, GIB, 0, List.of());

        assertThat(Finding.limited(findings())).hasSize(100);
        assertThat(Finding.limited(findings()).stream().map(Finding::code).distinct())
                .containsExactly("disk-low", "no-consumer", "disk-slow", "dead-letters", "more");
    }

    private void clients(String description) {
        report(
                "node-2",
                1,
                100 * GIB,
                0,
                List.of(Views.remoteConsumers("orders", "node-2", description, 0, Latency.NONE, 1)));
    }

    private void following(long acked, Blocker oldest, long next, long delivery) {
        queues.clear();
        queue(
                "orders",
                5,
                Views.deliveries("orders.dlq")
                        .with("acked", acked)
                        .with("oldestMillis", oldest.ageMillis())
                        .with("oldest", oldest)
                        .with("next", next)
                        .with("oldestDelivery", delivery)
                        .build(),
                false);
    }

    @Test
    void scheduledHeadIsHealthyAndSoIsItsFirstDelivery() {
        consumer(0, 0);
        orders(0, 0, 300, 0, new Blocker(1, 0, false, 0), null);
        assertThat(codesAfter(0)).isEmpty();
        assertThat(codesAfter(86_400_000)).isEmpty();
        Blocker head = new Blocker(1, 1, true, 1_000);
        orders(0, 1, 300, 0, head, head);
        assertThat(codesAfter(1_000)).isEmpty();
    }

    @Test
    void keyIsBlockedAfterEightFailuresOrFiveMinutesWhileOtherKeysContinue() {
        consumer(1, 0);
        orders(0, 0, 300, 1, new Blocker(61, 7, false, 1_000), null);
        assertThat(codesAfter(0)).isEmpty();
        orders(0, 0, 300, 2, new Blocker(61, 8, false, 1_000), null);
        assertThat(findings())
                .extracting(Finding::sequence, Finding::summary)
                .containsExactly(
                        tuple(
                                61L,
                                "Queue orders has 300 blocked elements; element 61 blocks its ordering key after 8 failed attempts."));
        orders(0, 0, 299, 3, new Blocker(62, 0, false, 1_000), null);
        assertThat(codesAfter(0)).isEmpty();
        orders(0, 0, 299, 4, new Blocker(62, 0, false, 1_000), null);
        assertThat(codesAfter(299_999)).isEmpty();
        assertThat(codesAfter(1)).containsExactly("key-blocked");
    }

    @Test
    void mostSpecificCauseOfAnIdleQueueIsReported() {
        Blocker head = new Blocker(7, 1, true, 1_000);
        orders(0, 1, 0, 0, null, head);
        assertThat(codesAfter(0)).isEmpty();
        assertThat(codesAfter(300_000)).containsExactly("stalled");
        consumer(0, 300_000);
        assertThat(codes()).containsExactly("handler-hung");
        consumer(1, 0);
        assertThat(findings()).extracting(Finding::code, Finding::sequence).containsExactly(tuple("retrying", -1L));
        orders(5, 0, 0, 0, null, new Blocker(7, 1, false, 1_000));
        assertThat(findings()).extracting(Finding::code, Finding::sequence).containsExactly(tuple("retrying", 7L));
        orders(5, 0, 0, 1, null, new Blocker(8, 0, false, 1_000));
        assertThat(codes()).isEmpty();
    }

    @Test
    void problemsOfAnyNodeAreReportedAndAMissingCodecExplainsAMissingConsumer() {
        queue("orders", 5, 0, 600_000, false);
        conditions.put(
                "node-1",
                List.of(
                        NodeCondition.of(FindingType.CODEC_MISSING, "queue", "orders", "A."),
                        NodeCondition.of(FindingType.FILE_DIFFERS, "map", "prices", "B."),
                        NodeCondition.of(FindingType.FILE_IGNORED, "", "io.ngrid.queues-x.cfg", "C.")));
        assertThat(findings())
                .extracting(Finding::code, Finding::name, Finding::summary)
                .containsExactly(
                        tuple("codec-missing", "orders", "On node-1: A."),
                        tuple("file-differs", "prices", "On node-1: B."),
                        tuple("file-ignored", "node-1", "On node-1: C."));
    }

    @Test
    void conditionOfALaterReleaseKeepsItsSeverityAndAdvice() {
        queue("orders", 0, 0, 0, true);
        conditions.put("node-2", List.of(new NodeCondition("new", true, "stream", "s", "A.", "B.", false)));

        assertThat(findings().get(0))
                .isEqualTo(new Finding(
                        Finding.Severity.CRITICAL, "new", Finding.Subject.NODE, "node-2", "On node-2: A.", "B."));
    }

    @Test
    void queueThatFillsSeveralDisksHasOneFinding() {
        conditions.put(
                "node-2",
                List.of(NodeCondition.of(FindingType.QUEUE_DISK, "queue", "b", "A.")
                        .withAdvice("B.")));
        assertThat(findings()).extracting(Finding::summary).containsExactly("On node-2: A.");

        resources = largest(0.7);
        assertThat(findings())
                .filteredOn(finding -> finding.is(FindingType.QUEUE_DISK))
                .singleElement()
                .extracting(Finding::summary)
                .asString()
                .startsWith("On node-1: Queue b");
    }

    @Test
    void shortageOfAPeerIsNotTakenForASlowDisk() {
        report("node-2", 400, 100 * GIB, 0, List.of());
        conditions.put("node-2", List.of(NodeCondition.of(FindingType.SHORTAGE, "node", "node-2", "A.")));

        assertThat(codes()).containsExactly("shortage");
    }

    @Test
    void anUnusedCodecIsMisspeltOnlyIfNoNodeMayHaveIt() {
        NodeCondition misspelt = NodeCondition.of(FindingType.CODEC_MISSING, "map", "prices", "A.")
                .ifUnanimous();
        for (String node : reports.keySet()) {
            assertThat(codes()).isEmpty();
            conditions.put(node, List.of(misspelt));
        }
        assertThat(findings())
                .extracting(Finding::code, Finding::name)
                .containsExactly(tuple("codec-missing", "prices"));
        assertThat(findings().get(0).advice()).contains("ngrid:map-set");
        conditions.remove("node-2");
        assertThat(codes()).as("with a node that sends no reports").isEmpty();
    }

    @Test
    void anElementThatAClientHoldsIsNotAttributedToAHandler() {
        orders(0, 1, 0, 0, null, new Blocker(7, 1, true, 1_000));
        Latency none = new Latency(0, 0, 0, 0, 0);
        report(
                "node-2",
                1,
                100 * GIB,
                0,
                List.of(new ConsumerReport(
                        "orders", "node-2", "3 AMQP consumers: a, b, c", 0, none, 3, 1, 7, 300_000)));
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("handler-hung");
            assertThat(finding.summary())
                    .isEqualTo("Queue orders has a client that has not acknowledged element 7 for 5 minutes,"
                            + " on node-2 (3 AMQP consumers: a, b, c).");
            assertThat(finding.advice()).contains("ngrid:element-get orders 7", "ngrid:connection-close");
        });
    }

    @Test
    void occasionalSlowAcknowledgementsOfABusyMachineAreHealthy() {
        Latency busy = new Latency(500, 4_000, 200_000, 600_000, 900_000);
        report(Map.of("node-2", busy, "node-10", new Latency(3, 150_000, 300_000, 300_000, 300_000)));
        assertThat(codes()).isEmpty();
        report(Map.of("node-2", busy, "node-10", new Latency(500, 40_000, 50_000, 60_000, 70_000)));
        assertThat(findings()).extracting(Finding::code, Finding::name).containsExactly(tuple("node-slow", "node-10"));
    }

    @Test
    void pausesThatLengthenFsyncsAreNotBlamedOnTheDisk() {
        report("node-2", 900, 100 * GIB, 0, List.of());
        assertThat(codesAfter(0)).containsExactly("disk-slow");
        stability = new Stability(0, Map.of("node-2", 28_000L), false, Impairments.NONE);
        assertThat(codesAfter(30_000)).containsExactly("node-slow");
    }

    @Test
    void pausingNodeIsNamedAndDoesNotBlameItsPeers() {
        assertThat(codesAfter(0)).isEmpty();
        stability = new Stability(0, Map.of("node-2", 19_000L), false, Impairments.NONE);
        assertThat(codesAfter(30_000)).isEmpty();
        stability = new Stability(0, Map.of("node-2", 40_000L), false, Impairments.NONE);
        assertThat(codesAfter(30_000)).containsExactly("node-slow");
        assertThat(codesAfter(60_000)).isEmpty();
        stability = new Stability(
                0, Map.of("node-1", 40_000L, "node-2", 82_000L, "node-10", 42_000L), false, Impairments.NONE);
        uptimeMillis += 60_000;
        assertThat(findings()).extracting(Finding::name).containsExactly("node-1");
    }

    @Test
    void fifthElectionIsReportedForFiveMinutes() {
        for (int elections = 0; elections < 5; elections++) {
            stability = new Stability(elections, Map.of(), false, Impairments.NONE);
            assertThat(codesAfter(120_000)).isEmpty();
        }
        stability = new Stability(5, Map.of(), false, Impairments.NONE);
        assertThat(codesAfter(120_000)).containsExactly("elections");
        assertThat(codesAfter(300_001)).isEmpty();
    }

    @Test
    void linkThatBothEndsReportIsOneFinding() {
        reportImpairments("node-2", new Impairments(List.of("node-10"), List.of(), List.of(), 0));
        reportImpairments("node-10", new Impairments(List.of("node-2"), List.of(), List.of(), 0));

        assertThat(findings())
                .extracting(Finding::summary)
                .containsExactly("The link between node-2 and node-10 is broken, although both nodes are running.");
    }

    @Test
    void strandedNodeIsNotAdvisedToAwaitAnElection() {
        state = NodeState.ELECTING;
        stability = new Stability(0, Map.of(), false, new Impairments(List.of("node-10"), List.of(), List.of(), 0));

        assertThat(findings())
                .extracting(Finding::code, Finding::advice)
                .containsExactly(tuple("no-leader", "Repair the network between node-1 and node-10."));
    }

    @Test
    void namesTheLeasesThatARenewalDelayEndangers() {
        reportImpairments("node-2", new Impairments(List.of(), List.of(), List.of(), 2_399));
        assertThat(findings()).isEmpty();

        reportImpairments("node-2", new Impairments(List.of(), List.of(), List.of(), 3_000));
        assertThat(findings())
                .extracting(Finding::summary)
                .containsExactly(
                        "node-2 needs up to 3 seconds to renew a lease, which can end leases of up to 5 seconds,"
                                + " and endangers these: AMQP client IDs (8 s), AMQP deliveries (10 s).");
    }

    private void reportImpairments(String node, Impairments impairments) {
        Latency none = Latency.NONE;
        reports.put(
                node,
                Views.report(node, NodeState.FOLLOWER)
                        .with("impairments", impairments)
                        .build());
    }

    private List<String> codesAfter(long millis) {
        uptimeMillis += millis;
        return codes();
    }

    private void report(Map<String, Latency> acks) {
        Latency none = Latency.NONE;
        reports.put("node-1", Views.report("node-1", state).with("acks", acks).build());
    }

    private void consumer(long settled, long longestMillis) {
        Latency handling = new Latency(settled, 0, 0, 0, 0);
        report(
                "node-2",
                1,
                100 * GIB,
                0,
                List.of(new ConsumerReport("orders", "node-2", "shop", 0, handling, 0, 1, 7, longestMillis)));
    }

    private void orders(long ready, long inFlight, long blocked, long acked, Blocker blocker, Blocker oldest) {
        queues.clear();
        long age = oldest == null ? 0 : oldest.ageMillis();
        queue(
                "orders",
                ready,
                Views.deliveries("orders.dlq")
                        .with("inFlight", inFlight)
                        .with("delayed", blocked)
                        .with("acked", acked)
                        .with("oldestMillis", age)
                        .with("blocked", blocked)
                        .with("blocker", blocker)
                        .with("oldest", oldest)
                        .build(),
                false);
    }

    @Test
    void lossOfQuorumComesFirstAndHidesItsConsequences() {
        queue("orders", 5, 0, 600_000, false);
        state = NodeState.ELECTING;
        disconnected.addAll(List.of("node-2", "node-10"));
        assertThat(codes()).containsExactly("no-leader", "node-unreachable", "node-unreachable");
    }

    @Test
    void staleReportOfAFormerLeaderShowsNoSecondLeader() {
        NodeReport stale =
                Views.report("node-2", NodeState.LEADER).with("ageMillis", 900).build();
        assertThat(Summaries.nodes(status(), List.of(stale)))
                .extracting(NodeSummary::state)
                .containsExactly("LEADER", "FOLLOWER", "CONNECTED");
    }

    @Test
    void reportsAnOverdueSingletonOfAConnectedNode() {
        Latency none = Latency.NONE;
        List<OverdueSingleton> overdue = List.of(new OverdueSingleton("report", 12_500));
        reports.put(
                "node-2",
                Views.report("node-2", NodeState.FOLLOWER)
                        .with("overdueSingletons", overdue)
                        .build());
        assertThat(findings())
                .singleElement()
                .extracting(Finding::code, Finding::name, Finding::summary)
                .containsExactly(
                        "singleton-overdue",
                        "node-2",
                        "Singleton report has been stopping on node-2 for 12 seconds, longer than its grace period.");
        disconnected.add("node-2");
        assertThat(codes()).containsExactly("node-unreachable");
    }

    @Test
    void countsFindingsBeyondTheLimit() {
        IntStream.range(0, 1_000).forEach(i -> queue("q" + i, 0, 1, 0, false));
        assertThat(findings()).hasSize(1_000);
        assertThat(Finding.limited(findings()))
                .hasSize(100)
                .last()
                .extracting(Finding::summary)
                .isEqualTo("901 more findings are not listed.");
    }

    private void report(String node, long fsyncMillis, long freeBytes, long expiry, List<ConsumerReport> consumers) {
        long micros = fsyncMillis * 1_000;
        reports.put(
                node,
                Views.report(node, NodeState.FOLLOWER)
                        .with("fsyncs", new Latency(10, micros, micros, micros, micros))
                        .with("diskFreeBytes", freeBytes)
                        .with("diskTotalBytes", 200 * GIB)
                        .with("certificateExpiryMillis", expiry)
                        .with("consumers", consumers)
                        .build());
    }

    private void queue(String name, long ready, long dead, long oldestMillis, boolean paused) {
        queue(
                name,
                ready,
                Views.deliveries(name + ".dlq")
                        .with("dead", dead)
                        .with("oldestMillis", oldestMillis)
                        .build(),
                paused);
    }

    private void queue(String name, long ready, NodeStatus.DeliveryView deliveries, boolean paused) {
        queues.add(new NodeStatus.QueueView(
                name,
                "string",
                List.of(),
                ready,
                Long.MAX_VALUE,
                FullPolicy.REJECT,
                ready,
                0,
                0,
                DeliverySettings.UNSET,
                deliveries,
                0,
                0,
                paused,
                name));
    }

    private List<String> codes() {
        return findings().stream().map(Finding::code).toList();
    }

    private List<Finding> findings() {
        Map<String, List<NodeCondition>> all = new TreeMap<>(conditions);
        all.putIfAbsent("node-1", LocalConditions.of(status(), List.of(), new FileChecks(null), new Gateways(), NOW));
        List<Finding> found = finder.of(status(), List.copyOf(reports.values()), all, NOW);
        assertThat(found)
                .as("placeholders in the advice")
                .noneMatch(finding -> finding.advice().contains("{"));
        return found;
    }

    private NodeStatus status() {
        boolean leads = state == NodeState.LEADER;
        List<NodeStatus.PeerView> peers = VOTERS.stream()
                .skip(1)
                .map(node -> new NodeStatus.PeerView(
                        node,
                        "",
                        !disconnected.contains(node.value()),
                        true,
                        newDisks.contains(node.value()) ? MemberRole.LEARNER : MemberRole.VOTER,
                        "",
                        DiskHealth.FINE,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        false,
                        ""))
                .toList();
        return new NodeStatus(
                VOTERS.get(0),
                "",
                "ngrid",
                "",
                "",
                state,
                "",
                leads ? VOTERS.get(0) : null,
                1,
                VOTERS,
                MemberRole.VOTER,
                Views.quorums(2, 2, 2, 3 - disconnected.size(), leads),
                new NodeStatus.LogView(1, 1, 1, 1, 1, 0),
                new NodeStatus.AppliedView(1, 0, 1, "", 0, 1_000, resources),
                new NodeStatus.DiskView(0, DiskHealth.FINE, "", 0, 0, 0, 0),
                new NodeStatus.ActivityView(0, 0, 0, 0, uptimeMillis, 0, stability),
                FeatureLevel.LATEST,
                peers,
                queues,
                List.of(),
                Duration.ZERO,
                "",
                List.of(),
                List.of());
    }
}
