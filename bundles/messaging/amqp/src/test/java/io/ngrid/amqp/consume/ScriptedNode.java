package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.NodeAccess;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeId;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Settlement;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node with one queue. Its settlements and leader reads stay in flight until the test answers them. */
final class ScriptedNode implements NodeAccess {
    static final Settlement.Result APPLIED = new Settlement.Result(true, null);
    static final Settlement.Result LEASE_ENDED = new Settlement.Result(false, null);

    record Call(List<Settlement> settlements, boolean mayWait, CompletableFuture<List<Settlement.Result>> results) {
        /** Describes each settlement by its kind and sequence, such as "ACK 1". */
        List<String> content() {
            return settlements.stream()
                    .map(settlement ->
                            settlement.kind() + " " + settlement.delivery().sequence())
                    .toList();
        }
    }

    final List<Call> calls = new ArrayList<>();
    final CompletableFuture<GatewayNode> caughtUp = new CompletableFuture<>();
    CompletableFuture<?> verification = CompletableFuture.completedFuture(true);
    Supplier<CompletableFuture<Boolean>> renewals = () -> CompletableFuture.completedFuture(true);
    String queueName = "orders";
    boolean holdsDeadLetters;
    long readyCount;
    boolean consumed;
    int flushes;

    Feed feed() {
        Object renewable = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Delivery.class, GatewayDelivery.class},
                (proxy, startRenewal, arguments) -> renewals.get());
        Object renewingQueue = Stubs.of(DistributedQueue.class, (resume, arguments) -> renewable);
        return Stubs.of(Feed.class, (method, arguments) -> switch (method) {
            case "name", "address" -> queueName;
            case "topic" -> "";
            case "queue" -> renewingQueue;
            case "lag" -> Stubs.NOTHING;
            case "isBrowsing" -> false;
            case "holdsDeadLetters" -> holdsDeadLetters;
            case "verify" -> verification;
            default -> Stubs.DEFAULT;
        });
    }

    @Override
    @SuppressWarnings("unchecked")
    public GatewayNode node() {
        return Stubs.of(GatewayNode.class, (method, arguments) -> switch (method) {
            case "id" -> new NodeId("a");
            case "readyCount" -> readyCount;
            case "isConsumed" -> consumed;
            case "lastReceipt" -> 0L;
            case "flush" -> Stubs.run(() -> flushes++);
            case "settle" -> settle((List<Settlement>) arguments[1], (Boolean) arguments[2]);
            default -> Stubs.DEFAULT;
        });
    }

    private CompletableFuture<?> settle(List<Settlement> settlements, boolean mayWait) {
        assertThat(isSettling()).as("another batch is in flight").isFalse();
        calls.add(new Call(settlements, mayWait, new CompletableFuture<>()));
        return lastCall().results();
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> call(
            int count, Function<GatewayNode, CompletableFuture<T>> operation) {
        return operation.apply(node());
    }

    @Override
    public <T> CompletableFuture<T> renew(Function<GatewayNode, CompletableFuture<T>> operation) {
        return operation.apply(node());
    }

    @Override
    public CompletableFuture<GatewayNode> sharedCatchUp() {
        return caughtUp;
    }

    boolean isSettling() {
        return !calls.isEmpty() && !lastCall().results().isDone();
    }

    Call lastCall() {
        return calls.get(calls.size() - 1);
    }

    /** Returns the content of all calls so far. */
    List<String> settlements() {
        return calls.stream().flatMap(call -> call.content().stream()).toList();
    }

    /** Gives all settlements in flight the same result. */
    void answer(Settlement.Result result) {
        assertThat(isSettling()).as("a batch is in flight").isTrue();
        lastCall()
                .results()
                .complete(Collections.nCopies(lastCall().settlements().size(), result));
    }
}
