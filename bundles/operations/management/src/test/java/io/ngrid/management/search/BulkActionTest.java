package io.ngrid.management.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Disturbs a move of three batches before its second batch. */
@Tag("manual")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BulkActionTest {
    private static final List<String> ELEMENTS =
            IntStream.range(0, 2_500).mapToObj(Integer::toString).toList();

    private TestCluster nodes;

    @BeforeAll
    void start(@TempDir Path directory) {
        nodes = new TestCluster(directory, 3, NGridNodes::start).start().awaitReady();
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    void movesEachElementOnceAndInOrderWhenTheLeaderChanges() {
        Status end = move(
                "transfer",
                (searches, id) -> view().transferLeadership(nodes.all().stream()
                        .filter(node -> !node.leader().orElseThrow().equals(node.id()))
                        .findFirst()
                        .orElseThrow()
                        .id()));

        assertThat(end).extracting(Status::phase, Status::changed).containsExactly(Phase.APPLIED, 2_500L);
        assertThat(List.copyOf(queue("transfer-target"))).isEqualTo(ELEMENTS);
        assertThat(queue("transfer")).isEmpty();
    }

    @Test
    void cancelledActionCountsTheBatchInProgress() {
        Status end = move("cancel", SearchOperations::cancel);

        assertThat(end).extracting(Status::phase, Status::changed).containsExactly(Phase.CANCELLED, 2_000L);
        assertThat(queue("cancel")).hasSize(500);
        assertThat(event("cancel").succeeded()).isFalse();
        assertThat(event("cancel").result()).contains("moved 2,000 of 2,500", "cancelled", "did not reach 500");
    }

    @Test
    void reportsAnUnknownOutcomeApartFromTheChanges() {
        Status end = move("unknown", (searches, id) -> {
            throw new OperationTimeoutException("outcome unknown: no response");
        });

        assertThat(end).extracting(Status::phase, Status::changed).containsExactly(Phase.FAILED, 1_000L);
        assertThat(event("unknown").result()).contains("1,000 further elements is unknown", "did not reach 500");
    }

    @Test
    void stopsWhenTheTargetIsDeleted() {
        Status end = move("deleted", (searches, id) -> nodes.node(1).deleteQueue("deleted-target", true));

        assertThat(end).extracting(Status::phase, Status::changed).containsExactly(Phase.FAILED, 1_000L);
        assertThat(end.message()).contains("there is no queue deleted-target");
        assertThat(queue("deleted")).hasSize(1_500);
    }

    private Status move(String name, BiConsumer<SearchOperations, String> disturbance) {
        queue(name).addAll(ELEMENTS);
        assertThat(queue(name + "-target")).isEmpty();
        Runnable[] hook = new Runnable[1];
        try (ManagementService service = new ManagementService(disturbed(() -> hook[0].run()))) {
            SearchOperations searches = service.searches(new Actor("alice", Actor.Channel.SHELL));
            String id =
                    searches.start(new Query(name, Set.of(), "", Set.of(), "")).id();
            hook[0] = () -> disturbance.accept(searches, id);
            searches.apply(
                    id,
                    Action.MOVE,
                    name + "-target",
                    searches.status(id, Timeouts.HANG).matches());
            return searches.status(id, Timeouts.HANG);
        }
    }

    private NodeAdmin disturbed(Runnable disturbance) {
        ClassLoader loader = getClass().getClassLoader();
        AtomicInteger batches = new AtomicInteger();
        return (NodeAdmin) Proxy.newProxyInstance(
                loader, new Class<?>[] {NodeAdmin.class}, (view, method, arguments) -> {
                    Object result = method.invoke(view(), arguments);
                    if (!(result instanceof ElementStore store)) {
                        return result;
                    }
                    return Proxy.newProxyInstance(
                            loader, new Class<?>[] {ElementStore.class}, (proxy, call, values) -> {
                                if (!call.getName().equals("change")) {
                                    return call.invoke(store, values);
                                }
                                @SuppressWarnings("unchecked")
                                List<ElementStore.Stamped> batch = (List<ElementStore.Stamped>) values[2];
                                if (!batch.isEmpty() && batches.incrementAndGet() == 2) {
                                    disturbance.run();
                                }
                                return store.change((ElementStore.Change) values[0], (String) values[1], batch);
                            });
                });
    }

    private NodeAdmin view() {
        return (NodeAdmin) nodes.node(1);
    }

    private DistributedQueue<String> queue(String name) {
        return nodes.node(1).queue(name, Codecs.string());
    }

    private ClusterEvent event(String queue) {
        return view().events().stream()
                .filter(event -> event.target().equals(queue) && event.action().equals("search-move"))
                .findFirst()
                .orElseThrow();
    }
}
