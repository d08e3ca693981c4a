package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

class GridObjectTest {
    private final GridObject<QueueSettings> orders = new GridObject<>(Kind.QUEUE, "orders");
    private final FakeNode node = new FakeNode((method, args) -> 0L);

    private static QueueSettings kryo(String... classes) {
        return new QueueSettings("orders", "kryo", List.of(classes), Long.MAX_VALUE, FullPolicy.REJECT);
    }

    @Test
    void clusterSettingsTakePrecedence() {
        orders.declare(QueueSettings.of("orders", "string"), "a.cfg");
        QueueSettings cluster = new QueueSettings("orders", "bytes", List.of(), 7, FullPolicy.DROP_OLDEST);
        node.queues.add(cluster);

        assertThat(orders.learn(node)).isTrue();
        assertThat(orders.agreed().settings()).isEqualTo(cluster);
        assertThat(orders.toPropose(node)).isNull();
        assertThat(orders.learn(node)).isFalse();
    }

    @Test
    void longerClassListExtendsClusterList() {
        orders.declare(kryo("A", "B"), "a.cfg");
        node.queues.add(kryo("A"));
        orders.learn(node);

        assertThat(orders.agreed().settings()).isEqualTo(kryo("A", "B"));
        assertThat(orders.toPropose(node)).isEqualTo(kryo("A", "B"));
        assertThat(orders.toPropose(node)).isNull(); // proposed only once
        orders.notProposed();
        assertThat(orders.toPropose(node)).isEqualTo(kryo("A", "B"));
    }

    @Test
    void shorterClassListIsKeptForLocalCodec() {
        orders.declare(kryo("A"), "a.cfg");
        node.queues.add(kryo("A", "B"));
        orders.learn(node);

        assertThat(orders.agreed().settings()).isEqualTo(kryo("A", "B"));
        assertThat(orders.agreed().file()).isEqualTo(kryo("A"));
    }

    @Test
    void proposesRenamedClassUnderOldName() {
        orders.declare(kryo("A = x.A", "B = x.B"), "a.cfg");
        node.queues.add(kryo("A"));
        orders.learn(node);

        assertThat(orders.agreed().settings()).isEqualTo(kryo("A", "B"));
        assertThat(orders.toPropose(node)).isEqualTo(kryo("A", "B"));
    }

    @Test
    void conflictingClassListReportsFirstDifference() {
        orders.declare(kryo("A", "X"), "a.cfg");
        node.queues.add(kryo("A", "B", "C"));
        orders.learn(node);

        assertThatThrownBy(orders::agreed)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("a.cfg: classes has X at position 2, where the cluster has B");
        assertThat(orders.toPropose(node)).isNull();
    }

    /** A provisional single-node cluster is dropped when the node joins its configured cluster. */
    @Test
    void isProposedAgainInNewCluster() {
        orders.declare(kryo("A"), "a.cfg");
        node.queues.add(kryo("A"));
        orders.learn(node);
        assertThat(orders.toPropose(node)).isNull();

        FakeNode restarted = new FakeNode((method, args) -> 0L);
        assertThat(orders.toPropose(restarted)).isEqualTo(kryo("A"));

        node.queues.clear(); // dropped while the node is running
        assertThat(orders.toPropose(node)).isEqualTo(kryo("A"));
        assertThat(orders.toPropose(node)).isNull();
    }

    @Test
    void rejectsSecondFileForSameQueue() {
        orders.declare(kryo("A"), "a.cfg");

        assertThatThrownBy(() -> orders.declare(kryo("A"), "b.cfg"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("b.cfg: name = orders")
                .hasMessageContaining("a.cfg");
    }

    @Test
    void clusterObjectSurvivesDeletionOfItsFile() {
        QueueSettings settings = kryo("A");
        orders.declare(settings, "a.cfg");
        assertThat(orders.isInCluster()).isFalse();
        node.queues.add(kryo("A"));
        orders.learn(node);
        orders.retract(settings);

        assertThat(orders.isDeclared()).isFalse();
        assertThat(orders.isInCluster()).isTrue();
        assertThat(orders.agreed().settings()).isEqualTo(kryo("A"));
    }

    @Test
    void onlyTheReportingNodeCanReportDeletion() {
        node.queues.add(kryo("A"));
        orders.learn(node);
        orders.learn(new FakeNode((method, args) -> 0L));
        assertThat(orders.isInCluster())
                .as("after refreshing from a starting node")
                .isTrue();
        node.queues.clear();
        orders.learn(node);
        assertThat(orders.isInCluster()).isFalse();
        assertThatThrownBy(orders::agreed)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("queue orders was deleted");
    }
}
