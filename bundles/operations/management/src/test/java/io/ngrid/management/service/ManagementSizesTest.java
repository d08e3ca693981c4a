package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Views;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large data and long texts fail at most the management call that returns them. */
@Tag("faults")
class ManagementSizesTest {
    private static final Actor ALICE = new Actor("alice", Actor.Channel.JMX);
    private static final int MIB = 1 << 20;

    @AutoClose
    private TestCluster cluster;

    @AutoClose
    private ManagementService service;

    private NodeAdmin local;
    private NodeAdmin peer;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 2, NGridNodes::start).start().awaitReady();
        local = (NodeAdmin) cluster.node(1);
        peer = (NodeAdmin) cluster.node(2);
        service = new ManagementService(local);
    }

    @AfterEach
    void bothNodesStillServe() {
        assertThat(cluster.all()).allMatch(node -> node.canServe());
    }

    @Test
    void aReportHasConsumersUpToItsLimitEvenIfTheirNamesAreLong() {
        ConsumerReport consumer =
                Views.consumer("q".repeat(Names.MAX_NAME), "node-2", "€".repeat(600), 0, Latency.NONE);

        peer.completeConsumers(measured -> Collections.nCopies(NodeReport.MAX_CONSUMERS + 1, consumer));

        await().failFast(() -> !cluster.node(2).canServe())
                .until(() -> local.reports().stream()
                        .anyMatch(report -> report.consumers().size() == NodeReport.MAX_CONSUMERS));
    }

    @Test
    void anAnswerThatExceedsAFrameFailsOnlyItsCall() {
        peer.answerPeers(size -> "x".repeat(Integer.parseInt(size)));
        NodeId asked = peer.status().node();

        assertThatThrownBy(() -> local.askPeer(asked, "" + 17 * MIB).join()).isInstanceOf(CompletionException.class);

        await().failFast(() -> !cluster.node(2).canServe())
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .until(() -> local.askPeer(asked, "1").join().equals("x"));
    }

    @Test
    void anEventWithLongTextsReachesThePeers() {
        String text = "€".repeat(100_000);

        peer.audit(new Actor(text, Actor.Channel.JAVA), text, text, true, text);

        await().until(() ->
                local.events().stream().anyMatch(event -> event.action().startsWith("€")));
    }

    @Test
    void aListOfLargeKeysIsRefusedButItsPagesAreNot() {
        DistributedMap<byte[], String> map = cluster.node(1).map("m", Codecs.bytes(), Codecs.string());
        for (int number = 0; number < 17; number++) {
            map.put(binary(number, MIB), "");
        }
        MapOperations maps = service.maps(ALICE);

        assertThatThrownBy(() -> maps.keys("m", 100)).hasMessageContainingAll("keys of map m", "at most 15");
        assertThat(maps.keys("m", 15).size()).isEqualTo(15);
        assertThat(maps.keys("m", "", "", 100).keys().size()).isEqualTo(1);
    }

    @Test
    void browsingLargeElementsIsRefusedButEachCanBeRead() {
        DistributedQueue<byte[]> queue = cluster.node(1).queue("q", Codecs.bytes());
        queue.add(binary(0, 8 * MIB));
        queue.add(binary(1, 8 * MIB));
        QueueOperations queues = service.queues(ALICE);

        assertThatThrownBy(() -> queues.browse("q", 0, 100))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("elements of queue q", "at most 1 ");
        assertThat(queues.browse("q", 1, 1).get(0).length()).isGreaterThan(16 * MIB);
    }

    /** These bytes are not UTF-8, so their text is hexadecimal and twice as long. */
    private static byte[] binary(int first, int size) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) -1);
        bytes[0] = (byte) first;
        return bytes;
    }
}
