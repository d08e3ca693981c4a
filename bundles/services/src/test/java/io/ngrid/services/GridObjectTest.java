package io.ngrid.services;

import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GridObjectTest {
    private final GridObject<QueueSettings> orders = new GridObject<>(ObjectKind.QUEUE, "orders");
    private final FakeNode node = new FakeNode((method, args) -> 0L);

    private static QueueSettings kryo(String... classes) {
        return new QueueSettings("orders", "kryo", List.of(classes), Long.MAX_VALUE, FullPolicy.REJECT);
    }

    private @Nullable QueueSettings pendingProposal(FakeNode from) {
        return orders.pendingProposal(from, ObjectKind.QUEUE.find(from, "orders"));
    }

    @Test
    void clusterSettingsTakePrecedence() {
        orders.declare(file(QueueSettings.of("orders", "string"), "a.cfg"));
        QueueSettings cluster = new QueueSettings("orders", "bytes", List.of(), 7, FullPolicy.DROP_OLDEST);
        node.queues.add(cluster);

        assertThat(orders.refreshFrom(node)).isTrue();
        assertThat(orders.effective().settings()).isEqualTo(cluster);
        assertThat(pendingProposal(node)).isNull();
        assertThat(orders.refreshFrom(node)).isFalse();
    }

    @Test
    void longerClassListExtendsClusterList() {
        orders.declare(file(kryo("A", "B"), "a.cfg"));
        node.queues.add(kryo("A"));
        orders.refreshFrom(node);

        assertThat(orders.effective().settings()).isEqualTo(kryo("A", "B"));
        assertThat(pendingProposal(node)).isEqualTo(kryo("A", "B"));
        assertThat(pendingProposal(node)).isNull(); // proposed only once
        orders.resetProposal();
        assertThat(pendingProposal(node)).isEqualTo(kryo("A", "B"));
    }

    @Test
    void shorterClassListIsKeptForLocalCodec() {
        orders.declare(file(kryo("A"), "a.cfg"));
        node.queues.add(kryo("A", "B"));
        orders.refreshFrom(node);

        assertThat(orders.effective().settings()).isEqualTo(kryo("A", "B"));
        assertThat(orders.effective().file()).isEqualTo(kryo("A"));
    }

    @Test
    void proposesRenamedClassUnderOldName() {
        orders.declare(file(kryo("A = x.A", "B = x.B"), "a.cfg"));
        node.queues.add(kryo("A"));
        orders.refreshFrom(node);

        assertThat(orders.effective().settings()).isEqualTo(kryo("A", "B"));
        assertThat(pendingProposal(node)).isEqualTo(kryo("A", "B"));
    }

    @Test
    void conflictingClassListReportsFirstDifference() {
        orders.declare(file(kryo("A", "X"), "a.cfg"));
        node.queues.add(kryo("A", "B", "C"));
        orders.refreshFrom(node);

        assertThatThrownBy(orders::effective)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("a.cfg", "X at position 2", "has B");
        assertThat(pendingProposal(node)).isNull();
    }

    /** A provisional single-node cluster is dropped when the node joins its configured cluster. */
    @Test
    void isProposedAgainInNewCluster() {
        orders.declare(file(kryo("A"), "a.cfg"));
        node.queues.add(kryo("A"));
        orders.refreshFrom(node);
        assertThat(pendingProposal(node)).isNull();

        FakeNode restarted = new FakeNode((method, args) -> 0L);
        assertThat(pendingProposal(restarted)).isEqualTo(kryo("A"));

        node.queues.clear(); // dropped while the node is running
        assertThat(pendingProposal(node)).isEqualTo(kryo("A"));
        assertThat(pendingProposal(node)).isNull();
    }

    @Test
    void clusterObjectSurvivesDeletionOfItsFile() {
        FileVersion<QueueSettings> version = file(kryo("A"), "a.cfg");
        orders.declare(version);
        assertThat(orders.clusterSettings()).isNull();
        node.queues.add(kryo("A"));
        orders.refreshFrom(node);
        orders.retract(version);

        assertThat(orders.isDeclared()).isFalse();
        assertThat(orders.clusterSettings()).isNotNull();
        assertThat(orders.effective().settings()).isEqualTo(kryo("A"));
    }

    @Test
    void onlyTheReportingNodeCanReportDeletion() {
        node.queues.add(kryo("A"));
        orders.refreshFrom(node);
        orders.refreshFrom(new FakeNode((method, args) -> 0L));
        assertThat(orders.clusterSettings())
                .as("after refreshing from a starting node")
                .isNotNull();
        node.queues.clear();
        orders.refreshFrom(node);
        assertThat(orders.clusterSettings()).isNull();
        assertThatThrownBy(orders::effective)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("queue orders was deleted");
    }
}
