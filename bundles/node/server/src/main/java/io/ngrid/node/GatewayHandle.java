package io.ngrid.node;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.queue.ElementLabels;
import io.ngrid.node.client.queue.FollowerWatch;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.LabelledScan;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.spi.gateway.Settlement;
import io.ngrid.spi.gateway.StepResult;
import io.ngrid.spi.gateway.Subscription;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.EntryHolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The node as a gateway sees it. */
final class GatewayHandle extends NodeHandle implements GatewayNode {
    /** The symbolic name of the gateway's bundle. Its receives use it in plain Java too, to differ from those of the application. */
    private static final String CONSUMER = "io.ngrid.amqp";

    private record Woken(CompletableFuture<GridClient.WriteResult> call, long room) implements Turn {}

    private final ElementLabels labels = new ElementLabels();

    GatewayHandle(NodeParts parts, String bundle) {
        super(
                parts,
                parts.application(bundle, bundle.isEmpty() ? CONSUMER : bundle).asGateway(),
                bundle,
                false);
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
        return Optional.ofNullable(appliedIfOpen().queue(queue))
                .map(ReadOnlyQueue::origin)
                .flatMap(this::queueSettings);
    }

    @Override
    public List<Subscription> subscriptions() {
        GridState state = appliedIfOpen();
        return state.subscriptions()
                .byTopic()
                .keysIterator()
                .toJavaStream()
                .flatMap(topic -> state.subscriptionsOf(topic).stream())
                .map(GatewayHandle::describe)
                .toList();
    }

    @Override
    public List<QueueSettings> subscriptionsWithSelectors(String topic) {
        return appliedIfOpen().subscriptionsWithSelectors(Names.ofTopic(topic)).stream()
                .map(ReadOnlyQueue::settings)
                .toList();
    }

    @Override
    public Optional<Subscription> subscription(String queue) {
        return Optional.ofNullable(appliedIfOpen().queue(queue))
                .filter(found -> found.settings().deliveries().topic() != null)
                .map(GatewayHandle::describe);
    }

    private static Subscription describe(ReadOnlyQueue queue) {
        return new Subscription(queue.settings(), queue.created(), queue.provenance());
    }

    @Override
    public void subscribe(QueueSettings settings, Provenance provenance) {
        Action action = new CatalogAction.CreateSubscription(settings, provenance);
        audit(provenance.user())
                .run("queue-create", settings.name(), "subscribed", () -> parts.definitions.define(action));
    }

    @Override
    public void unsubscribe(Subscription subscription, String user) {
        String name = subscription.name();
        Action action = new CatalogAction.DeleteSubscription(name, subscription.created());
        audit(user).run("queue-delete", name, "unsubscribed", () -> parts.definitions.define(action));
    }

    @Override
    public void auditCreation(String name, String user) {
        audit(user)
                .run(
                        Names.isTopic(name) ? "topic-create" : "queue-create",
                        Names.unqualified(name),
                        () -> "created on first use");
    }

    private Audit audit(String user) {
        return new Audit(parts.management.auditTrail::audit, new Actor(user, Actor.Channel.AMQP));
    }

    @Override
    public boolean wasDeletedByOperator(String queue) {
        return appliedIfOpen().tombstones().barred().contains(queue);
    }

    @Override
    public boolean isConsumed(String queue) {
        GridState state = appliedIfOpen();
        ReadOnlyQueue found = state.queue(queue);
        return found != null && (hasConsumer(found) || hasConsumer(state.deadLettersOf(found)));
    }

    private boolean hasConsumer(ReadOnlyQueue queue) {
        return queue.held().inFlight() > 0
                || parts.management
                        .consumingBundles(queue.settings().name())
                        .anyMatch(bundle -> !bundle.equals(CONSUMER) && !bundle.startsWith(CONSUMER + " ["));
    }

    @Override
    public long discarded(String queue) {
        ReadOnlyQueue found = applied().queue(queue);
        return found == null ? 0 : found.discarded();
    }

    @Override
    public long countOlderThan(String queue, Duration age) {
        GridState state = applied();
        ReadOnlyQueue found = state.queue(queue);
        return found == null ? 0 : QueueTimes.countOfferedBy(found, state.time() - age.toNanos());
    }

    @Override
    public boolean hasMap(String name) {
        return appliedIfOpen().map(name) != null;
    }

    @Override
    public Optional<Duration> timeToLive(String map, byte[] key, long version) {
        parts.engine.stateWatch().awaitApplied(parts.engine::state, version, parts.timeoutNanos);
        // Unlike the published state, this one has the current log time.
        GridState state = parts.engine.replica().read((latest, bodies) -> latest.get());
        MapState found = state.map(map);
        StoredValue entry = state.value(map, key);
        if (found == null || entry == null) {
            return Optional.of(Duration.ZERO);
        }
        long deadline = found.deadline(new ByteKey(key), entry);
        return deadline == StoredValue.NO_DEADLINE
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, deadline - state.time())));
    }

    @Override
    public Optional<EntryHolder> holder(String map, byte[] key) {
        return Optional.ofNullable(appliedIfOpen().map(map))
                .map(found -> found.owners().of(new ByteKey(key)))
                .map(owner -> new EntryHolder(owner.node(), owner.application()));
    }

    @Override
    public CompletableFuture<StepResult> step(
            List<? extends AtomicPart> parts, Map<String, String> codecs, List<Mark> marks, @Nullable Turn turn) {
        return client().steps().runForGateway(parts, codecs, marks, turn instanceof Woken woken ? woken.call() : null);
    }

    @Override
    public boolean hasCapacity() {
        return client().calls().hasCapacity();
    }

    @Override
    public boolean hasApplied(String queue, DeliveryId delivery) {
        ReadOnlyQueue found = applied().queue(queue);
        return found != null
                && found.created() == delivery.queue()
                && found.totals().receipts() >= delivery.receipt();
    }

    @Override
    public long readyCount(String queue) {
        return applied().awaitedCount(queue, false);
    }

    @Override
    public long lastReceipt(String queue) {
        ReadOnlyQueue found = applied().queue(queue);
        return found == null ? 0 : found.totals().receipts();
    }

    @Override
    public LabelledScan scan(DistributedQueue<byte[]> queue, IntPredicate wanted) {
        return ClusterQueue.scan((ClusterQueue<byte[]>) queue, labels, wanted);
    }

    @Override
    public Mark.Outcome fence(Mark mark) {
        GridClient.WriteResult response =
                ClusterCalls.write(client().calls(), new CompositeAction.Fence(mark), parts.timeoutNanos);
        return Mark.Outcome.values()[
                (int) Failures.expect(Result.Count.class, response).value()];
    }

    @Override
    public CompletableFuture<Turn> awaitRoom(String queue, boolean first) {
        CompletableFuture<GridClient.WriteResult> call = client().calls().awaitTurn(queue, first);
        CompletableFuture<Turn> turn = onCallbackThread(call)
                .thenApply(result -> new Woken(call, Math.max(1, applied().roomCount(queue))));
        var _ = turn.whenComplete((result, error) -> client().calls().withdraw(call));
        return turn;
    }

    @Override
    public CompletableFuture<Boolean> awaitFollowing(String queue, List<DeliveryId> held, CompletionStage<?> stop) {
        CompletableFuture<Boolean> watch = FollowerWatch.start(client().calls(), queue, held, stop, parts.timeoutNanos);
        CompletableFuture<Boolean> found = onCallbackThread(watch);
        var _ = found.whenComplete((result, error) -> watch.cancel(false));
        return found;
    }

    private <T> CompletableFuture<T> onCallbackThread(CompletableFuture<T> call) {
        long caller = Thread.currentThread().threadId();
        return call.whenCompleteAsync(
                (result, error) -> {}, task -> client().callbacks().execute(caller, 0, task));
    }

    @Override
    public CompletableFuture<List<Settlement.Result>> settle(
            String queue, List<Settlement> settlements, boolean mayWait) {
        GridState state = applied();
        boolean ignoresAcks = ExpectedElements.ignoresAcks(state, queue);
        // An acknowledgement may wait if no other call depends on it, or if the receive that does is about to follow.
        boolean withNext = mayWait
                && settlements.stream()
                        .allMatch(each -> each.kind() == Settlement.Kind.ACK
                                && ((ignoresAcks
                                                && each.delivery().orderingKey().isEmpty())
                                        || ExpectedElements.followsAck(
                                                state,
                                                ref(queue, each.delivery().id()))));
        // Settling never creates a queue, so the handle needs only its name.
        return ClusterQueue.settle(
                open(QueueSettings.of(queue, Codecs.bytes().name()), Codecs.bytes()), settlements, withNext);
    }

    private static DeliveryRef ref(String queue, DeliveryId id) {
        return new DeliveryRef(queue, id.queue(), id.sequence(), id.receipt());
    }

    @Override
    public void flush() {
        client().calls().flush();
    }

    @Override
    public CompletableFuture<?> renewClaims(String key, Duration lease) {
        Codec<String> text = Codecs.string();
        MapAction.Put put = new MapAction.Put(
                CLAIMS, text.encode(key), text.encode(id().toString()), MapAction.Condition.ALWAYS, 0);
        return client().calls()
                .renew(new MapAction.PutWithTtl(put, lease.toNanos()), Math.max(lease.toNanos(), parts.timeoutNanos));
    }

    @Override
    public RelayConnection relay(String user, ClientRights rights, RelaySocket socket) {
        return parts.engine.relay().connect(user, rights, socket);
    }
}
