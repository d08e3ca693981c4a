package io.ngrid.services;

import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.SettingsDiff;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the warning that an operator sees when a file differs from the cluster's settings. */
class SettingsDiffTest {
    private static final QueueSettings ORDERS = QueueSettings.of("orders", "string");
    private static final MapSettings PRICES = MapSettings.of("prices", "string", "string");

    private static QueueSettings queue(long capacity, DeliverySettings deliveries) {
        return new QueueSettings("orders", "string", List.of(), capacity, FullPolicy.REJECT, deliveries);
    }

    private static QueueSettings kryo(String... classes) {
        return new QueueSettings("orders", "kryo", List.of(classes), Long.MAX_VALUE, FullPolicy.REJECT);
    }

    private static <S> String differences(ObjectKind<S> kind, S file, S cluster) {
        return kind.differences(file, kind.merge(file, cluster, "a.cfg")).toString()
                + SettingsDiff.ofValues(kind.table(), file(file, "a.cfg").keys(), file, cluster);
    }

    @Test
    void logsKeyBothValuesAndCommand() {
        GridObject<QueueSettings> orders = new GridObject<>(ObjectKind.QUEUE, "orders");
        FakeNode node = new FakeNode((method, args) -> 0L);
        node.queues.add(ORDERS);
        orders.declare(file(QueueSettings.of("orders", "bytes"), "a.cfg"));

        assertThat(LogCapture.during(() -> orders.refreshFrom(node)))
                .contains("a.cfg differs from the cluster's settings: codec = bytes (cluster: string);"
                        + " to change the cluster while the queue is empty: ngrid:queue-set --codec bytes orders")
                .doesNotContain("Settings[");
    }

    @Test
    void formatsEveryQueueSettingInFileSyntax() {
        QueueSettings file = new QueueSettings(
                "orders",
                "string",
                List.of(),
                9,
                FullPolicy.DROP_OLDEST,
                DeliverySettings.UNSET
                        .withMaxDeliveries(5)
                        .withElementTtl(Duration.ofHours(36))
                        .withCapacityBytes(512L << 20)
                        .withStrict(true)
                        .withDeadLetters("failed"));
        QueueSettings cluster = queue(
                7,
                DeliverySettings.UNSET
                        .withMaxDeliveries(0)
                        .withElementTtl(Duration.ofSeconds(90))
                        .withCapacityBytes(1_000L)
                        .withStrict(false)
                        .withDeadLetters("orders.dlq"));

        assertThat(differences(ObjectKind.QUEUE, file, cluster))
                .isEqualTo("capacity = 9 (cluster: 7), capacity.bytes = 512MB (cluster: 1000),"
                        + " full.policy = drop-oldest (cluster: reject), element.ttl = 36h (cluster: 90s),"
                        + " max.deliveries = 5 (cluster: 0), dead.letters = failed (cluster: orders.dlq, which cannot be changed),"
                        + " order = strict (cluster: normal); to change the cluster: ngrid:queue-set"
                        + " --capacity 9 --capacity-bytes 512MB --full-policy drop-oldest"
                        + " --element-ttl 36h --max-deliveries 5 --order strict orders");
    }

    @Test
    void codecChangeRequiresEmptyQueue() {
        assertThat(differences(ObjectKind.QUEUE, kryo("a.B$C", "a.D = b.D"), ORDERS))
                .isEqualTo("codec = kryo (cluster: string), classes = a.B$C,a.D (cluster: not set);"
                        + " to change the cluster while the queue is empty:"
                        + " ngrid:queue-set --codec kryo --classes 'a.B$C,a.D' orders");
        assertThat(differences(ObjectKind.QUEUE, ORDERS, kryo("A"))).endsWith("--codec string --classes '' orders");
    }

    @Test
    void reportsClassesMissingFromFile() {
        assertThat(differences(ObjectKind.QUEUE, kryo("A"), kryo("A", "B", "C")))
                .isEqualTo("classes lacks the trailing classes B, C");
    }

    @Test
    void ignoresUnsetSettings() {
        DeliverySettings all = DeliverySettings.UNSET
                .withMaxDeliveries(5)
                .withElementTtl(Duration.ofHours(1))
                .withCapacityBytes(10L)
                .withStrict(true)
                .withDeadLetters("failed");
        assertThat(differences(ObjectKind.QUEUE, ORDERS, ORDERS.with(all))).isEmpty();
        assertThat(differences(ObjectKind.QUEUE, ORDERS, ORDERS.withCapacity(7)))
                .isEmpty();
        assertThat(differences(ObjectKind.QUEUE, kryo("A = x.A", "B"), kryo("A")))
                .isEmpty();
        assertThat(differences(ObjectKind.MAP, PRICES, PRICES.withTtl(Duration.ofHours(1))))
                .isEmpty();
    }

    /**
     * The cluster rejects a different dead-letter queue for an existing queue, so requesting one would make every call
     * fail.
     */
    @Test
    void doesNotRequestDifferentDeadLetterQueue() {
        QueueSettings file = ORDERS.with(DeliverySettings.UNSET.withDeadLetters("failed"));
        assertThat(ObjectKind.QUEUE.merge(file, ORDERS, "a.cfg")).isEqualTo(ORDERS);
        assertThat(differences(ObjectKind.QUEUE, file, ORDERS))
                .isEqualTo("dead.letters = failed (cluster: orders.dlq, which cannot be changed)");
        assertThat(differences(
                        ObjectKind.QUEUE, ORDERS.with(DeliverySettings.UNSET.withDeadLetters("orders.dlq")), ORDERS))
                .isEmpty();
    }

    @Test
    void suggestsMapSetForMaps() {
        assertThat(differences(
                        ObjectKind.MAP, PRICES.withTtl(Duration.ofDays(2)), PRICES.withTtl(Duration.ofMillis(1_500))))
                .isEqualTo("ttl = 2d (cluster: 1500ms); to change the cluster: ngrid:map-set --ttl 2d prices");
        assertThat(differences(ObjectKind.MAP, MapSettings.of("prices", "bytes", "string"), PRICES))
                .isEqualTo("key.codec = bytes (cluster: string); to change the cluster while the map is empty:"
                        + " ngrid:map-set --key-codec bytes prices");
    }
}
