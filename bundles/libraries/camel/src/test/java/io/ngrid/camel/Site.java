package io.ngrid.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;

/** A Camel context with one clustered route, whose exchanges can be blocked. */
final class Site {
    static final String ROUTE = "job";

    enum Style {
        POLICY,
        MASTER;

        RouteDefinition from(RouteBuilder routes, String namespace, String uri) throws Exception {
            return this == MASTER
                    ? routes.from("master:" + namespace + ":" + uri)
                    : routes.from(uri).routePolicy(ClusteredRoutePolicy.forNamespace(namespace));
        }
    }

    final CamelContext camel = new DefaultCamelContext();
    final NGridClusterService service;
    final AtomicInteger exchanges = new AtomicInteger();

    private final String namespace;
    private final List<Long> tokens;
    private final CompletableFuture<Void> blocked = new CompletableFuture<>();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    /** Each exchange adds its token to the list when it begins and when it ends; 0 stands for no lock. */
    Site(NGridNode node, Style style, String namespace, List<Long> tokens) throws Exception {
        this.namespace = namespace;
        this.tokens = tokens;
        service = new NGridClusterService(node);
        service.setLease(Duration.ofMinutes(30)); // only a release lets another context take over
        camel.getShutdownStrategy().setTimeout(Timeouts.HANG.toSeconds());
        camel.addService(service);
        RouteBuilder.addRoutes(
                camel,
                routes -> style.from(routes, namespace, "timer:job?period=10&delay=0")
                        .routeId(ROUTE)
                        .process(exchange -> work()));
    }

    private void work() {
        long token = service.heldLock(namespace).map(HeldLock::token).orElse(0L);
        tokens.add(token);
        exchanges.incrementAndGet();
        CompletableFuture<Void> current = gate;
        if (!current.isDone()) {
            blocked.complete(null);
            current.join();
        }
        tokens.add(token);
    }

    Site start() {
        camel.start();
        return this;
    }

    Site awaitWork() {
        int before = exchanges.get();
        await().atMost(Timeouts.HANG).until(() -> exchanges.get() > before);
        return this;
    }

    /** Returns when an exchange is blocked. It ignores interrupts. */
    void block() {
        gate = new CompletableFuture<>();
        assertThat(blocked).succeedsWithin(Timeouts.HANG);
    }

    void unblock() {
        gate.complete(null);
    }

    HeldLock lock() {
        return service.heldLock(namespace).orElseThrow();
    }
}
