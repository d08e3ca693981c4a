package io.ngrid.camel;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.camel.Site.Style;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener.Leadership;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.impl.engine.DefaultShutdownStrategy;
import org.apache.camel.spi.RouteController;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.RoutePolicySupport;
import org.apache.camel.support.ScheduledPollConsumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every test also checks that no exchange has run without the lock, or has overlapped with one of a later holder. */
@Tag("hosts")
class ClusterServiceTest {
    private static final String NAMESPACE = "jobs";
    private static final String LOCK = "camel.jobs";

    private final int port = Ports.free(1)[0];
    private final List<Long> tokens = Collections.synchronizedList(new ArrayList<>());
    private final List<Site> sites = new ArrayList<>();

    @TempDir
    private Path directory;

    private NGridNode node;

    @BeforeEach
    void startNode() {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("single")
                .host("127.0.0.1")
                .port(port)
                .dataDirectory(directory.resolve("single"))
                .build());
    }

    @AfterEach
    void stop() {
        try (NGridNode closed = node) {
            sites.forEach(Site::unblock);
            sites.forEach(site -> site.camel.stop());
        }
        assertThat(List.copyOf(tokens)).isSorted().doesNotContain(0L);
    }

    @ParameterizedTest
    @EnumSource
    void aStoppingContextKeepsTheLockUntilItsExchangeEnds(Style style) throws Exception {
        Site first = site(style).start().awaitWork();
        Site second = site(style).start();
        first.block();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(first.camel::stop);
        eventually().until(first.camel::isStopping);
        assertKeepsTheLock(first);

        first.unblock();
        assertThat(stop).succeedsWithin(Timeouts.HANG);
        assertThat(first.service.heldLock(NAMESPACE)).isEmpty();
        second.awaitWork();
    }

    @ParameterizedTest
    @EnumSource
    void aBrokenLockIsReleasedOnlyWhenTheExchangeEnds(Style style) throws Exception {
        Site first = site(style).start().awaitWork();
        long token = first.lock().token();
        first.block();

        ((NodeAdmin) node).breakLock(LOCK, token);
        eventually().until(() -> !first.service.isLeader(NAMESPACE));
        assertThat(first.lock().isHeld()).isFalse();
        assertLockIsTaken();

        first.unblock();
        eventually().until(() -> tokens.get(tokens.size() - 1) > token);
    }

    @ParameterizedTest
    @EnumSource
    void anExchangeKeepsTheLockBeyondTheShutdownTimeout(Style style) throws Exception {
        Site first = site(style);
        first.camel.getShutdownStrategy().setTimeout(1);
        first.start().awaitWork();
        Site second = site(style).start();
        first.block();

        try (LogCapture log = LogCapture.start()) {
            first.service.stopView(NAMESPACE);
            eventually().until(() -> log.text().contains("has not stopped within its grace period"));
        }
        assertKeepsTheLock(first);

        first.unblock();
        second.awaitWork();
    }

    @ParameterizedTest
    @EnumSource
    void aClosingNodeStopsTheRoutes(Style style) throws Exception {
        Site first = site(style).start().awaitWork();

        node.close();

        assertThat(first.service.heldLock(NAMESPACE)).isEmpty();
        startNode();
        site(style).start().awaitWork();
    }

    @Test
    void aStoppedMasterRouteMovesAfterItsExchangeAndCanReturn() throws Exception {
        Site first = site(Style.MASTER).start().awaitWork();
        Site second = site(Style.MASTER).start();
        first.block();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> stopRoute(first));
        eventually().until(() -> !first.service.isLeader(NAMESPACE));
        assertKeepsTheLock(first);
        first.unblock();
        assertThat(stop).succeedsWithin(Timeouts.HANG);
        second.awaitWork();

        first.camel.getRouteController().startRoute(Site.ROUTE);
        second.camel.stop();
        first.awaitWork();
    }

    /** Camel 4 starts the consumer of a master route a second later, even if the leadership has ended meanwhile. */
    @Test
    void aMasterRouteThatLosesTheLockImmediatelyDoesNotRunLater() throws Exception {
        Site first = site(Style.MASTER).start();
        eventually().until(() -> first.service.isLeader(NAMESPACE));
        Site second = site(Style.MASTER).start();

        first.service.stopView(NAMESPACE);

        int exchanges = first.exchanges.get();
        second.awaitWork().awaitWork();
        assertThat(first.exchanges).hasValue(exchanges);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aContextStopsWhileItLosesTheLock(boolean lossFirst) throws Exception {
        Site first = site(Style.POLICY).start().awaitWork();
        Site second = site(Style.POLICY).start();
        long token = first.lock().token();
        first.block();

        if (lossFirst) {
            ((NodeAdmin) node).breakLock(LOCK, token);
            eventually().until(() -> !first.service.isLeader(NAMESPACE));
        }
        CompletableFuture<Void> stop = CompletableFuture.runAsync(first.camel::stop);
        eventually().until(first.camel::isStopping);
        if (!lossFirst) {
            ((NodeAdmin) node).breakLock(LOCK, token);
            eventually().until(() -> !first.service.isLeader(NAMESPACE));
        }
        first.unblock();

        assertThat(stop).succeedsWithin(Timeouts.HANG);
        second.awaitWork();
    }

    @ParameterizedTest
    @CsvSource({"POLICY, jobs", "POLICY, other", "MASTER, jobs", "MASTER, other"})
    void aRouteTakesNothingWithoutItsLockWhileAnotherStopsSlowly(Style style, String namespace) throws Exception {
        Site slow = slowSite();
        AtomicInteger taken = new AtomicInteger();
        AtomicInteger ticks = new AtomicInteger();
        RouteBuilder.addRoutes(slow.camel, routes -> {
            style.from(routes, namespace, "timer:quick?period=10&delay=0").process(exchange -> taken.incrementAndGet());
            routes.from("timer:clock?period=10&delay=0").process(exchange -> ticks.incrementAndGet());
        });
        slow.start().awaitWork();
        eventually().until(() -> taken.get() > 0);

        occupyCamel(slow);
        if (!namespace.equals(NAMESPACE)) {
            breakLock(slow, namespace);
        }

        eventually().alias("20 ticks without an exchange").until(() -> {
            int before = taken.get();
            int end = ticks.get() + 20;
            eventually().until(() -> ticks.get() > end);
            return taken.get() == before;
        });
        int before = taken.get();
        slow.unblock();
        eventually().until(() -> taken.get() > before);
    }

    @Test
    void aBatchEndsWithItsLockWhileAnotherRouteStopsSlowly(@TempDir Path inbox) throws Exception {
        Files.writeString(inbox.resolve("a"), "tea");
        Files.writeString(inbox.resolve("b"), "milk");
        Site slow = slowSite();
        AtomicInteger taken = new AtomicInteger();
        CompletableFuture<Void> gate = new CompletableFuture<Void>().orTimeout(Timeouts.HANG.toSeconds(), SECONDS);
        RouteBuilder.addRoutes(
                slow.camel,
                routes -> Style.POLICY
                        .from(routes, "files", "file:" + inbox + "?delete=true&initialDelay=0")
                        .routeId("files")
                        .process(exchange -> {
                            taken.incrementAndGet();
                            gate.join();
                        }));
        slow.start().awaitWork();
        eventually().until(() -> taken.get() == 1);
        var consumer = (ScheduledPollConsumer) slow.camel.getRoute("files").getConsumer();

        occupyCamel(slow);
        breakLock(slow, "files");
        eventually().until(consumer::isSuspended);
        gate.complete(null);

        eventually().until(() -> !consumer.isPolling());
        assertThat(taken).hasValue(1);
        slow.unblock();
        eventually().until(() -> taken.get() == 2);
    }

    @Test
    void aRouteKeepsRunningWhenAnotherNamespaceIsLost() throws Exception {
        Site site = site(Style.POLICY);
        RouteBuilder.addRoutes(
                site.camel,
                routes -> Style.POLICY.from(routes, "other", "timer:other").log("unused"));
        site.start().awaitWork();
        Consumer consumer = site.camel.getRoute(Site.ROUTE).getConsumer();

        long broken = breakLock(site, "other");
        eventually()
                .until(() -> site.service
                        .heldLock("other")
                        .filter(lock -> lock.token() > broken)
                        .isPresent());

        site.awaitWork();
        assertThat(site.camel.getRoute(Site.ROUTE).getConsumer()).isSameAs(consumer);
    }

    @Test
    void aRouteDoesNotStartIfItsLockIsLostWhileAnotherStopsSlowly() throws Exception {
        Site slow = slowSite();
        ClusteredRoutePolicy policy = ClusteredRoutePolicy.forNamespace("late");
        List<Long> starts = new CopyOnWriteArrayList<>();
        RoutePolicy recorder = new RoutePolicySupport() {
            @Override
            public void onStart(Route route) {
                starts.add(slow.service.heldLock("late").map(HeldLock::token).orElse(0L));
            }
        };
        RouteBuilder.addRoutes(
                slow.camel,
                routes ->
                        routes.from("timer:late").routePolicy(policy, recorder).log("unused"));
        try (HeldLock elsewhere =
                node.lock("camel.late").tryAcquire(Timeouts.HANG).orElseThrow()) {
            occupyCamel(slow.start().awaitWork());
        }
        eventually().until(policy::isLeader);

        long broken = breakLock(slow, "late");
        slow.unblock();

        eventually().until(() -> !starts.isEmpty());
        assertThat(starts).allMatch(token -> token > broken);
    }

    /** The second policy must still learn of the loss, because its consumer stays suspended otherwise. */
    @Test
    void aRouteRunsAgainIfTheLockReturnsWhileAnotherStopsSlowly() throws Exception {
        Site slow = slowSite();
        slow.service.setLease(Duration.ofSeconds(5));
        AtomicInteger taken = new AtomicInteger();
        RouteBuilder.addRoutes(
                slow.camel,
                routes -> Style.POLICY
                        .from(routes, NAMESPACE, "timer:quick?period=10&delay=0")
                        .process(exchange -> taken.incrementAndGet()));
        CamelClusterView view = slow.start().awaitWork().service.getView(NAMESPACE);
        eventually().until(() -> taken.get() > 0);
        occupyCamel(slow);
        long broken = slow.lock().token();

        view.stop();
        view.start();
        eventually().until(() -> ((NodeAdmin) node).locks().stream().anyMatch(lock -> lock.token() > broken));
        int before = taken.get();
        slow.unblock();

        eventually().until(() -> taken.get() > before);
    }

    /** A policy stops only the routes that it has started. */
    @Test
    void aRouteThatWasStartedManuallyStopsWithTheOthers() throws Exception {
        Site site = site(Style.POLICY);
        RouteBuilder.addRoutes(
                site.camel,
                routes -> Style.POLICY
                        .from(routes, NAMESPACE, "timer:manual")
                        .routeId("manual")
                        .autoStartup(false)
                        .log("unused"));
        RouteController controller = site.start().awaitWork().camel.getRouteController();
        controller.startRoute("manual");

        long broken = breakLock(site, NAMESPACE);

        eventually().until(() -> tokens.get(tokens.size() - 1) > broken);
        assertThat(controller.getRouteStatus("manual")).isEqualTo(ServiceStatus.Stopped);
    }

    @Test
    void aRouteThatFailsToStartMoves() throws Exception {
        Site first = site(Style.POLICY);
        CompletableFuture<Void> failed = new CompletableFuture<>();
        RouteBuilder.addRoutes(
                first.camel,
                routes -> routes.from(new DefaultEndpoint("broken:source", first.camel.getComponent("timer")) {
                            @Override
                            public Producer createProducer() {
                                throw new UnsupportedOperationException();
                            }

                            @Override
                            public Consumer createConsumer(Processor processor) {
                                return new DefaultConsumer(this, processor) {
                                    @Override
                                    protected void doStart() throws IOException {
                                        failed.complete(null);
                                        throw new IOException("the source is down");
                                    }
                                };
                            }
                        })
                        .routePolicy(ClusteredRoutePolicy.forNamespace(NAMESPACE))
                        .log("unused"));
        first.start();
        assertThat(failed).succeedsWithin(Timeouts.HANG);

        site(Style.POLICY).start().awaitWork();
    }

    @ParameterizedTest
    @EnumSource
    void routesRunAgainWhenTheirContextResumes(Style style) throws Exception {
        Site first = site(style).start().awaitWork();

        first.camel.suspend();
        first.camel.resume();

        first.awaitWork();
    }

    @Test
    void aSuspendedContextLeavesTheLockToAnother() throws Exception {
        Site first = site(Style.POLICY).start().awaitWork();
        Site suspended = site(Style.POLICY).start();
        suspended.camel.suspend();
        Site third = site(Style.POLICY).start();

        first.camel.stop();
        third.awaitWork().camel.stop();
        suspended.camel.resume();

        suspended.awaitWork();
    }

    @Test
    void aRouteRunsIfTheLockArrivesWhileItIsBeingAdded() throws Exception {
        Site site = site(Style.POLICY).start();
        CompletableFuture<Void> ran = new CompletableFuture<>();
        RoutePolicy slow = new RoutePolicySupport() {
            @Override
            public void onInit(Route route) {
                eventually().until(() -> site.service.heldLock("late").isPresent());
            }
        };

        RouteBuilder.addRoutes(
                site.camel,
                routes -> routes.from("timer:late?delay=0")
                        .routePolicy(ClusteredRoutePolicy.forNamespace("late"), slow)
                        .process(exchange -> ran.complete(null)));

        assertThat(ran).succeedsWithin(Timeouts.HANG);
    }

    @Test
    void aViewCanBeStartedAgain() throws Exception {
        Site site = site(Style.POLICY).start().awaitWork();

        site.service.stopView(NAMESPACE);
        assertThat(site.camel.getRouteController().getRouteStatus(Site.ROUTE).isStopped())
                .isTrue();
        site.service.startView(NAMESPACE);
        site.awaitWork();
    }

    @ParameterizedTest
    @EnumSource
    void aContextCanBeStartedAgain(Style style) throws Exception {
        Site site = site(style).start().awaitWork();

        site.camel.stop();
        site.camel.addService(site.service); // Camel forgets its services when it stops

        site.start().awaitWork();
    }

    @Test
    void aServiceThatIsStartedAgainCompetesOnlyForNamespacesInUse() throws Exception {
        Site site = site(Style.POLICY).start().awaitWork();
        site.service.releaseView(site.service.getView("unused"));

        site.service.stop();
        site.service.start();

        site.awaitWork();
        node.lock("camel.unused").tryAcquire(Timeouts.HANG).orElseThrow().close();
    }

    @Test
    void closingTheLockMovesTheRoutes() throws Exception {
        Site first = site(Style.POLICY).start().awaitWork();
        Site second = site(Style.POLICY).start();

        first.lock().close();

        second.awaitWork();
    }

    @Test
    void aFailingListenerDoesNotKeepTheRoutesRunning() throws Exception {
        Site first = site(Style.POLICY);
        CamelClusterView view = first.service.getView(NAMESPACE);
        view.addEventListener((Leadership) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Leadership.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("a faulty listener");
                }));
        first.start().awaitWork();

        assertThat(LogCapture.during(first.service::stop)).contains("camel_listener_failed", "a faulty listener");

        assertThat(first.camel.getRouteController().getRouteStatus(Site.ROUTE).isStopped())
                .isTrue();
    }

    @Test
    void aContextStartsAndStopsWithoutAQuorumAndRunsItsRoutesWithOne() throws Exception {
        int[] ports = Ports.free(2);
        try (NGridNode alone = startMember(0, ports)) {
            site(alone, Style.MASTER, NAMESPACE).start().camel.stop();
            Site site = site(alone, Style.POLICY, NAMESPACE).start();
            assertThat(site.camel.isStarted()).isTrue();
            assertThat(site.service.isLeader(NAMESPACE)).isFalse();

            try (NGridNode second = startMember(1, ports)) {
                site.awaitWork().camel.stop();
            }
        }
    }

    @Test
    void aNamespaceIsAnyTextThatALockAllows() throws Exception {
        Site site = site(node, Style.POLICY, "Aufträge: EU/1").start().awaitWork();

        assertThat(site.lock().name()).isEqualTo("camel.Aufträge: EU/1");
        assertThat(site.service.getView("x".repeat(250))).isNotNull();
        for (String invalid : List.of("two\nlines", "x".repeat(251))) {
            assertThatThrownBy(() -> site.service.getView(invalid))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("lock name 'camel.");
        }
    }

    @Test
    void refusesALeaseOutOfRange() {
        assertThatThrownBy(() -> new NGridClusterService(node).setLease(Duration.ofMillis(999)))
                .hasMessageContaining("choose 1 s to 1 h");
    }

    private Site site(Style style) throws Exception {
        return site(node, style, NAMESPACE);
    }

    private Site site(NGridNode node, Style style, String namespace) throws Exception {
        Site site = new Site(node, style, namespace, tokens);
        sites.add(site);
        return site;
    }

    /** Camel waits for the exchanges of this site for longer than the test does. */
    private Site slowSite() throws Exception {
        Site site = site(Style.POLICY);
        site.camel.getShutdownStrategy().setTimeout(Duration.ofHours(1).toSeconds());
        return site;
    }

    /** Returns when Camel waits for a blocked exchange, and so can neither stop nor start another route. */
    private void occupyCamel(Site site) {
        site.block();
        breakLock(site, NAMESPACE);
        var strategy = (DefaultShutdownStrategy) site.camel.getShutdownStrategy();
        eventually().until(() -> strategy.getCurrentShutdownTaskFuture() != null);
    }

    /** Returns the token of the lock, when the site knows that it is lost. */
    private long breakLock(Site site, String namespace) {
        HeldLock lock = eventually()
                .until(() -> site.service.heldLock(namespace), Optional::isPresent)
                .orElseThrow();
        ((NodeAdmin) node).breakLock(lock.name(), lock.token());
        eventually().until(() -> !lock.isHeld());
        return lock.token();
    }

    private void assertKeepsTheLock(Site site) throws InterruptedException {
        HeldLock lock = site.lock();
        assertLockIsTaken();
        assertThat(lock.isHeld()).isTrue();
    }

    private void assertLockIsTaken() throws InterruptedException {
        assertThat(node.lock(LOCK).tryAcquire(Duration.ofMillis(500))).isEmpty();
    }

    private static void stopRoute(Site site) {
        try {
            site.camel.getRouteController().stopRoute(Site.ROUTE);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private NGridNode startMember(int index, int[] ports) {
        return NGridNodes.start(Timeouts.config()
                .electionTimeout(Timeouts.SHORT_ELECTION)
                .nodeId("node-" + index)
                .host("127.0.0.1")
                .port(ports[index])
                .peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])
                .dataDirectory(directory.resolve("node-" + index))
                .build());
    }

    private static ConditionFactory eventually() {
        return await().atMost(Timeouts.HANG);
    }
}
