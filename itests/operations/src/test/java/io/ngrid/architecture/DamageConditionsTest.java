package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.printed;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages the files of running nodes, expects the findings, and follows their advice. */
@Tag("faults")
class DamageConditionsTest {
    private static final String KEPT = "files-kept";

    @TempDir
    Path directory;

    private int[] ports = Ports.free(3);
    private final List<WatchedNode> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(WatchedNode::close);
    }

    @Test
    @Observes(findings = "files-kept")
    void keptFilesSurviveARestartAndEndWithThePromotion() throws Exception {
        WatchedNode refilled = start(1, damagedDiskOfFirstNode());
        WatchedNode other = started.get(2);
        awaitFinding(other, KEPT, "votes again");
        eventually().until(refilled.node::canServe);
        refilled.close();

        WatchedNode restarted = start(1, refilled.disk);
        String advice = awaitFinding(restarted, KEPT, "votes again").advice();
        eventually()
                .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                .untilAsserted(() -> run(other, printed(advice, "node-promote")));

        restarted.awaitEndOf(KEPT);
        assertThat(restarted.disk.files()).noneMatch(path -> path.startsWith("kept-"));
    }

    @Test
    void nodeWithoutRoomForANewLogRefillsOnceTheOthersHaveVerifiedTheirCopies() throws Exception {
        MemoryDisk disk = damagedDiskOfFirstNode();
        disk.capacity(disk.usedBytes() + 4_096);
        WatchedNode refilled = start(1, disk);

        eventually().until(refilled.node::canServe);

        refilled.awaitEndOf(KEPT);
        assertThat(disk.files()).noneMatch(path -> path.startsWith("kept-"));
    }

    @Test
    void onlyAnOperatorMakesRoomWhileAVoterDoesNotVerifyItsCopy() throws Exception {
        MemoryDisk disk = damagedDiskOfFirstNode();
        started.get(1).dropped = (sender, message) -> message instanceof ManagementMessage;
        WatchedNode refilled = start(1, disk);
        refilled.freeBytes = 1 << 20;

        String advice = awaitFinding(refilled, KEPT, "no room").advice();
        eventually()
                .during(Duration.ofSeconds(5))
                .until(() -> !refilled.findings(KEPT).isEmpty());
        run(refilled, printed(advice, "kept-files-delete"));

        assertThat(disk.files()).noneMatch(path -> path.startsWith("kept-"));
        refilled.awaitEndOf(KEPT);
    }

    @Test
    @Observes(findings = {"element-damaged", "storage-unrepairable"})
    void singleNodeDeletesDamagedElementsAsAdvised() throws Exception {
        ports = Ports.free(1);
        WatchedNode alone = start(1, new MemoryDisk(1));
        DistributedQueue<String> queue = alone.node.queue("orders", Codecs.string());
        queue.addAll(List.of("dead", "second", "third", "intact"));
        queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().reject("rejected");
        damage(alone, "dead", "second", "third");
        alone.view.verify();
        String advice = awaitFinding(alone, "element-damaged", "sequences 2, 3").advice();
        String deadAdvice = awaitFinding(alone, "element-damaged", "orders.dlq").advice();
        assertThat(OperatorShell.refusal(alone.management, "ngrid:log-verify"))
                .contains("keeps serving", "ngrid:findings");
        assertThat(run(alone, "ngrid:queue-info orders")).containsPattern("Damaged +\\| 3");
        assertThat(run(alone, "ngrid:queue-info --json orders")).contains("\"damaged\":3");
        assertThat(run(alone, "ngrid:status")).contains("1 in orders.dlq");
        assertThat(run(alone, "ngrid:node-stats --json")).contains("integrity", "repairedElements", "repairedFiles");
        assertThat(alone.management.monitoring().checks()).contains(new HealthCheck(false, "deadletters", "1"));
        QueueOperations queues = alone.management.queues(new Actor("alice", Actor.Channel.JMX));
        assertThatThrownBy(() -> queues.deleteDamagedElements("orders", 2))
                .hasMessageContaining("has 3 damaged elements");

        run(alone, printed(deadAdvice, "element-delete"));
        assertThat(run(alone, "ngrid:check")).contains("WARN element-damaged orders;");
        assertThat(run(alone, printed(advice, "element-delete-damaged"))).contains("deleted 2 damaged elements");
        assertThat(run(alone, "ngrid:element-delete-damaged --force orders")).contains("deleted 0 damaged elements");

        assertThat(alone.view.events())
                .map(ClusterEvent::result)
                .contains(
                        "deleted 1 damaged element; all members were asked for an intact copy",
                        "deleted 2 damaged elements; all members were asked for an intact copy");
        assertThat(queue).containsExactly("intact");
        alone.awaitEndOf("element-damaged");

        destroyVote(alone.disk);
        assertThat(OperatorShell.refusal(alone.management, "ngrid:log-verify")).contains(". Take a backup now");
        alone.awaitFinding("storage-unrepairable", "node-1");
        assertThat(run(alone, "ngrid:check")).contains("WARN storage-unrepairable node-1");
        assertThat(run(alone, "ngrid:check --ready")).doesNotContain("WARN");
    }

    @Test
    void keysWithDamagedElementsAreListed() throws Exception {
        ports = Ports.free(1);
        WatchedNode alone = start(1, new MemoryDisk(1));
        DistributedQueue<String> queue = alone.node.queue("orders", Codecs.string());
        queue.offer("blocker", OfferOptions.NONE.withOrderingKey("acme"));
        queue.offer("intact", OfferOptions.NONE.withOrderingKey("acme"));
        queue.offer("single", OfferOptions.NONE.withOrderingKey("globex"));
        damage(alone, "blocker", "single");
        assertThat(run(alone, "ngrid:key-list orders")).contains("acme");

        alone.view.verify();
        awaitFinding(alone, "element-damaged", "sequences 1, 3");
        assertThat(run(alone, "ngrid:key-list orders"))
                .containsPattern("acme +\\| 2 +\\| 0 +\\| 1 +\\| a damaged element")
                .containsPattern("\\(unreadable\\) +\\| 1 +\\| 0 +\\| 3 +\\| a damaged element");
    }

    @Test
    @Observes(findings = "storage-damaged")
    void damagedFileIsReportedUntilThereIsRoomToRewriteIt() throws Exception {
        ports = Ports.free(1);
        WatchedNode alone = start(1, new MemoryDisk(1));
        DistributedQueue<String> queue = alone.node.queue("orders", Codecs.string());
        queue.addAll(List.of("damaged", "intact"));
        damage(alone, "damaged");
        alone.disk.capacity(0);
        alone.view.verify();
        alone.awaitFinding("storage-damaged", "node-1");

        alone.disk.clearFaults();
        alone.awaitEndOf("storage-damaged");
    }

    @Test
    void keptFilesOutlastThePromotionWhileTheNewCopyLacksAnElement() throws Exception {
        WatchedNode refilled = start(1, damagedDiskOfFirstNode());
        String advice = awaitFinding(refilled, KEPT, "votes again").advice();
        eventually().until(refilled.node::canServe);
        List<WatchedNode> running = started.subList(1, 4);
        running.forEach(node -> damage(node, "order"));
        running.forEach(node -> node.view.verify());
        String deletion =
                awaitFinding(refilled, "element-damaged", "sequence 1").advice();

        eventually()
                .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                .untilAsserted(() -> run(refilled, printed(advice, "node-promote")));
        awaitFinding(refilled, KEPT, "lacks no element");
        started.get(1).close();
        awaitFinding(refilled, "element-damaged", "node-2 could not be asked");
        eventually()
                .during(Duration.ofSeconds(4))
                .until(() -> !refilled.findings(KEPT).isEmpty());

        run(refilled, printed(deletion, "element-delete"));
        assertThat(refilled.view.events()).anyMatch(event -> event.result().contains("node-2 could not be asked"));
        refilled.awaitEndOf(KEPT);
    }

    /** Flips a bit in each of some elements, after a backup has forced them into the queue's files. */
    private void damage(WatchedNode node, String... elements) {
        node.view.backup(directory.resolve("backup-" + node.node.id()), progress -> {});
        for (String path : node.disk.files()) {
            if (path.startsWith("group-0/") && path.endsWith(".seg")) {
                String content = new String(node.disk.content(path), StandardCharsets.ISO_8859_1);
                Stream.of(elements)
                        .filter(content::contains)
                        .forEach(element -> node.disk.flipBit(path, content.indexOf(element), 0));
            }
        }
    }

    /** Starts three nodes, stops the first, and destroys its vote. */
    private MemoryDisk damagedDiskOfFirstNode() throws IOException {
        for (int number = 1; number <= 3; number++) {
            start(number, new MemoryDisk(number));
        }
        WatchedNode first = started.get(0);
        first.node.queue("orders", Codecs.string()).add("order");
        eventually().until(() -> started.stream().allMatch(each -> each.node.canServe()));
        first.close();
        destroyVote(first.disk);
        return first.disk;
    }

    private static void destroyVote(MemoryDisk disk) {
        disk.overwrite("group-0/vote", 0, new byte[disk.content("group-0/vote").length]);
    }

    private static Finding awaitFinding(WatchedNode node, String code, String text) {
        return eventually()
                .until(
                        () -> node.management.monitoring().allFindings().stream()
                                .filter(finding -> finding.code().equals(code)
                                        && finding.summary().contains(text))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String run(WatchedNode node, String command) throws Exception {
        return OperatorShell.run(node.management, command);
    }

    private WatchedNode start(int number, MemoryDisk disk) throws IOException {
        WatchedNode node = new WatchedNode(
                Timeouts.config()
                        .nodeId("node-" + number)
                        .port(ports[number - 1])
                        .peers(IntStream.of(ports)
                                .mapToObj(port -> "127.0.0.1:" + port)
                                .toArray(String[]::new))
                        .heartbeat(Duration.ofMillis(50))
                        .dataDirectory(directory.resolve("node-" + number))
                        .build(),
                disk);
        started.add(node);
        return node;
    }
}
