package io.ngrid.services;

import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

class GridObjectsTest {
    private final List<Object> services = new CopyOnWriteArrayList<>();
    private final BundleContext context = context();
    private final ProposalExecutor proposals = new ProposalExecutor();
    private final GridObjects<QueueSettings> queues =
            new GridObjects<>(ObjectKind.QUEUE, proposals, () -> {}, new RefusedFiles(context));
    private final CurrentNode nodes = new CurrentNode();
    private final AtomicBoolean full = new AtomicBoolean(true);
    private final FakeNode node = new FakeNode((method, args) -> {
        if (full.get()) {
            throw new StorageFullException("the limit is 3");
        }
        return 0L;
    });

    @BeforeEach
    void bind() {
        nodes.bind(node, null);
    }

    @AfterEach
    void close() {
        proposals.close();
        nodes.close();
    }

    private BundleContext context() {
        ClassLoader loader = getClass().getClassLoader();
        return (BundleContext) Proxy.newProxyInstance(loader, new Class<?>[] {BundleContext.class}, (p, m, args) -> {
            services.add(args[1]);
            return Proxy.newProxyInstance(loader, new Class<?>[] {ServiceRegistration.class}, (r, method, a) -> {
                if (method.getName().equals("unregister")) {
                    services.remove(args[1]);
                }
                return null;
            });
        });
    }

    /** Refreshes, and waits for the proposals that this starts. */
    private void refresh() {
        queues.refresh(context, nodes);
        CompletableFuture<Void> done = new CompletableFuture<>();
        proposals.submit(() -> done.complete(null));
        await().atMost(Timeouts.HANG).until(done::isDone);
    }

    @Test
    void refreshListsTheQueuesOnce() {
        for (int i = 0; i < 100; i++) {
            QueueSettings settings = QueueSettings.of("queue-" + i, "string");
            node.queues.add(settings);
            queues.declare(file(settings, i + ".cfg"));
        }
        refresh();
        refresh();

        assertThat(services).hasSize(100);
        assertThat(node.listings).hasValue(1);
    }

    @Test
    void earlierListDoesNotUndoTheRefreshOfACall() {
        GridObject<QueueSettings> orders = queues.object("orders");
        node.queues.add(QueueSettings.of("orders", "string"));
        orders.refreshFrom(node);
        orders.refreshFrom(node, null);

        assertThat(orders.clusterSettings()).isNotNull();
    }

    /** The topic is a declaration, which the node applies if it is an edit. */
    @Test
    void valuesOfAnExistingQueueAreNotProposed() {
        full.set(false);
        QueueSettings plain = QueueSettings.of("audit", "string");
        node.queues.add(plain);
        queues.declare(file(plain.with(DeliverySettings.UNSET.withTopic("orders")), "audit.cfg"));
        refresh();
        refresh();
        assertThat(node.calls).isEmpty();
    }

    @Test
    void reportsDeclarationBeyondTheLimitUntilItFits() {
        QueueSettings orders = QueueSettings.of("orders", "string");
        queues.declare(file(orders, "orders.cfg"));
        refresh();
        assertThat(services).contains("orders.cfg: the limit is 3");

        full.set(false);
        refresh();
        assertThat(node.calls).as("attempts to create it").hasSize(2);
        node.queues.add(orders);
        queues.invalidate("orders");
        refresh();
        assertThat(services).doesNotContain("orders.cfg: the limit is 3");
    }
}
