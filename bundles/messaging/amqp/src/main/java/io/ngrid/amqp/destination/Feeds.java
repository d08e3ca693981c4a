package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/** Opens the queues and subscriptions from which one client reads. Thread-safe. No method blocks. */
final class Feeds {
    /** Time for a consumer that is closing to return its messages and to release its claim. */
    private static final int IN_USE_ATTEMPTS = 10;

    private static final Duration IN_USE_PAUSE = Duration.ofMillis(100);

    private final Directory directory;

    private final Temporaries temporaries;
    private final DurableSubscriptions durables;
    private final SubscriptionRules rules;
    private final Client client;

    Feeds(Directory directory, Client client, Temporaries temporaries) {
        this.directory = directory;

        this.temporaries = temporaries;
        this.durables = new DurableSubscriptions(directory, client);
        this.rules = new SubscriptionRules(client);
        this.client = client;
    }

    /** A feed, and whether its address is that of a topic. */
    record Opened(Feed feed, boolean topic) {}

    CompletableFuture<Opened> open(Attach attach, Address address, SourceRequest request) {
        GatewayNode current = directory.grid.serving();
        Optional<QueueSettings> known =
                new Resolver(client, attach::require).known(current, address, Permission.CONSUME);
        if (current == null || known.isEmpty() || request.copying() || !isPlainQueue(current, known.get())) {
            return openWithLeader(attach, address, request);
        }
        if (address.kind() == Address.Kind.TEMPORARY) {
            temporaries.admit(attach, address.name());
        }
        return CompletableFuture.completedFuture(new Opened(
                read(current, attach, address.text(), known.get(), request).unconfirmed(), false));
    }

    /** Subscriptions and their dead letters need claims, and their selectors can discard messages. */
    private static boolean isPlainQueue(GatewayNode node, QueueSettings found) {
        return !Names.isTopic(found.name())
                && !TemporaryTopics.isMarker(found)
                && node.origin(found.name()).orElse(found).deliveries().topic() == null;
    }

    private CompletableFuture<Opened> openWithLeader(Attach attach, Address address, SourceRequest request) {
        return attach.resources
                .step(node -> new Resolver(client, attach::require).resolve(node, address, Permission.CONSUME))
                .thenCompose(found -> {
                    if (address.kind() == Address.Kind.TEMPORARY) {
                        temporaries.admit(attach, address.name());
                    }
                    return Names.isTopic(found.name()) || TemporaryTopics.isMarker(found)
                            ? subscribe(attach, address.text(), found, request)
                                    .thenApply(feed -> new Opened(feed, true))
                            : claimAsReader(attach, found.name(), request)
                                    .thenCompose(claimed -> attach.resources.step(node ->
                                            new Opened(read(node, attach, address.text(), found, request), false)));
                });
    }

    /** Keeps other clients from deleting a subscription whose queue this link consumes by name. */
    private CompletableFuture<?> claimAsReader(Attach attach, String queue, SourceRequest request) {
        return attach.resources
                .step(node -> node.subscription(
                                node.origin(queue).map(QueueSettings::name).orElse(queue))
                        .filter(found -> !request.copying() && found.isOfClient()))
                .thenCompose(found -> {
                    if (found.isEmpty()) {
                        return CompletableFuture.completedFuture(queue);
                    }
                    String name = found.get().name();
                    Claim claim = directory.claims.create(Claims.ofReaders(name), "shared", () -> {});
                    attach.resources.add(end -> claim.release());
                    return claim.acquire(
                            attach.resources,
                            node -> name,
                            () -> new Refusal(
                                    AmqpError.RESOURCE_LOCKED,
                                    "Another server is still attaching a consumer to " + queue + ". Try again."));
                });
    }

    /** Resumes a durable subscription with the topic and selector that it has. */
    CompletableFuture<Feed> resume(Attach attach, SubscriptionId id, boolean shared) {
        return attach.resources
                .step(node -> durables.find(node, id, shared))
                .thenCompose(found -> durable(
                        attach,
                        Addresses.toAddress(found.topic()),
                        id,
                        terms(shared, Names.ofTopic(found.topic()), directory.selectors.of(found.settings())),
                        node -> durables.find(node, id, shared).name()));
    }

    /** A subscription that is read by the name of its queue still has its own selector. */
    private QueueFeed read(
            GatewayNode node, Attach attach, String address, QueueSettings queue, SourceRequest request) {
        Selector stored = directory.selectors.of(queue);
        Selector asked = request.selector();
        Selector selector = stored.isAll() ? asked : asked.isAll() ? stored : stored.and(asked);
        QueueFeed.Mode mode = request.copying()
                ? QueueFeed.Mode.BROWSING
                : asked.isAll() && !stored.isAll() ? QueueFeed.Mode.DISCARDING : QueueFeed.Mode.SELECTING;
        return new QueueFeed(directory.grid, node, address, queue, selector, mode, null, attach::abort);
    }

    private CompletableFuture<Feed> subscribe(
            Attach attach, String address, QueueSettings topic, SourceRequest request) {
        Selector selector = request.storedSelector(client);
        SubscriptionId id = request.subscription();
        if (id != null && id.durable()) {
            if (TemporaryTopics.isMarker(topic)) {
                throw new Refusal(
                        AmqpError.NOT_FOUND,
                        "A temporary topic cannot have a durable subscription: use a permanent topic.");
            }
            String name = Names.unqualified(topic.name());
            // A request that is refused must not take the claim from those who may use the subscription.
            return attach.resources
                    .step(node -> durables.plan(node, id, name, selector, request.shared()))
                    .thenCompose(plan -> durable(
                            attach,
                            address,
                            id,
                            terms(request.shared(), topic.name(), plan.selector()),
                            node -> durables.subscribe(node, id, name, selector, request.shared())));
        }
        String terms = terms(request.shared(), topic.name(), selector);
        temporaries.reserve(attach);
        VolatileSubscription subscription = new VolatileSubscription(
                directory.grid,
                attach.resources,
                topic,
                selector,
                client.config().get(AmqpSettings.SUBSCRIBER_BACKLOG_MAX));
        CompletableFuture<OwnedTemporary> owned =
                id == null ? subscription.open() : subscription.share(claim(attach, id, terms), () -> inUse(id, terms));
        return owned.thenCompose(queue -> attach.resources.step(node -> {
            QueueSettings settings = Catalog.require(node, queue.name());
            Lag lag = new Lag(directory.grid, node, client, queue.name(), address);
            Feed feed = subscriptionFeed(node, attach, address, settings, selector.asPublished(), lag);
            queue.onMissed(lag::check);
            queue.onLost(() -> endIfGone(attach, feed));
            return feed;
        }));
    }

    private static void endIfGone(Attach attach, Feed feed) {
        var _ = feed.verify().whenComplete((settings, failure) -> {
            if (failure != null) {
                attach.refuse(Refusals.of(failure));
            }
        });
    }

    private CompletableFuture<Feed> durable(
            Attach attach, String address, SubscriptionId id, String terms, Function<GatewayNode, String> prepare) {
        Claim claim = claim(attach, id, terms);
        AtomicReference<String> attached = new AtomicReference<>();
        attach.resources.add(end -> {
            String queue = attached.get();
            return end == End.CLOSED && queue != null
                    ? claim.release().thenCompose(last -> unsubscribe(id, queue))
                    : claim.release();
        });
        return whenUnused(() -> claim.acquire(attach.resources, prepare, () -> inUse(id, terms)), IN_USE_ATTEMPTS)
                .thenCompose(queue -> attach.resources.step(node -> {
                    QueueSettings settings = Catalog.require(node, queue);
                    // Only the first holder of the claim has prepared the queue, and thereby checked its own
                    // permission.
                    node.subscription(queue)
                            .ifPresent(found ->
                                    attach.require(() -> rules.checkUse(id, found, !terms.equals(Holders.EXCLUSIVE))));
                    attached.set(queue);
                    return subscriptionFeed(node, attach, address, settings, directory.selectors.of(settings), null);
                }));
    }

    private CompletableFuture<?> unsubscribe(SubscriptionId id, String queue) {
        Claim claim = directory.claims.create(id.key(), Holders.EXCLUSIVE, () -> {});
        AcquiredResources steps = new AcquiredResources(directory.grid);
        CompletableFuture<String> deleted = whenUnused(
                () -> claim.acquire(
                        steps,
                        node -> {
                            durables.unsubscribe(node, id, queue);
                            return queue;
                        },
                        () -> new Refusal(
                                AmqpError.RESOURCE_LOCKED,
                                "The " + id
                                        + " still has a consumer, so it was not deleted. Close its consumers first.")),
                IN_USE_ATTEMPTS);
        return deleted.handle((name, failure) -> claim.release())
                .thenCompose(released -> released)
                .thenCompose(last -> deleted);
    }

    private CompletableFuture<String> whenUnused(Supplier<CompletableFuture<String>> change, int attempts) {
        return change.get().exceptionallyCompose(failure -> {
            if (!(Grid.cause(failure) instanceof DurableSubscriptions.InUse inUse)) {
                return CompletableFuture.failedFuture(failure);
            }
            return attempts > 1
                    ? directory.grid.after(IN_USE_PAUSE).thenCompose(due -> whenUnused(change, attempts - 1))
                    : CompletableFuture.failedFuture(
                            new Refusal(AmqpError.RESOURCE_LOCKED, String.valueOf(inUse.getMessage())));
        });
    }

    private Feed subscriptionFeed(
            GatewayNode node,
            Attach attach,
            String address,
            QueueSettings queue,
            Selector selector,
            @Nullable Lag lag) {
        QueueFeed.Mode mode = selector.isAll() ? QueueFeed.Mode.SELECTING : QueueFeed.Mode.DISCARDING;
        return new QueueFeed(directory.grid, node, address, queue, selector, mode, lag, attach::abort);
    }

    private Claim claim(Attach attach, SubscriptionId id, String terms) {
        return directory.claims.create(
                id.key(),
                terms,
                () -> attach.abort(new Refusal(
                        ConnectionError.CONNECTION_FORCED,
                        "Another connection took over the " + id + " while this node was cut off. Connect again.")));
    }

    private static String terms(boolean shared, String topic, Selector selector) {
        return shared ? Digests.shortHex(topic, Selectors.text(selector)) : Holders.EXCLUSIVE;
    }

    private static Refusal inUse(SubscriptionId id, String terms) {
        return new Refusal(
                AmqpError.RESOURCE_LOCKED,
                "The " + id + " has a consumer"
                        + (terms.equals(Holders.EXCLUSIVE)
                                ? ""
                                : " that does not share it, or has another topic or selector")
                        + ". Close that consumer first.");
    }
}
