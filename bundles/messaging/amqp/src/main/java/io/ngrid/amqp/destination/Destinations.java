package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/**
 * The destinations, subscriptions and client ID of one connection. Call its methods on the connection's loop; none of them blocks. Their
 * futures complete on the loop, and fail only with a {@link Refusal}.
 */
public final class Destinations {
    /** Qpid JMS generates such an ID for a connection that has none. It is unique without a claim. */
    private static final Pattern GENERATED_ID =
            Pattern.compile("ID:([^:]*:)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}:[0-9]+");

    private static final int MAX_READABLE_ID = 100;
    private static final int MAX_CACHED_TARGETS = 256;
    private static final int MAX_CACHED_ADDRESS = 1_000;

    /** After this time, a message to a deleted temporary topic is refused, and an address without a kind is resolved again. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);

    private record Cached(CompletableFuture<Target> target, long since) {}

    private final Directory directory;
    private final Client client;

    private final Temporaries temporaries;
    private final Feeds feeds;
    private final AcquiredResources connection;
    private final Map<Link<?>, Attach> attaches = new HashMap<>();
    private final SequencedMap<Address, Cached> targets = new LinkedHashMap<>();
    private @Nullable Future<?> watch;
    private boolean closed;

    Destinations(Directory directory, Client client) {
        this.directory = directory;
        this.client = client;

        this.temporaries = new Temporaries(directory.grid, client);
        this.feeds = new Feeds(directory, client, temporaries);
        this.connection = new AcquiredResources(directory.grid);
    }

    /** Ends the links that have lost a permission. The addresses of messages are checked again at their next use. */
    void recheck() {
        targets.clear();
        List.copyOf(attaches.values()).forEach(Attach::recheck);
    }

    /**
     * Reserves a client ID in the cluster until the connection ends. If another node has it, this takes up to 12 s.
     *
     * @return a future that fails with {@code amqp:invalid-field} if another connection has the ID
     */
    public CompletableFuture<?> claim(String clientId) {
        if (GENERATED_ID.matcher(clientId).matches()) {
            return CompletableFuture.completedFuture(clientId);
        }
        String subject = "The client ID " + Printable.value(clientId);
        Refusal taken = new Refusal(
                ConnectionError.CONNECTION_FORCED,
                subject + " was given to another connection while this node was cut off from the cluster.");
        Claim claim = directory.claims.create(
                "client " + (clientId.length() > MAX_READABLE_ID ? "#" + Digests.shortHex(clientId) : "=" + clientId),
                Holders.EXCLUSIVE,
                () -> client.loop().execute(() -> client.abort(taken)));
        connection.add(end -> claim.release());
        return onLoop(() -> claim.acquire(
                connection,
                node -> Holders.NO_QUEUE,
                () -> new Refusal(
                        AmqpError.INVALID_FIELD,
                        subject + " is in use by another connection. Close that connection, or choose another ID.")));
    }

    /**
     * Resolves the target of a link on which the client sends, and sets the link's source and target. The caller opens the link, and
     * calls {@link #release} when it ends.
     *
     * @return a future of the target; empty if each message names its own
     */
    public CompletableFuture<Optional<Target>> target(Receiver link) {
        Attach attach = attach(link);
        Terminus terminus = link.getRemoteTarget();
        if (!(terminus instanceof org.apache.qpid.protonj2.types.messaging.Target remote)) {
            return CompletableFuture.failedFuture(
                    new Refusal(AmqpError.INVALID_FIELD, "The link has no target: name a queue or topic."));
        }
        Termini.offerIfDesired(link, "DELAYED_DELIVERY");
        var local = remote.copy();
        // Qpid JMS abandons every reconnection that cannot restore one of its producers.
        boolean mayBeGone = client.dialect().isJms();
        if (!remote.isDynamic() && remote.getAddress() == null) {
            link.setSource(link.getRemoteSource()).setTarget(local);
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String given = remote.getAddress();
        boolean lossless = given != null && given.startsWith(Lossless.PREFIX);
        String text = lossless ? given.substring(Lossless.PREFIX.length()) : given;
        return onLoop(
                () -> address(attach, remote.isDynamic(), text, remote.getCapabilities())
                        .thenCompose(
                                address -> resolve(attach.resources, address, attach::require, mayBeGone, lossless)),
                target -> {
                    checkAttached(attach);
                    link.setSource(link.getRemoteSource())
                            .setTarget(remote.isDynamic() ? local.setAddress(target.address()) : local);
                    // The end of a link would roll back the transaction that has replied to a departed requester.
                    attach.target = Names.isTemporary(target.destination()) ? null : target;
                    watchTargets();
                    return Optional.of(target);
                });
    }

    /** Ends the links whose destination was deleted, even if they send nothing. It asks the cluster only after the local replica. */
    private void watchTargets() {
        if (watch != null || attaches.values().stream().allMatch(attach -> attach.target == null)) {
            return;
        }
        watch = client.loop().schedule(WATCH_INTERVAL, () -> {
            GatewayNode node = directory.grid.serving();
            for (Attach attach : attaches.values()) {
                if (node != null && attach.target != null && attach.target.isMissing(node)) {
                    attach.refuseIfGone(attach.target.verify());
                }
            }
            watch = null;
            watchTargets();
        });
    }

    /**
     * Resolves the address of one message. The future is often complete.
     *
     * @param topic whether the client has marked the address as that of a topic or of a queue; null if neither
     */
    public CompletableFuture<Target> target(String address, @Nullable Boolean topic) {
        Address parsed;
        try {
            parsed = Address.of(
                    address,
                    topic == null ? Address.Kind.UNSPECIFIED : topic ? Address.Kind.TOPIC : Address.Kind.QUEUE);
        } catch (Refusal refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
        long now = System.nanoTime();
        Cached cached = targets.remove(parsed);
        if (cached == null || isStale(cached, now)) {
            cached = new Cached(onLoop(() -> resolve(connection, parsed, Runnable::run, true, false)), now);
        }
        if (address.length() <= MAX_CACHED_ADDRESS) {
            targets.put(parsed, cached);
        }
        if (targets.size() > MAX_CACHED_TARGETS) {
            targets.pollFirstEntry();
        }
        return cached.target();
    }

    private static boolean isStale(Cached cached, long now) {
        return cached.target().isCompletedExceptionally()
                || (cached.target().isDone() && now - cached.since() > CACHE_NANOS);
    }

    /**
     * Resolves the source of a link on which the client receives, and sets the link's source and target. A subscription exists when the
     * future completes. The caller opens the link, and calls {@link #release} when it ends.
     */
    public CompletableFuture<Feed> source(Sender link) {
        Attach attach = attach(link);
        Source remote = link.getRemoteSource();
        if (remote == null) {
            return resume(link, attach);
        }
        return onLoop(
                () -> {
                    SourceRequest request = SourceRequest.of(client, link.getName(), remote);
                    return address(attach, remote.isDynamic(), remote.getAddress(), remote.getCapabilities())
                            .thenCompose(address -> feeds.open(attach, address, request));
                },
                opened -> {
                    Map<Symbol, Object> filters = SourceRequest.appliedFilters(remote, opened.topic());
                    Source local = remote.copy().setFilter(filters.isEmpty() ? null : filters);
                    answer(
                            link,
                            attach,
                            remote.isDynamic() ? local.setAddress(opened.feed().address()) : local);
                    if (opened.feed().holdsDeadLetters()
                            || Names.isTemporary(opened.feed().name())) {
                        link.setProperties(Map.of(Termini.NO_DEAD_LETTERS, true));
                    }
                    return opened.feed();
                });
    }

    /** A link without a source looks a durable subscription up, usually to close it and thereby unsubscribe. */
    private CompletableFuture<Feed> resume(Sender link, Attach attach) {
        Symbol[] desired = link.getRemoteDesiredCapabilities();
        SubscriptionId id = SourceRequest.subscription(client, link.getName(), desired, true);
        return onLoop(() -> feeds.resume(attach, id, Termini.has(desired, Termini.SHARED)), feed -> {
            answer(
                    link,
                    attach,
                    new Source()
                            .setAddress(feed.address())
                            .setFilter(SourceRequest.filtersOf(feed.selector()))
                            .setDurable(TerminusDurability.UNSETTLED_STATE)
                            .setExpiryPolicy(TerminusExpiryPolicy.NEVER)
                            .setDistributionMode(Termini.COPY)
                            .setCapabilities(Termini.TOPIC));
            return feed;
        });
    }

    /**
     * Releases what a link holds, even if its attach is still pending: a temporary destination, or its use of a subscription. A link that
     * the client has closed also unsubscribes.
     *
     * @return a future that fails if the subscription has other consumers, and so was kept
     */
    public CompletableFuture<?> release(Link<?> link, End end) {
        Attach attach = attaches.remove(link);
        return attach == null ? CompletableFuture.completedFuture(end) : onLoop(() -> attach.resources.release(end));
    }

    /** The client ID goes last, so that its next owner finds the subscriptions free. */
    CompletableFuture<?> close(End end) {
        closed = true;
        if (watch != null) {
            watch.cancel(false);
        }
        targets.clear();
        CompletableFuture<?>[] links = List.copyOf(attaches.keySet()).stream()
                .map(link -> release(link, end))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(links).handle((done, failure) -> end).thenCompose(connection::release);
    }

    private Attach attach(Link<?> link) {
        Attach attach = new Attach(directory.grid, client, link);
        if (closed) {
            var _ = attach.resources.release(End.LOST);
        } else {
            attaches.put(link, attach);
        }
        return attach;
    }

    private CompletableFuture<Address> address(
            Attach attach, boolean dynamic, @Nullable String address, Symbol @Nullable [] capabilities) {
        return dynamic
                ? temporaries.create(attach, Termini.wantsTopic(capabilities))
                : CompletableFuture.completedFuture(Address.of(address, Termini.kind(capabilities)));
    }

    /** @param mayBeGone whether a temporary destination that has ended is no reason for a refusal */
    private CompletableFuture<Target> resolve(
            AcquiredResources resources,
            Address address,
            Consumer<Runnable> checks,
            boolean mayBeGone,
            boolean lossless) {
        Resolver resolver = new Resolver(client, checks);
        // A send to a temporary topic does not notice its deletion, so the replica is not enough.
        Optional<QueueSettings> known = resolver.known(directory.grid.serving(), address, Permission.SEND)
                .filter(found -> !TemporaryTopics.isMarker(found));
        if (known.isPresent() && !lossless) { // the replica may have outdated settings
            return CompletableFuture.completedFuture(
                    new ResolvedTarget(directory, client, address.text(), known.get(), false));
        }
        return resources.step(node -> {
            QueueSettings settings = resolver.resolve(node, address, Permission.SEND);
            if (lossless) {
                Lossless.check(node, settings);
            }
            Target target = new ResolvedTarget(directory, client, address.text(), settings, lossless);
            if (!mayBeGone && target.isMissing(node)) {
                throw Refusals.gone(target.destination());
            }
            return target;
        });
    }

    private static void answer(Sender link, Attach attach, Source source) {
        checkAttached(attach);
        Termini.offerIfDesired(link, "SHARED-SUBS");
        link.setSource(source);
        Terminus terminus = link.getRemoteTarget();
        if (terminus instanceof org.apache.qpid.protonj2.types.messaging.Target target) {
            link.setTarget(target);
        }
    }

    private static void checkAttached(Attach attach) {
        if (attach.resources.isReleased()) {
            throw new CancellationException();
        }
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> work) {
        return onLoop(work, value -> value);
    }

    /** Starts some work, and finishes it on the loop. */
    private <T, R> CompletableFuture<R> onLoop(Supplier<CompletableFuture<T>> work, Function<T, R> finish) {
        CompletableFuture<R> result = new CompletableFuture<>();
        var _ = CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((value, failure) -> client.loop().execute(() -> {
                    try {
                        if (failure == null) {
                            result.complete(finish.apply(value));
                        } else {
                            result.completeExceptionally(Refusals.of(failure));
                        }
                    } catch (RuntimeException e) {
                        result.completeExceptionally(Refusals.of(e));
                    }
                }));
        return result;
    }
}
