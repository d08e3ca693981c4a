package io.ngrid.amqp.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GridTest {
    private final Grid grid = new Grid();
    private final AtomicBoolean serving = new AtomicBoolean(true);
    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void close() {
        grid.close();
    }

    private NGridNode node() {
        return (NGridNode) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GatewayNode.class, GatewayHost.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "gateway" -> proxy;
                    default -> serving.get();
                });
    }

    private int failOnce(RuntimeException failure) {
        if (attempts.incrementAndGet() == 1) {
            throw failure;
        }
        return attempts.get();
    }

    @Test
    void refusesAWrappedNodeWithARemedy() {
        NGridNode wrapper = (NGridNode) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {NGridNode.class}, (proxy, method, arguments) -> true);
        assertThatThrownBy(() -> grid.bind(wrapper))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("without a wrapper");
    }

    @Test
    void waitsForANodeThatCanServe() {
        serving.set(false);
        CompletableFuture<Boolean> call = grid.blocking(NGridNode::canServe);
        grid.bind(node());
        grid.after(Duration.ofMillis(120)).join();
        assertThat(call).isNotDone();
        serving.set(true);
        assertThat(call.join()).isTrue();
    }

    @Test
    void repeatsWhatWasNotExecutedForLackOfAQuorum() {
        grid.bind(node());
        assertThat(grid.blocking(node -> failOnce(new NoQuorumException("none")))
                        .join())
                .isEqualTo(2);
    }

    @Test
    void repeatsAnUnknownOutcomeOnlyIfThatIsSafe() {
        grid.bind(node());
        OutcomeUnknownException unknown = new OutcomeUnknownException("unknown");
        assertThatThrownBy(grid.blocking(node -> failOnce(unknown))::join).hasCause(unknown);
        attempts.set(0);
        assertThat(grid.idempotent(node -> failOnce(unknown)).join()).isEqualTo(2);
    }

    @Test
    void givesUpOnALastingOverload() {
        grid.bind(node());
        assertThatThrownBy(grid.idempotent(node -> {
                    throw new OverloadedException("too many queues");
                })::join)
                .hasCauseInstanceOf(OverloadedException.class);
    }

    @Test
    void passesACancellationOn() {
        grid.bind(node());
        CompletableFuture<String> inner = new CompletableFuture<>();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<String> call = grid.call(node -> {
            started.complete(true);
            return inner;
        });
        started.join();
        call.cancel(false);
        assertThatThrownBy(inner::join).isInstanceOf(CancellationException.class);
    }

    @Test
    void failsWaitingAndLaterCallsOnceItIsClosed() {
        CompletableFuture<Boolean> waiting = grid.blocking(NGridNode::canServe);
        grid.close();
        assertThatThrownBy(waiting::join).hasCauseInstanceOf(NodeClosedException.class);
        assertThatThrownBy(grid.blocking(NGridNode::canServe)::join).hasCauseInstanceOf(NodeClosedException.class);
    }
}
