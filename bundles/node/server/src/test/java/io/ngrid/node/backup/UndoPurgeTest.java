package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One restore undoes a purge, and leaves each dead letter in the cluster exactly once. */
class UndoPurgeTest {
    @TempDir
    Path directory;

    private NGridNode node;
    private DistributedQueue<String> orders;

    @BeforeEach
    void start() {
        start("data");
    }

    private void start(String data) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory.resolve(data))
                .build());
        orders = queue("orders");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deadLettersFromBeforeAndAfterTheBackupExistOnce(boolean append) throws InterruptedException {
        orders.addAll(List.of("old failure", "fails later", "waits"));
        reject(orders, 1);
        backUp();
        orders.offer("new failure", OfferOptions.NONE.withPriority(9));
        reject(orders, 2);
        orders.clear();

        assertThat(restore("orders", append))
                .isEqualTo("loaded: queue orders = 1; skipped 2 elements that queue orders already has as dead"
                        + " letters, or has retried");

        assertThat(orders).containsExactly("waits");
        assertThat(queue("orders.dlq")).containsExactly("old failure", "fails later", "new failure");
    }

    @Test
    void deadLettersThatHaveLeftTheQueueReturnAndThoseThatFailedAgainDoNot() throws InterruptedException {
        orders.addAll(List.of("fails again", "retried and purged", "deleted"));
        reject(orders, 3);
        backUp();
        assertThat(orders.redrive(2)).isEqualTo(2);
        orders.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().reject("another reason");
        assertThat(orders.admin().delete(3)).isTrue();
        orders.clear();

        restore("orders", false);

        assertThat(orders).isEmpty();
        assertThat(queue("orders.dlq")).containsExactly("fails again", "retried and purged", "deleted");
    }

    @Test
    void deadLetterThatWasRetriedAfterThePurgeIsNotLoaded() throws InterruptedException {
        orders.addAll(List.of("retried", "waits"));
        reject(orders, 1);
        backUp();
        orders.clear();
        orders.redrive(1);

        assertThatThrownBy(() -> restore("orders", false)).hasMessageContaining("queue orders is not empty");
        assertThat(restore("orders.dlq", false)).startsWith("loaded: queue orders = 0; skipped 1 element");
        restore("orders", true);

        assertThat(orders).containsExactly("retried", "waits");
        assertThat(queue("orders.dlq")).isEmpty();
    }

    @Test
    void elementThatFailedAndWasRetriedSinceTheBackupIsNotLoaded() throws InterruptedException {
        orders.addAll(List.of("retried", "waits"));
        backUp();
        reject(orders, 1);
        orders.clear();
        orders.redrive(1);

        restore("orders", true);

        assertThat(orders).containsExactly("retried", "waits");
    }

    @Test
    void jobIdsReturnButSupersededLeasesDoNot() throws InterruptedException {
        JobId job = JobId.of("tenant", "job");
        orders.offer("superseded", OfferOptions.NONE.keeping(job));
        assertThat(orders.receive(Duration.ZERO, Duration.ofHours(1))).isPresent();
        orders.offer("current", OfferOptions.NONE.keeping(job));
        backUp();
        orders.clear();

        assertThat(restore("orders", false)).isEqualTo("loaded: queue orders = 1");
        assertThat(orders.admin().get(job).orElseThrow().element()).isEqualTo("current");

        assertThat(restore("orders", true)).contains("queue orders.dlq = 1", "1 of its elements became dead letters");
        assertThat(orders).containsExactly("current");
    }

    @Test
    void equalElementsKeepTheirNumber() throws InterruptedException {
        orders.addAll(List.of("tick", "tick", "tick"));
        reject(orders, 2);
        backUp();
        assertThat(orders.admin().delete(1)).isTrue();
        orders.clear();

        restore("orders", false);

        assertThat(orders).hasSize(1);
        assertThat(queue("orders.dlq")).hasSize(2);
    }

    @Test
    void newDeadLetterDoesNotReplaceAnEqualSavedElement() throws InterruptedException {
        orders.add("tick");
        backUp();
        orders.clear();
        orders.add("tick");
        reject(orders, 1);

        restore("orders", false);

        assertThat(orders).hasSize(1);
        assertThat(queue("orders.dlq")).hasSize(1);
    }

    @Test
    @Tag("slow")
    void repeatedRestoreRecognizesTheDeadLettersThatItHasLoaded() throws InterruptedException {
        List<String> dead =
                IntStream.range(0, 1_100).mapToObj(i -> "dead " + i / 2).toList();
        orders.addAll(dead);
        orders.add("waits");
        reject(orders, dead.size());
        backUp();
        orders.clear();
        assertThat(restore("orders", false)).contains("skipped 1,100 elements");
        queue("orders.dlq").clear();

        for (int round = 0; round < 2; round++) {
            orders.clear();
            restore("orders", false);
        }

        assertThat(orders).containsExactly("waits");
        assertThat(queue("orders.dlq")).containsExactlyElementsOf(dead);
    }

    @Test
    void equalNumbersInAnotherClusterAreNotTakenForTheSameElement() throws InterruptedException {
        orders.offer("order", OfferOptions.NONE.withHeader("shop", "first"));
        backUp();
        node.close();
        start("other");
        orders.offer("order", OfferOptions.NONE.withHeader("shop", "second"));
        reject(orders, 1);

        assertThat(restore("orders", false)).isEqualTo("loaded: queue orders = 1");
    }

    @Test
    void savedDeadLettersDisplaceNoNewerOnesAtTheLimit() throws InterruptedException {
        DistributedQueue<String> limited = node.queue(
                QueueSettings.of("limited", "string").with(DeliverySettings.UNSET.withOption("dead.letters.max", "2")),
                Codecs.string());
        limited.addAll(List.of("first", "second"));
        reject(limited, 2);
        backUp();
        queue("limited.dlq").clear();
        limited.add("new");
        reject(limited, 1);

        assertThat(restore("limited", false)).contains("no room for 1 saved dead letter", "dead.letters.max = 2");

        assertThat(queue("limited.dlq")).containsExactly("new", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic:events", "events.audit"})
    void subscriptionIsRestoredWithoutAffectingTheOthers(String selection) throws InterruptedException {
        DistributedTopic<String> topic = node.topic("events", Codecs.string());
        DistributedQueue<String> audit = topic.subscribe("audit", HeaderFilter.ALL);
        DistributedQueue<String> mail = topic.subscribe("mail", HeaderFilter.ALL);
        List.of("a", "b", "c").forEach(topic::publish);
        reject(audit, 1);
        backUp();
        reject(audit, 1);
        reject(mail, 3);
        audit.clear();

        restore(selection, false);

        assertThat(audit).containsExactly("c");
        assertThat(queue("events.audit.dlq")).containsExactly("a", "b");
        assertThat(mail).isEmpty();
        assertThat(queue("events.mail.dlq")).containsExactly("a", "b", "c");
    }

    private DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    private static void reject(DistributedQueue<String> queue, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().reject("failed");
        }
    }

    private void backUp() {
        ((NodeView) node).backup(directory.resolve("backup"), line -> {});
    }

    private String restore(String queue, boolean append) {
        return ((NodeView) node)
                .restore(directory.resolve("backup"), new Selection(queue, null, null), append, line -> {});
    }
}
