package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.RefusedFiles;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** Tests declarations as configuration files are created, changed and deleted. */
class ObjectFilesTest {
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private final ProposalExecutor proposals = new ProposalExecutor();
    private final GridObjects<QueueSettings> queues =
            new GridObjects<>(ObjectKind.QUEUE, proposals, () -> {}, new RefusedFiles(context()));
    private final ObjectFiles<QueueSettings> files = new ObjectFiles<>(context(), queues, (queue, _) -> () -> queue);

    @AfterEach
    void close() {
        files.close();
        proposals.close();
    }

    private BundleContext context() {
        return (BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (proxy, method, args) -> {
                    if (args[1] instanceof String reason) {
                        refused.add(reason);
                    }
                    return Proxy.newProxyInstance(
                            getClass().getClassLoader(), new Class<?>[] {ServiceRegistration.class}, (p, m, a) -> {
                                if (m.getName().equals("unregister")) {
                                    refused.remove(args[1]);
                                }
                                return null;
                            });
                });
    }

    /** Without keys, it deletes the configuration. */
    private void configure(String pid, String... keysAndValues) {
        Map<String, Object> properties = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.put("service.pid", pid);
            properties.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        files.update(Map.of(pid, properties));
    }

    private GridObject<QueueSettings> refreshedFrom(QueueSettings... stored) {
        FakeNode node = new FakeNode((method, args) -> 0L);
        node.queues.addAll(List.of(stored));
        GridObject<QueueSettings> orders = queues.object("orders");
        var _ = orders.refreshFrom(node);
        return orders;
    }

    private String declared() {
        return queues.declared().toString();
    }

    @Test
    void invalidFileKeepsPreviousSettings() {
        configure("a", "name", "orders");
        configure("a", "name", "orders", "capacity", "ten");
        assertThat(declared()).isEqualTo("[orders]");
        assertThat(refused)
                .containsExactly("a: capacity = ten is not allowed; allowed: a whole number from 1, or none;"
                        + " its previous settings remain in effect");

        configure("a", "name", "desk");
        assertThat(declared()).isEqualTo("[desk]");
        assertThat(refused).isEmpty();
    }

    /** The queue was created with a typo in its class list, which has since been fixed in the file. */
    @Test
    void rejectsFileWhileItConflictsWithCluster() {
        FakeNode node = new FakeNode((method, args) -> 0L);
        CurrentNode nodes = new CurrentNode();
        nodes.bind(node, null);
        node.queues.add(QueueSettings.of("parcels", "kryo").withClasses(List.of("com.acme.Parcl")));
        configure("a", "name", "parcels", "codec", "kryo", "classes", "com.acme.Parcel");
        queues.refresh(context(), nodes);
        queues.refresh(context(), nodes);
        assertThat(refused)
                .containsExactly("a: classes has com.acme.Parcel at position 1, where the cluster has"
                        + " com.acme.Parcl, so calls from this container fail; allowed: the cluster's list, optionally followed"
                        + " by more classes; for a class that was renamed or moved: com.acme.Parcl = com.acme.Parcel; to correct"
                        + " the cluster's list while the queue is empty:"
                        + " ngrid:queue-set --classes com.acme.Parcel parcels");

        node.queues.set(0, QueueSettings.of("parcels", "kryo").withClasses(List.of("com.acme.Parcel")));
        queues.invalidate("parcels");
        queues.refresh(context(), nodes);
        assertThat(refused).isEmpty();
    }

    @Test
    void twoFilesLeaveAQueueInServiceWithItsRenamedClasses() {
        QueueSettings stored = QueueSettings.of("orders", "kryo").withClasses(List.of("Old", "Line"));
        configure("a", "name", "orders", "codec", "kryo", "classes", "Alert", "element.ttl", "5s");
        configure("b", "name", "orders", "codec", "kryo", "classes", "Old");
        configure("c", "name", "orders", "codec", "kryo", "classes", "Old = New, Line");
        configure("d", "name", "orders", "codec", "kryo", "classes", "Old, Line, Appended");

        GridObject<QueueSettings> orders = refreshedFrom(stored);

        assertThat(orders.effective())
                .isEqualTo(new GridObject.Effective<>(stored, stored.withClasses(List.of("Old = New", "Line"))));
        assertThat(orders.pendingProposal(new FakeNode((method, args) -> 0L), stored))
                .isNull();
        assertThat(refused).hasSize(3).allMatch(reason -> reason.contains("orders is already declared in a"));
    }

    @Test
    void aRefusedFileStillNamesItsRenamedClasses() {
        QueueSettings stored = QueueSettings.of("orders", "kryo").withClasses(List.of("Old"));
        configure("a", "name", "orders", "codec", "kryo", "classes", "Old = New", "element.ttl", "1 month");

        assertThat(refreshedFrom(stored).effective())
                .isEqualTo(new GridObject.Effective<>(stored, stored.withClasses(List.of("Old = New"))));
    }

    @Test
    void twoFilesCreateAQueueOnlyIfTheyAgree() {
        configure("a", "name", "orders");
        configure("b", "name", "orders", "element.ttl", "5s");
        assertThat(refreshedFrom().exists()).isFalse();

        configure("b", "name", "orders");
        assertThat(refreshedFrom().exists()).isTrue();
    }
}
