package io.ngrid.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

class IdempotentRepositoryTest {
    private static final Duration TTL = Duration.ofHours(1);

    private final TestNode grid = TestNode.start();
    private final DistributedMap<String, String> ids = grid.map("ids", Codecs.string(), Codecs.string());
    private final IdempotentRepository repository = new NGridIdempotentRepository(ids, TTL);
    private final List<CamelContext> contexts = new ArrayList<>();
    private final List<String> processed = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        try (grid) {
            contexts.forEach(CamelContext::stop);
        }
    }

    @Test
    void behavesLikeASet() {
        assertThat(repository.contains("a")).isFalse();
        assertThat(repository.confirm("a")).isFalse();
        assertThat(repository.remove("a")).isFalse();

        assertThat(repository.add("a")).isTrue();
        assertThat(repository.contains("a")).isTrue();
        assertThat(repository.add("a")).isFalse();
        assertThat(repository.confirm("a")).isTrue();
        assertThat(repository.confirm("a")).isTrue();
        assertThat(repository.add("a")).isFalse();

        assertThat(repository.remove("a")).isTrue();
        assertThat(repository.add("a")).isTrue();
        repository.clear();
        assertThat(repository.contains("a")).isFalse();
    }

    @Test
    void anAddedIdLastsItsTimeToLiveWhetherOrNotItIsConfirmed() {
        repository.start();
        repository.add("confirmed");
        repository.add("unconfirmed");
        repository.stop();
        grid.restart();
        grid.advance(TTL.minusMinutes(1));
        repository.confirm("confirmed");
        assertThat(List.of("confirmed", "unconfirmed")).noneMatch(repository::add);

        grid.advance(Duration.ofMinutes(2));

        assertThat(List.of("confirmed", "unconfirmed")).noneMatch(repository::contains);
    }

    @Test
    void anIdCanBeAnyText() {
        String huge = "x".repeat(9 << 20);
        List<String> texts = List.of(
                "",
                " ",
                "a\nb\0",
                "?",
                "\ud800",
                "\ud801",
                "😀",
                "y".repeat(256),
                huge,
                huge + "x",
                StoredKeys.of(huge));

        assertThat(texts.stream().map(repository::add)).containsOnly(true);
        assertThat(texts.stream().map(repository::confirm)).containsOnly(true);
        assertThat(ids.keySet()).contains("y".repeat(256)).allMatch(key -> key.length() <= 256);
        assertThat(texts.stream().map(repository::remove)).containsOnly(true);
    }

    @Test
    void refusesATimeToLiveOutOfRange() {
        for (Duration ttl : List.of(Duration.ZERO, Duration.ofDays(367))) {
            assertThatThrownBy(() -> new NGridIdempotentRepository(ids, ttl)).hasMessageContaining("at most 366 days");
        }
        assertThat(new NGridIdempotentRepository(ids, Duration.ofDays(366)).add("a"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allContextsDropDuplicatesButRepeatAFailure(boolean eager) throws Exception {
        ProducerTemplate failing = route(consumer -> consumer.eager(eager), IdempotentRepositoryTest::fail);
        ProducerTemplate first = route(consumer -> consumer.eager(eager), this::record);
        ProducerTemplate second = route(consumer -> consumer.eager(eager), this::record);

        assertThatThrownBy(() -> send(failing, "a")).hasRootCauseMessage("no bank");
        send(first, "a");
        send(second, "a");
        send(second, "b");

        assertThat(processed).containsExactly("a", "b");
    }

    @Test
    void aFailedIdStaysWithoutRemoveOnFailure() throws Exception {
        ProducerTemplate failing = route(consumer -> consumer.removeOnFailure(false), IdempotentRepositoryTest::fail);
        assertThatThrownBy(() -> send(failing, "a")).hasRootCauseMessage("no bank");

        send(route(consumer -> consumer, this::record), "a");

        assertThat(processed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed", "added 5f3a/1"})
    void theIdsOfEarlierReleasesCountAsCompleted(String value) throws Exception {
        ids.put("a", value);

        send(route(consumer -> consumer, this::record), "a");
        send(route(consumer -> consumer.eager(false), this::record), "a");

        assertThat(processed).isEmpty();
    }

    @Test
    void theMessageOfACrashedConsumerIsProcessedWhenItsClaimHasEnded() throws Exception {
        List<HeldEntry<String>> held = new CopyOnWriteArrayList<>();
        assertThat(new NGridIdempotentRepository(dying(held), TTL).add(new DefaultExchange(context()), "a"))
                .isTrue();
        ProducerTemplate survivor = route(impatient(), consumer -> consumer, this::record);
        assertThatThrownBy(() -> send(survivor, "a")).hasRootCauseInstanceOf(NotExecutedException.class);

        held.forEach(HeldEntry::close);

        send(survivor, "a");
        assertThat(processed).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSecondCopyWaitsForTheOutcomeOfTheFirst(boolean firstFails) throws Exception {
        AtomicInteger reads = new AtomicInteger();
        DistributedMap<String, String> counted = observed((method, result) -> reads.incrementAndGet());
        ProducerTemplate second =
                route(new NGridIdempotentRepository(counted, TTL), consumer -> consumer, this::record);
        CompletableFuture<CompletableFuture<Void>> copy = new CompletableFuture<>();
        ProducerTemplate first = route(consumer -> consumer, exchange -> {
            reads.set(0);
            copy.complete(CompletableFuture.runAsync(() -> send(second, "a")));
            await().until(() -> reads.get() > 2 || copy.join().isDone());
            processed.add(copy.join().isDone() ? "the copy has not waited" : "first");
            if (firstFails) {
                fail(exchange);
            }
        });

        first.send("direct:in", exchange -> exchange.getMessage().setBody("a"));

        assertThat(copy.join()).succeedsWithin(Timeouts.HANG);
        assertThat(processed).isEqualTo(firstFails ? List.of("first", "a") : List.of("first"));
        assertThat(ids).containsExactly(Map.entry("a", "confirmed"));
    }

    @Test
    void aCompletedIdLastsItsTimeToLive() throws Exception {
        ProducerTemplate route = route(consumer -> consumer, this::record);
        send(route, "a");
        grid.advance(TTL.minusMinutes(1));
        send(route, "a");
        assertThat(processed).containsExactly("a");

        grid.advance(Duration.ofMinutes(2));
        send(route, "a");

        assertThat(processed).containsExactly("a", "a");
    }

    @Test
    void aFailedCopyDoesNotEndTheClaimOfAnotherConsumer() throws Exception {
        repository.add(new DefaultExchange(context()), "a");
        ProducerTemplate failing = route(consumer -> consumer.eager(false), IdempotentRepositoryTest::fail);

        assertThatThrownBy(() -> send(failing, "a")).hasRootCauseMessage("no bank");

        assertThat(repository.contains("a")).isTrue();
    }

    @Test
    void anErrorHandlerCanRepeatTheWholeConsumer() throws Exception {
        CamelContext camel = context();
        AtomicInteger attempts = new AtomicInteger();
        RouteBuilder.addRoutes(camel, routes -> {
            routes.from("direct:in")
                    .errorHandler(
                            routes.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to("direct:work");
            routes.from("direct:work")
                    .errorHandler(routes.noErrorHandler())
                    .idempotentConsumer(routes.body(), repository)
                    .process(exchange -> {
                        if (attempts.incrementAndGet() == 1) {
                            fail(exchange);
                        }
                        record(exchange);
                    });
        });
        camel.start();

        send(camel.createProducerTemplate(), "a");

        assertThat(processed).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"true,true,false", "true,true,true", "false,true,false", "false,true,true", "false,false,false"})
    void aRolledBackExchangeLeavesNoId(boolean eager, boolean removeOnFailure, boolean completionEager)
            throws Exception {
        UnaryOperator<IdempotentConsumerDefinition> options = consumer ->
                consumer.eager(eager).removeOnFailure(removeOnFailure).completionEager(completionEager);

        send(route(options, exchange -> exchange.setRollbackOnly(true)), "a");
        send(route(options, exchange -> exchange.setRollbackOnlyLast(true)), "b");

        assertThat(ids).isEmpty();
    }

    @Test
    void aRolledBackIdStaysWithoutRemoveOnFailure() throws Exception {
        send(route(consumer -> consumer.removeOnFailure(false), exchange -> exchange.setRollbackOnly(true)), "a");

        assertThat(ids).containsExactly(Map.entry("a", "confirmed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "catch", "loop"})
    void anExchangeThatReturnsAfterAFailureIsProcessed(String retry) throws Exception {
        ProducerTemplate route = caller(2, routes -> {
            RouteDefinition in = routes.from("direct:in");
            switch (retry) {
                case "failover" -> in.loadBalance().failover(3, false, true).to("direct:work", "direct:work");
                case "catch" ->
                    in.doTry()
                            .to("direct:work")
                            .doCatch(IOException.class)
                            .doTry()
                            .to("direct:work")
                            .doCatch(IOException.class)
                            .to("direct:work");
                default ->
                    in.loop(3)
                            .doTry()
                            .to("direct:work")
                            .doCatch(IOException.class)
                            .removeProperties("*")
                            .removeHeaders("*");
            }
        });

        send(route, "a");

        assertThat(processed).containsExactly("a");
        assertThat(ids.values()).allMatch(Claims::isCompleted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePartsOfASharedUnitOfWorkAreDeduplicated(boolean parallel) throws Exception {
        ProducerTemplate route = caller(
                0,
                routes -> routes.from("direct:in")
                        .split(routes.body())
                        .shareUnitOfWork()
                        .parallelProcessing(parallel)
                        .to("direct:work"));

        send(route, "a,b,a");

        assertThat(processed).containsExactlyInAnyOrder("a", "b");
        assertThat(ids).containsOnly(Map.entry("a", "confirmed"), Map.entry("b", "confirmed"));
    }

    @Test
    void anEarlierRedeliveryDoesNotRepeatADuplicate() throws Exception {
        ProducerTemplate route = caller(
                0,
                routes -> routes.from("direct:in")
                        .errorHandler(routes.defaultErrorHandler()
                                .maximumRedeliveries(1)
                                .redeliveryDelay(0))
                        .process(exchange -> {
                            if (exchange.getMessage().getHeader(Exchange.REDELIVERED) == null) {
                                fail(exchange);
                            }
                        })
                        .loop(3)
                        .to("direct:work"));

        send(route, "a");

        assertThat(processed).containsExactly("a");
    }

    @Test
    void aTransactedRouteDoesNotStart() throws Exception {
        CamelContext camel = context();
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from("jms:queue:orders?transacted=true&lazyCreateTransactionManager=false")
                        .filter(routes.body().isNotNull())
                        .idempotentConsumer(routes.body(), repository)
                        .process(this::record));
        camel.getRegistry().bind("unused", new JmsPoolConnectionFactory());

        assertThatThrownBy(camel::start)
                .rootCause()
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("CLIENT_ACKNOWLEDGE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExchangeFromAnotherTransactedRouteFails(boolean eager) throws Exception {
        ProducerTemplate route = route(consumer -> consumer.eager(eager), this::record);
        Exchange exchange = route.getCamelContext()
                .getEndpoint("jms:queue:orders?transacted=true")
                .createExchange();
        exchange.getMessage().setBody("a");

        assertThat(route.send("direct:in", exchange).getException()).isInstanceOf(ConfigurationException.class);

        assertThat(processed).isEmpty();
        assertThat(ids).isEmpty();
    }

    /** In Camel 4, the endpoint adds the IDs of all files of a poll before it processes the first. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "idempotentRepository=#imported",
                "idempotentRepository=#imported&readLock=idempotent&idempotent=false"
            })
    void onlyTheImportedFilesOutlastTheirProcess(String options, @TempDir Path directory) throws Exception {
        for (String name : List.of("a", "b", "c")) {
            Files.writeString(directory.resolve(name), name);
        }
        List<HeldEntry<String>> held = new CopyOnWriteArrayList<>();
        CompletableFuture<Integer> survivors = new CompletableFuture<>();

        pollFiles(
                context(),
                "file:" + directory + "?noop=true&" + options,
                new NGridIdempotentRepository(dying(held), TTL),
                exchange -> {
                    record(exchange);
                    if (processed.size() == 2) {
                        held.forEach(HeldEntry::close);
                        survivors.complete(ids.size());
                    }
                });

        assertThat(survivors).succeedsWithin(Timeouts.HANG).isEqualTo(1);
    }

    @Test
    void aConsumerThatIsNotEagerLeavesNothingThatACrashCouldLose() throws Exception {
        ProducerTemplate survivor = route(consumer -> consumer.eager(false), this::record);

        send(route(consumer -> consumer.eager(false), unfinished -> send(survivor, "a")), "a");

        assertThat(processed).containsExactly("a");
    }

    /** The file consumer of Camel 3 never confirms an ID. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFileIsProcessedOnce(boolean eager, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("payment.txt"), "100");
        CamelContext camel = context();
        String uri = "file:" + directory + "?noop=true&idempotentRepository=#imported"
                + (camel.getVersion().startsWith("3.") ? "" : "&idempotentEager=" + eager);
        AtomicInteger idlePolls = pollFiles(camel, uri, repository, this::record);

        await().atMost(Timeouts.HANG).until(() -> idlePolls.get() + processed.size() > 5);

        assertThat(processed).containsExactly("100");
    }

    /** The default of Camel 4 is eager, and adds the ID of each file at each poll. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pollingUnchangedFilesWritesNothing(boolean asInTheManual, @TempDir Path directory) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Files.writeString(inbox.resolve("payment.txt"), "100");
        try (TestCluster cluster =
                        new TestCluster(directory, 1, NGridNodes::start).start().awaitReady();
                CamelContext camel = new DefaultCamelContext()) {
            NGridNode node = cluster.node(1);
            String uri = asInTheManual
                    ? Page.filesStay(inbox)
                    : "file:" + inbox + "?noop=true&idempotentRepository=#imported";
            var store = new NGridIdempotentRepository(node.map("ids", Codecs.string(), Codecs.string()), TTL);
            AtomicInteger idlePolls = pollFiles(camel, uri, store, this::record);

            // The node also writes entries of its own, so it is enough that one series of polls leaves none.
            await().atMost(Timeouts.HANG).until(() -> {
                long before = lastIndex(node);
                int end = idlePolls.get() + 10;
                await().until(() -> idlePolls.get() > end);
                return lastIndex(node) == before;
            });
        }
        assertThat(processed).containsExactly("100");
    }

    /** Camel 4 removes the ID of a failed file, and never polls that file again if the removal throws. */
    @Test
    void aFileThatFailsDuringAnOutageIsPolledAgain(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("payment.txt"), "100");
        Queue<Fault> faults = new ConcurrentLinkedQueue<>();
        AtomicInteger attempts = new AtomicInteger();
        CamelContext camel = context();

        pollFiles(camel, Page.filesStay(directory), faulty(faults), exchange -> {
            if (attempts.incrementAndGet() == 1) {
                faults.add(Fault.NO_QUORUM);
                fail(exchange);
            }
            record(exchange);
        });

        await().untilAsserted(() -> assertThat(processed).containsExactly("100"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnknownOutcomeOfAddIsResolved(boolean applied) {
        Fault fault = applied ? Fault.UNKNOWN_AND_APPLIED : Fault.UNKNOWN;
        assertThat(faulty(fault).add("a")).isTrue();
        assertThat(faulty(fault).add("a")).isFalse();
    }

    @Test
    void aClaimThatAnOutageInterruptsFailsItsExchangeAndExpires() throws Exception {
        ProducerTemplate route =
                route(faulty(Fault.UNKNOWN_AND_APPLIED, Fault.NO_QUORUM), consumer -> consumer, this::record);
        assertThatThrownBy(() -> send(route, "a")).hasRootCauseInstanceOf(OutcomeUnknownException.class);

        grid.advance(Claims.RESERVATION.plusSeconds(1));

        send(route, "a");
        assertThat(processed).containsExactly("a");
    }

    @Test
    void aRemovalDuringAnOutageDoesNotThrow() {
        IdempotentRepository faulty = faulty(Fault.NONE, Fault.NO_QUORUM);
        faulty.add("a");

        String log = LogCapture.during(() -> assertThat(faulty.remove("a")).isFalse());

        assertThat(log).contains("camel_id_not_removed map=ids key=a:");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOutageFailsTheExchange(boolean eager) throws Exception {
        AtomicBoolean outage = new AtomicBoolean(true);
        DistributedMap<String, String> unreadable = observed((method, result) -> {
            if (method.equals("get") && outage.getAndSet(false)) {
                throw new NoQuorumException("no quorum");
            }
        });
        ProducerTemplate route =
                route(new NGridIdempotentRepository(unreadable, TTL), consumer -> consumer.eager(eager), this::record);

        assertThatThrownBy(() -> send(route, "a")).hasRootCauseInstanceOf(NoQuorumException.class);
        assertThat(processed).isEmpty();

        send(route, "a");
        assertThat(processed).containsExactly("a");
    }

    private IdempotentRepository impatient() {
        return new NGridIdempotentRepository(ids, TTL, Duration.ZERO);
    }

    /** The map of a process that will die. Closing the collected entries has the effect that the end of their lease would have. */
    @SuppressWarnings("unchecked")
    private DistributedMap<String, String> dying(List<HeldEntry<String>> held) {
        return observed((method, result) -> {
            if (method.equals("hold")) {
                held.add((HeldEntry<String>) result);
            }
        });
    }

    /** The real map, which passes the name and the result of each call to an observer. */
    @SuppressWarnings("unchecked")
    private DistributedMap<String, String> observed(BiConsumer<String, Object> observer) {
        return (DistributedMap<String, String>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DistributedMap.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(ids, arguments);
                    observer.accept(method.getName(), result);
                    return result;
                });
    }

    private enum Fault {
        NONE,
        NO_QUORUM,
        UNKNOWN,
        UNKNOWN_AND_APPLIED
    }

    private IdempotentRepository faulty(Fault... faults) {
        return faulty(new ArrayDeque<>(List.of(faults)));
    }

    /** A repository on the real map, whose next calls fail as they do during a failover. The read in {@code add} is exempt. */
    @SuppressWarnings("unchecked")
    private IdempotentRepository faulty(Queue<Fault> next) {
        Object map = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DistributedMap.class}, (proxy, method, arguments) -> {
                    return switch (next.isEmpty() || List.of("get", "name").contains(method.getName())
                            ? Fault.NONE
                            : next.remove()) {
                        case NONE -> method.invoke(ids, arguments);
                        case NO_QUORUM -> throw new NoQuorumException("no quorum");
                        case UNKNOWN -> throw new OutcomeUnknownException("the request is lost");
                        case UNKNOWN_AND_APPLIED -> {
                            method.invoke(ids, arguments);
                            throw new OutcomeUnknownException("the response is lost");
                        }
                    };
                });
        return new NGridIdempotentRepository((DistributedMap<String, String>) map, TTL);
    }

    private ProducerTemplate route(UnaryOperator<IdempotentConsumerDefinition> options, Processor work)
            throws Exception {
        return route(new NGridIdempotentRepository(ids, TTL), options, work);
    }

    private ProducerTemplate route(
            IdempotentRepository store, UnaryOperator<IdempotentConsumerDefinition> options, Processor work)
            throws Exception {
        CamelContext camel = context();
        RouteBuilder.addRoutes(
                camel,
                routes -> options.apply(routes.from("direct:in").idempotentConsumer(routes.body(), store))
                        .process(work));
        camel.start();
        return camel.createProducerTemplate();
    }

    /** Starts a route that calls the consumer {@code direct:work}, whose first attempts fail. */
    private ProducerTemplate caller(int failures, LambdaRouteBuilder caller) throws Exception {
        CamelContext camel = context();
        AtomicInteger attempts = new AtomicInteger();
        RouteBuilder.addRoutes(camel, caller);
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from("direct:work")
                        .idempotentConsumer(routes.body(), repository)
                        .process(exchange -> {
                            if (attempts.incrementAndGet() <= failures) {
                                fail(exchange);
                            }
                            record(exchange);
                        }));
        camel.start();
        return camel.createProducerTemplate();
    }

    /** Starts a route, and returns the count of its polls that have found no file to process. */
    private static AtomicInteger pollFiles(CamelContext camel, String uri, IdempotentRepository store, Processor work)
            throws Exception {
        AtomicInteger idlePolls = new AtomicInteger();
        camel.getRegistry().bind("imported", store);
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from(uri + "&initialDelay=0&delay=10&sendEmptyMessageWhenIdle=true")
                        .process(exchange -> {
                            if (exchange.getMessage().getBody() == null) {
                                idlePolls.incrementAndGet();
                            } else {
                                work.process(exchange);
                            }
                        }));
        camel.start();
        return idlePolls;
    }

    private static long lastIndex(NGridNode node) {
        return ((NodeAdmin) node).status().log().lastIndex();
    }

    private CamelContext context() {
        CamelContext camel = new DefaultCamelContext();
        contexts.add(camel);
        return camel;
    }

    private void record(Exchange exchange) {
        processed.add(exchange.getMessage().getBody(String.class));
    }

    private static void fail(Exchange exchange) throws IOException {
        throw new IOException("no bank");
    }

    private static void send(ProducerTemplate route, String id) {
        route.sendBody("direct:in", id);
    }
}
