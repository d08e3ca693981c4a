package io.ngrid.node;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.queue.FollowerWatch;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Settlement;
import io.ngrid.spi.gateway.StepResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The node as a gateway sees it. */
final class GatewayHandle extends NodeHandle implements GatewayNode {
    private record Woken(CompletableFuture<GridClient.WriteResult> call, long room) implements Turn {}

    GatewayHandle(NodeParts parts, Application application, String bundle) {
        super(parts, application, bundle);
    }

    @Override
    BundleClients.Client client() {
        return parts.clients.of(BundleClients.GATEWAYS);
    }

    @Override
    public GatewayNode gateway() {
        return this;
    }

    @Override
    public Optional<QueueSettings> origin(String queue) {
        return Optional.ofNullable(applied().queue(queue))
                .map(QueueState::origin)
                .flatMap(this::queueSettings);
    }

    @Override
    public List<QueueSettings> subscriptions() {
        GridState state = applied();
        return state.subscriptions()
                .byTopic()
                .keysIterator()
                .toJavaStream()
                .flatMap(topic -> state.subscriptionsOf(topic).stream())
                .map(QueueState::settings)
                .toList();
    }

    @Override
    public boolean hasMap(String name) {
        return applied().map(name) != null;
    }

    @Override
    public CompletableFuture<StepResult> step(List<? extends AtomicPart> parts, @Nullable Turn turn) {
        return client().steps().runForGateway(parts, turn instanceof Woken woken ? woken.call() : null);
    }

    @Override
    public CompletableFuture<Turn> awaitRoom(String queue) {
        CompletableFuture<GridClient.WriteResult> call = client().calls().awaitTurn(queue);
        CompletableFuture<Turn> turn = onCallbackThread(call)
                .thenApply(result -> new Woken(call, Math.max(1, applied().roomCount(queue))));
        var unused = turn.whenComplete((result, error) -> client().calls().withdraw(call));
        return turn;
    }

    @Override
    public CompletableFuture<Boolean> awaitFollowing(String queue, List<DeliveryId> held, CompletionStage<?> stop) {
        CompletableFuture<Boolean> watch = FollowerWatch.start(client().calls(), queue, held, stop, parts.timeoutNanos);
        CompletableFuture<Boolean> found = onCallbackThread(watch);
        var unused = found.whenComplete((result, error) -> watch.cancel(false));
        return found;
    }

    private <T> CompletableFuture<T> onCallbackThread(CompletableFuture<T> call) {
        long caller = Thread.currentThread().getId();
        return call.whenCompleteAsync(
                (result, error) -> {}, task -> client().callbacks().execute(caller, 0, task));
    }

    @Override
    public CompletableFuture<List<Settlement.Result>> settle(String queue, List<Settlement> settlements) {
        // Settling never creates a queue, so the handle needs only its name.
        return ClusterQueue.settle(open(QueueSettings.of(queue, Codecs.bytes().name()), Codecs.bytes()), settlements);
    }
}
