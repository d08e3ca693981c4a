package io.ngrid.management.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Field;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@Tag("manual")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SearchTest {
    private static final Actor ALICE = new Actor("alice", Actor.Channel.HTTP);
    private static final Actor BOB = new Actor("bob", Actor.Channel.HTTP);
    private static final Duration HOUR = Duration.ofHours(1);

    record Order(String id, long number) {}

    /** Holds up every search that examines an element's content. */
    private static final class Gate implements Codec<String> {
        final CompletableFuture<Boolean> entered = new CompletableFuture<>();
        final CompletableFuture<Boolean> open = new CompletableFuture<>();

        @Override
        public String name() {
            return "gate";
        }

        @Override
        public byte[] encode(String value) {
            return Codecs.string().encode(value);
        }

        @Override
        public String decode(byte[] bytes) {
            if (Thread.currentThread().getName().contains("-search-")) {
                entered.complete(true);
                open.join();
            }
            return Codecs.string().decode(bytes);
        }
    }

    private NGridNode node;
    private NodeAdmin view;
    private ManagementService service;
    private SearchOperations searches;
    private QueueOperations queues;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        view = (NodeAdmin) node;
        service = new ManagementService(view);
        searches = service.searches(ALICE);
        queues = service.queues(ALICE);
    }

    @AfterAll
    void stop() {
        service.close();
        node.close();
    }

    @Test
    void findsTextInEachFieldAndState() throws InterruptedException {
        DistributedQueue<String> queue = node.queue("fields", Codecs.string());
        queue.offer("dead");
        receive(queue).reject("No Customer");
        queue.offer("retrying");
        receive(queue).nack(HOUR, "no connection");
        queue.offer("held", OfferOptions.NONE.withOrderingKey("Customer-7"));
        receive(queue);
        queue.offer("blocked", OfferOptions.NONE.withOrderingKey("Customer-7"));
        queue.offer("tagged", OfferOptions.NONE.withHeader("region", "EU"));
        queue.offer("for a CUSTOMER");

        assertThat(texts(query("fields", "customer"))).containsExactly("dead", "held", "blocked", "for a CUSTOMER");
        assertThat(texts(in("fields", "customer", Field.KEY))).containsExactly("held", "blocked");
        assertThat(texts(in("fields", "customer", Field.CONTENT))).containsExactly("for a CUSTOMER");
        assertThat(texts(in("fields", "no c", Field.REASON))).containsExactly("dead", "retrying");
        assertThat(texts(in("fields", "Region=eu", Field.HEADER))).containsExactly("tagged");
        assertThat(texts(all("fields", ElementGroup.READY))).containsExactly("tagged", "for a CUSTOMER");
        assertThat(texts(all("fields", ElementGroup.BLOCKED))).containsExactly("blocked");
        assertThat(texts(all("fields", ElementGroup.SCHEDULED))).containsExactly("retrying");
        assertThat(texts(all("fields", ElementGroup.IN_FLIGHT, ElementGroup.DEAD)))
                .containsExactly("dead", "held");
        assertThat(texts(all("fields.dlq"))).containsExactly("dead");
        assertThat(search(all("fields")))
                .extracting(Status::scanned, Status::total)
                .containsExactly(6L, 6L);
        assertThat(search(all("fields.dlq")).total()).isEqualTo(1);
    }

    @Test
    void findsKryoFieldsAndAdmitsWhenItHasOnlyBytes() {
        Codec<Order> kryo = Codecs.kryo(getClass().getClassLoader(), Order.class);
        DistributedQueue<Order> open = node.queue("kryo", kryo);
        open.addAll(List.of(new Order("ORD-x1", 4_711_000_123L), new Order("ORD-y2", 7)));
        DistributedQueue<byte[]> closed = node.queue(QueueSettings.of("foreign", "kryo"), Codecs.bytes());
        closed.addAll(open.admin().list(ElementState.READY, 0, 2).elements().stream()
                .map(QueueElement::bytes)
                .toList());

        for (String text : List.of("ord-X1", "4711000123")) {
            assertThat(search(query("kryo", text)))
                    .extracting(Status::matches, Status::message)
                    .containsExactly(1L, "");
            Status bytes = search(query("foreign", text));
            assertThat(bytes.matches()).as(text).isEqualTo(1);
            assertThat(bytes.message()).startsWith("The content of 2 elements was searched only as bytes");
        }
        assertThat(search(query("kryo", "\"number\":7")).matches()).isEqualTo(1);
        assertThat(open).hasSize(2); // keeps the codec reachable
    }

    @Test
    void findsAmqpBodiesAndTemporaryQueues() {
        queues.create("amqp", Map.of("codec", "ngrid.amqp"));
        queues.offer("amqp", "Größe 42");
        queues.offer("amqp", "other");
        assertThat(texts(query("amqp", "GRÖßE"))).containsExactly("Größe 42");
        assertThat(texts(query("amqp", "0x6f7468"))).containsExactly("other");

        try (TemporaryQueue<String> replies = node.temporaryQueue(Codecs.string())) {
            replies.queue().addAll(List.of("yes", "no"));
            assertThat(apply(search(query(replies.queue().name(), "yes")), Action.DELETE, "")
                            .changed())
                    .isEqualTo(1);
            assertThat(texts(all(replies.queue().name()))).containsExactly("no");
        }
    }

    @Test
    void resolvesJsonEscapesInHeadersAndReasons() throws InterruptedException {
        DistributedQueue<String> queue = node.queue("escapes", Codecs.string());
        String json = "{\"path\":\"a\\/b\"}";
        queue.offer("reason");
        receive(queue).reject(json);
        queue.offer("header", OfferOptions.NONE.withHeader("origin", json));

        assertThat(texts(query("escapes", "a/b"))).containsExactly("reason", "header");
    }

    @Test
    void causesOmitTheNotesThatWorkersWrite() {
        queues.create("notes", Map.of("codec", "kryo", "max.deliveries", "1"));
        DistributedQueue<Order> queue =
                node.queue("notes", Codecs.kryo(getClass().getClassLoader(), Order.class));
        queue.offer(new Order("ORD-1", 1));
        node.queue(QueueSettings.of("notes", "kryo"), Codecs.bytes()).offer(new byte[] {127, 127});
        try (var _ = queue.consume(ConsumerSettings.DEFAULT, element -> {
            throw new IllegalStateException("no customer");
        })) {
            await().atMost(Timeouts.HANG).until(() -> queue.deadLetters(0, 10).size() == 2);
        }

        assertThat(queue.deadLetters(0, 10).get(1).reason()).endsWith(" [cannot be decoded]");
        assertThat(searches.causes(search(all("notes")).id()))
                .map(Cause::cause)
                .hasSize(2)
                .contains("IllegalStateException: no customer")
                .noneMatch(cause -> cause.endsWith("]"));
    }

    @Test
    @Observes(events = "search-retry")
    void retriesOneCauseAndSkipsADeadLetterThatDiedAgain() throws InterruptedException {
        DistributedQueue<String> queue = node.queue("causes", Codecs.string());
        for (String reason : List.of("no customer 17", "timeout", "no customer 4711", "no customer 5")) {
            queue.offer("secret");
            receive(queue).reject(reason);
        }
        assertThat(searches.causes(search(all("causes", ElementGroup.DEAD)).id()))
                .containsExactly(new Cause("no customer *", 3, 1), new Cause("timeout", 1, 2));
        Status found = search(new Query("causes.dlq", Set.of(), "secret", Set.of(), "no customer *"));

        queue.admin().retry(3);
        receive(queue).reject("no customer 4711");
        queue.offer("secret");
        receive(queue).reject("no customer 6");

        assertThat(apply(found, Action.RETRY, ""))
                .extracting(Status::phase, Status::changed, Status::skipped)
                .containsExactly(Phase.APPLIED, 2L, 1L);
        assertThat(queue.deadLetters(0, 10))
                .extracting(letter -> letter.sequence())
                .containsExactly(2L, 3L, 5L);
        assertThat(events("causes.dlq"))
                .extracting(ClusterEvent::action, ClusterEvent::user, ClusterEvent::succeeded, ClusterEvent::result)
                .containsExactly(
                        tuple(
                                "search-retry",
                                "alice",
                                true,
                                "requeued 2 of 3 elements and skipped 1; searched all states for a text in any field with one cause"));
    }

    @Test
    @Observes(events = "search-delete")
    void deleteSkipsElementsThatWereDeliveredPurgedOrUnblockedByOthers() throws InterruptedException {
        DistributedQueue<String> queue = node.queue("changed", Codecs.string());
        queue.offer("head", OfferOptions.NONE.withOrderingKey("k"));
        queue.addAll(List.of("x held", "x failed", "x same"));
        queue.offer("x blocked", OfferOptions.NONE.withOrderingKey("k"));
        Status found = search(query("changed", "x "));
        Status again = search(query("changed", "x "));

        List<Delivery<String>> deliveries = queue.receive(3, Timeouts.HANG, HOUR);
        deliveries.get(0).ack();
        deliveries.get(2).nack(Duration.ZERO, "failed");

        assertThat(apply(found, Action.DELETE, ""))
                .extracting(Status::changed, Status::skipped)
                .containsExactly(1L, 3L);
        assertThat(texts(all("changed"))).containsExactly("x held", "x failed", "x blocked");
        assertThat(events("changed")).extracting(ClusterEvent::action).containsExactly("search-delete");
        queue.clear();
        queue.offer("x new");
        assertThat(apply(again, Action.DELETE, ""))
                .extracting(Status::changed, Status::skipped)
                .containsExactly(0L, 4L);
    }

    @Test
    void movesAndDeletesAWholeOrderingKeyAcrossBatches() {
        DistributedQueue<String> source = node.queue("keyed", Codecs.string());
        DistributedQueue<String> target = node.queue("parked", Codecs.string());
        assertThat(target).isEmpty();
        OfferOptions options =
                OfferOptions.NONE.withOrderingKey("k").withHeader("h", "v").withPriority(7);
        numbers(2_100).stream()
                .map(text -> source.offerAsync(text, options))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(apply(search(all("keyed")), Action.MOVE, "parked").changed()).isEqualTo(2_100);

        assertThat(search(all("keyed")).matches()).isZero();
        Status moved = search(all("parked"));
        assertThat(searches.matches(moved.id(), 999, 2))
                .extracting(
                        each -> each.content().text(),
                        ElementView::orderingKey,
                        ElementView::headers,
                        ElementView::priority)
                .containsExactly(tuple("999", "k", Map.of("h", "v"), 7), tuple("1000", "k", Map.of("h", "v"), 7));
        assertThat(apply(moved, Action.DELETE, "").changed()).isEqualTo(2_100);
        assertThat(searches.matches(moved.id(), 0, 10)).isEmpty();
    }

    @Test
    @Observes(events = "search-move")
    void moveFillsTheTargetAndReportsTheRest() {
        DistributedQueue<String> source = node.queue("many", Codecs.string());
        source.addAll(numbers(20));
        queues.create("small", Map.of("codec", "string", "capacity", "7"));
        Status found = search(all("many"));
        source.admin().delete(2);

        Status end = apply(found, Action.MOVE, "small");

        assertThat(end)
                .extracting(Status::phase, Status::changed, Status::skipped)
                .containsExactly(Phase.FAILED, 7L, 1L);
        assertThat(end.message())
                .contains("queue small is full", "did not reach 12 elements")
                .doesNotContain("not executed");
        assertThat(queues.browse("small", 0, 10)).containsExactly("0", "2", "3", "4", "5", "6", "7");
        assertThat(source).hasSize(12);
        assertThat(events("many"))
                .filteredOn(event -> event.action().equals("search-move"))
                .singleElement()
                .matches(event -> !event.succeeded() && event.result().startsWith("moved 7 of 20 elements to small"));
    }

    @Test
    void searchesAndMovesTheLargestElements() {
        DistributedQueue<String> source = node.queue("large", Codecs.string());
        source.offer("needle");
        source.offer("x".repeat((8 << 20) - 6) + "needle");
        queues.create("large-target", Map.of("codec", "string"));

        assertThat(apply(search(query("large", "NEEDLE")), Action.MOVE, "large-target")
                        .changed())
                .isEqualTo(2);
        assertThat(searches.matches(search(all("large-target")).id(), 0, 10))
                .extracting(each -> each.content().sizeBytes())
                .containsExactly(6, 8 << 20);
    }

    @Test
    void refusedActionLeavesTheSearchUsable() {
        node.queue("refused", Codecs.string()).addAll(numbers(3));
        String id = search(all("refused")).id();

        assertThatThrownBy(() -> searches.apply(id, Action.DELETE, "", 2)).hasMessageContaining("found 3 elements");
        assertThatThrownBy(() -> searches.apply(id, Action.RETRY, "", 3)).hasMessageContaining("only dead letters");
        assertThatThrownBy(() -> searches.apply(id, Action.MOVE, "", 3)).hasMessageContaining("needs a target");
        assertThatThrownBy(() -> searches.apply(id, Action.MOVE, "typo", 3)).hasMessageContaining("no queue typo");
        assertThatThrownBy(() -> searches.start(query("refused", "x".repeat(SearchService.MAX_TEXT + 1))))
                .hasMessageContaining("at most 1,000 characters");

        assertThat(apply(searches.status(id, Duration.ZERO), Action.DELETE, "").changed())
                .isEqualTo(3);
        assertThatThrownBy(() -> searches.apply(id, Action.DELETE, "", 3)).hasMessageContaining("phase applied");
    }

    @Test
    void actionDoesNotTouchARecreatedQueue() {
        node.queue("recreated", Codecs.string()).offer("old");
        Status found = search(all("recreated"));
        queues.delete("recreated", true);
        queues.create("recreated", Map.of("codec", "string"));
        queues.offer("recreated", "new");

        assertThatThrownBy(() -> apply(found, Action.DELETE, ""))
                .hasMessageContaining("was deleted after the search began");
        assertThat(queues.peek("recreated")).isEqualTo("new");
    }

    @Test
    void elementThatChangesItsStateDuringTheSearchIsFoundOnce() throws InterruptedException {
        Gate gate = new Gate();
        DistributedQueue<String> queue = node.queue("moving", gate);
        queue.addAll(numbers(4_000).stream().map(number -> "n" + number).toList());
        String id = searches.start(query("moving", "n")).id();
        gate.entered.join();

        for (int i = 0; i < 4; i++) {
            List<Delivery<String>> held = queue.receive(1_000, Timeouts.HANG, HOUR);
            held.get(500).reject("failed");
        }
        queue.offer("n later");
        gate.open.complete(true);

        assertThat(searches.status(id, Timeouts.HANG).matches()).isEqualTo(4_000);
    }

    @Test
    void oneUserCanNeitherLockOutNorCancelAnother() {
        Gate gate = new Gate();
        node.queue("busy", gate).offer("x");
        try (Searches limited = new Searches("limited", 10_000, System::nanoTime)) {
            SearchOperations alice = new SearchService(view, limited, ALICE);
            SearchOperations bob = new SearchService(view, limited, BOB);
            String bobs = bob.start(query("busy", "x")).id();
            List<String> ids = new ArrayList<>();
            try {
                IntStream.range(0, Searches.MAX_PER_USER)
                        .forEach(i -> ids.add(alice.start(query("busy", "x")).id()));
                assertThatThrownBy(() -> alice.start(query("busy", "x"))).isInstanceOf(OverloadedException.class);
                assertThatThrownBy(() -> alice.cancel(bobs))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("only by bob");
                assertThat(bob.start(query("busy", "x")).running()).isTrue();
                assertThat(alice.cancel(ids.get(0)).phase()).isEqualTo(Phase.CANCELLED);
                alice.start(query("busy", "x"));
            } finally {
                gate.open.complete(true);
            }
            assertThatThrownBy(() -> alice.status(ids.get(0), Duration.ZERO)).isInstanceOf(NotFoundException.class);
            assertThat(bob.status(bobs, Timeouts.HANG).matches()).isEqualTo(1);
        }
        await().atMost(Timeouts.HANG)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("ngrid-limited-")));
    }

    @Test
    void matchesAndSearchesAreLimitedAndExpire() {
        node.queue("limits", Codecs.string()).addAll(numbers(2_500));
        AtomicLong clock = new AtomicLong();
        try (Searches limited = new Searches("node-1", 4_000, clock::get)) {
            SearchOperations alice = new SearchService(view, limited, ALICE);
            SearchOperations bob = new SearchService(view, limited, BOB);
            Status first = alice.status(alice.start(all("limits")).id(), Timeouts.HANG);
            Status bobs = bob.status(bob.start(all("limits")).id(), Timeouts.HANG);
            Status second = alice.status(alice.start(all("limits")).id(), Timeouts.HANG);

            assertThat(List.of(first, bobs, second))
                    .extracting(Status::phase, Status::matches, Status::truncated)
                    .containsOnly(tuple(Phase.SEARCHED, 2_000L, true));
            assertThatThrownBy(() -> alice.causes(first.id())).isInstanceOf(NotFoundException.class);

            clock.addAndGet(Searches.EXPIRY.toNanos() - 1);
            assertThat(bob.matches(bobs.id(), 1_999, 5)).hasSize(1);
            clock.incrementAndGet();
            assertThat(bob.causes(bobs.id())).isEmpty();
            assertThatThrownBy(() -> alice.causes(second.id())).isInstanceOf(NotFoundException.class);

            for (int i = 1; i < Searches.MAX_PER_NODE; i++) {
                new SearchService(view, limited, new Actor("user-" + i, Actor.Channel.HTTP)).start(all("limits.dlq"));
            }
            assertThatThrownBy(() -> alice.start(all("limits"))).hasMessageContaining("keeps 128 searches");
        }
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(1, Timeouts.HANG, HOUR).get(0);
    }

    private static Query query(String queue, String text) {
        return new Query(queue, Set.of(), text, Set.of(), "");
    }

    private static Query in(String queue, String text, Field field) {
        return new Query(queue, Set.of(), text, Set.of(field), "");
    }

    private static Query all(String queue, ElementGroup... groups) {
        return new Query(queue, Set.of(groups), "", Set.of(), "");
    }

    private Status search(Query query) {
        Status end = searches.status(searches.start(query).id(), Timeouts.HANG);
        assertThat(end.phase()).as(end.message()).isEqualTo(Phase.SEARCHED);
        return end;
    }

    private List<String> texts(Query query) {
        return searches.matches(search(query).id(), 0, 100).stream()
                .map(element -> element.content().text())
                .toList();
    }

    private Status apply(Status found, Action action, String target) {
        searches.apply(found.id(), action, target, found.matches());
        return searches.status(found.id(), Timeouts.HANG);
    }

    private List<ClusterEvent> events(String target) {
        return view.events().stream()
                .filter(event -> event.target().equals(target))
                .toList();
    }
}
