package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that starts from an offline restore [M10], and the numbers that it issues [M11]. Nodes 1 to 3 list each other. */
@Tag("slow")
class RestoredClusterTest {
    private static final List<String> PAYMENTS = List.of("a", "b", "c");
    private static final OfferOptions TOMORROW = OfferOptions.NONE.withDelay(Duration.ofDays(1));

    /** The node whose backups are restored. */
    private static final int SOURCE = 4;

    @TempDir
    Path directory;

    private TestCluster nodes;
    private Path backup;

    @BeforeEach
    void backUp() {
        nodes = new TestCluster(directory, 5, NGridNodes::start);
        nodes.with(config -> config.peers(nodes.addresses(1, 2, 3)).electionTimeout(Timeouts.SHORT_ELECTION));
        startAlone(SOURCE);
        payments(SOURCE).addAll(PAYMENTS);
        backup = backUp(SOURCE, "backup");
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"123, 123", "123, 321", "1, 321", "3, 312", "12, 231"})
    void listedNodesFormOneClusterOfThreeVoters(String restored, String order) {
        digits(restored).forEach(number -> restore(backup, number));
        List<Integer> numbers = digits(order);
        numbers.subList(0, 2).forEach(nodes::start);
        for (int number : numbers.subList(0, 2)) {
            awaitReason(number, "no answer yet from [" + nodes.addresses(numbers.get(2))[0] + "]");
            assertThat(nodes.node(number).state()).isEqualTo(NodeState.FORMING);
        }

        nodes.start(numbers.get(2));
        await().atMost(Timeouts.HANG)
                .until(() ->
                        numbers.stream().anyMatch(number -> nodes.node(number).canServe()));
        assertOneCluster();
        assertThat(view(1).status().clusterId())
                .isNotEqualTo(view(SOURCE).status().clusterId());

        nodes.stop(3);
        nodes.start(1); // a restored node that has served needs only a majority
        assertThat(payments(1).pollBatch(10)).isEqualTo(PAYMENTS);
        assertThat(payments(2).poll()).isNull();
    }

    @Test
    void nothingIsServedUntilThePeersAreVotersEvenAfterARestart() {
        byte[] body = new byte[1 << 20];
        new Random(1).nextBytes(body);
        IntStream.range(0, 8)
                .forEach(i -> nodes.node(SOURCE).queue("large", Codecs.bytes()).add(body));
        restore(backUp(SOURCE, "large"), 1);
        nodes.start(1, config -> config.snapshotRate(65_536).operationTimeout(Duration.ofSeconds(1)));
        nodes.start(2);
        nodes.start(3);
        for (int number = 1; number <= 3; number++) {
            awaitReason(number, "serves once all listed peers have copied its data");
            assertThat(nodes.node(number).canServe()).isFalse();
        }
        nodes.start(5, config -> config.operationTimeout(Duration.ofSeconds(2))); // not listed
        await().atMost(Timeouts.HANG).until(() -> nodes.node(5).leader().isPresent());
        for (int number : List.of(1, 5)) {
            assertThatThrownBy(() -> payments(number).add("early")).isInstanceOf(NotExecutedException.class);
        }

        nodes.start(2);
        awaitReason(2, "serves once all listed peers have copied its data");

        nodes.stop(3);
        nodes.start(1, config -> config.promote("node-2", "node-5"));
        for (int number : List.of(2, 5)) {
            await().atMost(Timeouts.HANG)
                    .until(() -> view(1).status().peers().stream()
                            .anyMatch(peer -> peer.node().equals(new NodeId("node-" + number))
                                    && peer.matchIndex()
                                            == view(1).status().log().lastIndex()));
        }
        assertThatThrownBy(() -> payments(5).add("early")).isInstanceOf(NotExecutedException.class);
        assertThat(nodes.node(1).members()).hasSize(1);

        nodes.stop(5);
        nodes.start(3);
        assertOneCluster();
        assertThat(payments(3)).containsExactlyElementsOf(PAYMENTS);
    }

    @Test
    void aRestoredNodeBesideARunningClusterRefusesAndItsRemedyWorks() {
        IntStream.rangeClosed(1, 3).forEach(nodes::start);
        payments(2).add("old");
        nodes.stop(1);
        Path restored = directory.resolve("restored");
        NGridBackups.restore(backup, new NodeId("node-1"), restored, line -> {});
        nodes.start(1, config -> config.dataDirectory(restored));
        awaitReason(1, "hold other data", nodes.addresses(2)[0], nodes.addresses(3)[0], "start them with empty ones");
        assertThat(nodes.node(1).state()).isEqualTo(NodeState.REFUSED);
        assertThatThrownBy(() -> payments(1).poll()).isInstanceOf(NotExecutedException.class);
        assertThat(payments(2).poll()).isEqualTo("old");

        nodes.stop(2);
        nodes.stop(3);
        for (int number : List.of(2, 3)) {
            nodes.start(number, config -> config.dataDirectory(directory.resolve("empty-" + number)));
        }
        assertOneCluster();
        assertThat(payments(2)).containsExactlyElementsOf(PAYMENTS);
    }

    @Test
    void differentBackupsAreRefused() {
        payments(SOURCE).add("d");
        restore(backup, 1);
        restore(backUp(SOURCE, "later"), 2);
        IntStream.rangeClosed(1, 3).forEach(nodes::start);
        awaitReason(1, "hold other data", nodes.addresses(2)[0]);
        awaitReason(2, "hold other data", nodes.addresses(1)[0]);
        awaitReason(3, "holds a restored backup");
        assertThat(nodes.node(3).canServe()).isFalse();
    }

    @Test
    void aNodeThatHasServedAloneNeverMerges() {
        IntStream.rangeClosed(1, 3).forEach(number -> restore(backup, number));
        startAlone(1);
        assertThat(payments(1).poll()).isEqualTo("a");
        IntStream.rangeClosed(1, 3).forEach(nodes::start);
        awaitReason(2, "hold other data", nodes.addresses(1)[0]);
        awaitReason(3, "hold other data", nodes.addresses(1)[0]);
        assertThat(payments(1)).containsExactly("b", "c");
    }

    @Test
    void staleNumbersAddressNothingAfterEachRestore() {
        int old = SOURCE;
        Path saved = backup;
        for (int next : List.of(1, 2, 3)) { // the last two use the same backup of a restored cluster
            long sequence = payments(old).offer("lost", TOMORROW).sequence();
            long inLaterQueue = queue(old, "later").offer("lost", TOMORROW).sequence();
            stock(old).put("tea", "lost");
            long version = stock(old).getVersioned("tea").version();
            long token = token(old);
            nodes.stop(old);

            restore(saved, next);
            startAlone(next);
            if (next == 1) {
                assertThat(view(1).status().queues())
                        .filteredOn(queue -> queue.name().equals("payments"))
                        .singleElement()
                        .satisfies(queue -> assertThat(queue.offered()).isEqualTo(PAYMENTS.size()));
                assertThat(payments(1).admin().get(2)).as("a stored sequence").isPresent();
                saved = backUp(1, "second");
            }
            assertThat(payments(next).offer("new", TOMORROW).sequence()).isBetween(sequence + 1, 1L << 51);
            assertThat(queue(next, "later").offer("new", TOMORROW).sequence()).isGreaterThan(inLaterQueue);
            stock(next).put("tea", "new");
            assertThat(stock(next).getVersioned("tea").version()).isGreaterThan(version);
            assertThat(token(next)).isGreaterThan(token);
            assertThat(payments(next).cancel(sequence)).isFalse();
            assertThat(stock(next).replaceIfVersion("tea", version, "stale")).isFalse();
            old = next;
        }
    }

    @Test
    void elementsOnBothSidesOfTheJumpSurviveRestartSnapshotAndBackup() {
        restore(backup, 1);
        startAlone(1);
        payments(1).addAll(List.of("d", "e"));
        List<String> all = List.of("a", "b", "c", "d", "e");
        Path both = backUp(1, "both");
        nodes.start(1, config -> config.peers(nodes.addresses()).insecure(true)); // admits a learner
        assertThat(view(1).verify().corrupt()).isZero();
        assertThat(payments(1).browse(2, 2)).containsExactly("c", "d");
        nodes.start(2, config -> config.peers(nodes.addresses(1)));
        nodes.node(2).catchUp();
        restore(backUp(2, "copied"), 3);
        restore(both, 5);
        for (int number : List.of(3, 5)) {
            startAlone(number);
        }
        for (int number : List.of(1, 3, 5)) {
            assertThat(payments(number).size()).isEqualTo(all.size());
            assertThat(payments(number).pollBatch(10)).isEqualTo(all);
        }
    }

    private void assertOneCluster() {
        List<NGridNode> listed =
                IntStream.rangeClosed(1, 3).mapToObj(nodes::node).toList();
        await().atMost(Timeouts.HANG)
                .until(() -> listed.stream()
                        .allMatch(node -> node.canServe() && node.members().size() == 3));
        assertThat(listed)
                .extracting(node -> ((NodeAdmin) node).status().clusterId())
                .containsOnly(view(1).status().clusterId());
    }

    private void awaitReason(int number, String... parts) {
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(nodes.node(number).reason()).contains(parts));
    }

    private static List<Integer> digits(String text) {
        return text.chars().mapToObj(digit -> digit - '0').toList();
    }

    private void startAlone(int number) {
        nodes.start(number, config -> config.peers(nodes.addresses()));
    }

    private Path backUp(int number, String name) {
        view(number).backup(directory.resolve(name), line -> {});
        return directory.resolve(name);
    }

    private void restore(Path from, int number) {
        NGridBackups.restore(from, new NodeId("node-" + number), directory.resolve("node-" + number), line -> {});
    }

    private long token(int number) {
        try (HeldLock lock = nodes.node(number).lock("billing").tryAcquire().orElseThrow()) {
            return lock.token();
        }
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) nodes.node(number);
    }

    private DistributedQueue<String> payments(int number) {
        return queue(number, "payments");
    }

    private DistributedQueue<String> queue(int number, String name) {
        return nodes.node(number).queue(name, Codecs.string());
    }

    private DistributedMap<String, String> stock(int number) {
        return nodes.node(number).map("stock", Codecs.string(), Codecs.string());
    }
}
