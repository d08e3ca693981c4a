package io.ngrid.node.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridException;
import io.ngrid.api.Names;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.selector.Condition;
import io.ngrid.spi.selector.SelectorCache;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The selectors of subscriptions, as the publishers of one node know them from its replica [Q43]. Selectors are parsed and evaluated on the
 * thread that sends a call, which must not be the event loop. Thread-safe.
 */
public final class PublicationSelectors {
    private static final Logger LOG = LoggerFactory.getLogger(PublicationSelectors.class);

    /** Limits the wait for a lagging replica. An unknown selector only causes unwanted copies, whereas a longer wait would stop publishers. */
    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final GridClient client;
    private final SelectorCache<Condition> parsed = new SelectorCache<>();

    /** Counts the events after which the replica may lack a selector: the start of this node, and each selector that this node stores. */
    private final AtomicLong changes = new AtomicLong(1);

    private final AtomicLong awaitedChanges = new AtomicLong();

    /** A catch-up for which asynchronous publications wait, and the {@link #changes} that it covers. */
    private record Attempt(List<Prerequisite> end, long changes) {}

    /** The topics whose views a client must get with the next catch-up, each with the count of {@link #changes} that has added it. */
    private final Map<String, Long> unfollowed = new ConcurrentHashMap<>();

    private @Nullable Attempt attempt; // guarded by this

    public PublicationSelectors(GridClient client) {
        this.client = client;
    }

    /**
     * Adds the unmatched selectors to an offer, a batch or a step, without blocking. Only an offer that carries options can list them, so plain
     * offers may become such offers, with their results. Any other action, and one that excludes nothing, is returned unchanged.
     */
    public Action apply(Action action) {
        CatalogView catalog = client.catalog();
        return catalog.hasSubscriptions() ? new Exclusions(this, catalog).addTo(action) : action;
    }

    /** An earlier release or a restore may have stored an invalid selector. It excludes nothing, so that it neither stops publishers nor loses elements. */
    Condition condition(QueueSettings queue) {
        String text = Objects.requireNonNull(selector(queue));
        return parsed.get(text, () -> {
            try {
                return Condition.parseFilter(text);
            } catch (IllegalArgumentException e) {
                LOG.warn(
                        "event=selector_invalid queue={}: it gets all publications until its filter is corrected. {}",
                        queue.name(),
                        e.getMessage());
                return Condition.ALL;
            }
        });
    }

    /**
     * Refuses a definition with an invalid selector. One that the queue already has only causes a warning, so that the queue can still be opened and changed.
     *
     * @throws ConfigurationException if the selector is invalid and new
     */
    public void check(Action definition) {
        QueueSettings queue = withSelector(definition);
        if (queue == null) {
            return;
        }
        String text = Objects.requireNonNull(selector(queue));
        QueueProfile stored = client.catalog().queue(queue.name());
        if (stored != null && text.equals(selector(stored.settings()))) {
            var _ = condition(queue);
            return;
        }
        try {
            var _ = Condition.parseFilter(text); // the cache also has the stored invalid selectors
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    "subscription " + queue.name() + " has an invalid filter. " + e.getMessage()
                            + " Correct it; a selector has the JMS syntax, which compares with = and <>",
                    e);
        }
    }

    /** Notes that the cluster has executed an action, so that the next {@link #catchUp} waits for a selector in it. Does not block. */
    void executed(Action definition) {
        QueueSettings subscription = withSelector(definition);
        if (subscription != null) {
            String topic = subscription.deliveries().topic();
            changed(topic == null ? null : Names.ofTopic(topic));
        }
    }

    /** Notes that a handle may publish to a topic, so that a client's next {@link #catchUp} learns its selectors. Does not block. */
    void opened(String name) {
        if (Names.isTopic(name) && client.remote() != null && client.catalog().queue(name) == null) {
            changed(name);
        }
    }

    private synchronized void changed(@Nullable String topic) {
        if (topic != null && client.remote() != null) {
            unfollowed.put(topic, changes.get() + 1); // first, so that a catch-up for this change finds it
        }
        changes.incrementAndGet();
    }

    /** Completes once the catalog includes an entry. It fails with an {@link OverloadedException} if the replica behind it lags. */
    private CompletableFuture<?> whenKnown(long index, long wanted, long lagNanos) {
        RemoteViews remote = client.remote();
        if (remote == null) {
            return client.stateWatch().whenApplied(client::state, index, lagNanos);
        }
        return CompletableFuture.allOf(Map.copyOf(unfollowed).entrySet().stream()
                .filter(topic -> topic.getValue() <= wanted)
                .map(topic -> remote.follow(false, topic.getKey(), index, lagNanos)
                        .thenRun(() -> unfollowed.remove(topic.getKey(), topic.getValue())))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Blocks until publishers know the selector, if any, of an action that the cluster has executed. A failure does not fail that action. */
    public void awaitKnown(Action definition, long timeoutNanos) {
        if (withSelector(definition) == null) {
            return;
        }
        executed(definition);
        try {
            catchUp(timeoutNanos, timeoutNanos);
        } catch (NGridException e) {
            LOG.debug("This node applies a new selector later", e);
        }
    }

    /**
     * Blocks until the replica is current, and fails like a read. Returns immediately if the replica has caught up since this node started and
     * since it last stored a selector.
     */
    void catchUp(long timeoutNanos) {
        catchUp(timeoutNanos, Math.min(timeoutNanos, MAX_LAG_NANOS));
    }

    private void catchUp(long timeoutNanos, long lagNanos) {
        long wanted = changes.get();
        if (awaitedChanges.get() >= wanted) {
            return;
        }
        long index = ClusterCalls.readIndex(client, timeoutNanos);
        try {
            StateWatch.join(whenKnown(index, wanted, lagNanos));
        } catch (OverloadedException e) {
            LOG.debug("Publishers use the subscriptions of a lagging replica", e);
        }
        awaitedChanges.accumulateAndGet(wanted, Math::max);
    }

    /**
     * The form of {@link #catchUp} that does not block. A publication that gets a prerequisite must {@link #apply} the selectors when it is sent.
     *
     * @return nothing if the replica has caught up
     */
    List<Prerequisite> prepare(long timeoutNanos) {
        long wanted = changes.get();
        if (awaitedChanges.get() >= wanted) {
            return List.of();
        }
        Attempt started;
        synchronized (this) {
            if (attempt != null
                    && attempt.changes() >= wanted
                    && !attempt.end().getFirst().isDone()) {
                return attempt.end();
            }
            started = new Attempt(List.of(new Prerequisite(client.order())), wanted);
            attempt = started;
        }
        // The wait counts against the timeout of the publications, which must leave time to send them.
        long lagNanos = Math.min(timeoutNanos / 2, MAX_LAG_NANOS);
        try {
            var _ = client.readIndex(timeoutNanos)
                    .thenCompose(
                            read -> whenKnown(read.index(), wanted, lagNanos).handle((_, lagging) -> lagging == null))
                    .whenComplete((current, error) -> end(started, error));
        } catch (RuntimeException | Error e) {
            end(started, e);
        }
        return started.end();
    }

    /** It must not fail, or the publications would wait forever [D5]. */
    private void end(Attempt ended, @Nullable Throwable error) {
        while (true) {
            try {
                Throwable cause = error instanceof CompletionException ? error.getCause() : error;
                if (error == null) {
                    awaitedChanges.accumulateAndGet(ended.changes(), Math::max);
                }
                ended.end()
                        .getFirst()
                        .complete(
                                error == null
                                        ? null
                                        : () -> Failures.notSent("the subscriptions could not be read first", cause));
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    private static @Nullable QueueSettings withSelector(Action action) {
        QueueSettings queue = switch (action) {
            case CatalogAction.DefineQueue define -> define.settings();
            case CatalogAction.CreateQueue create -> create.settings();
            case CatalogAction.CreateSubscription create -> create.settings();
            case CatalogAction.CreateTemporary create -> create.settings();
            case DeclarationAction.DeclareQueue declare -> declare.settings();
            case DeliveryAction _,
                    QueueAction _,
                    CompositeAction _,
                    MapAction _,
                    LockAction _,
                    ElementAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> null;
        };
        return queue != null && selector(queue) != null ? queue : null;
    }

    private static @Nullable String selector(QueueSettings queue) {
        HeaderFilter filter = queue.deliveries().filter();
        return filter == null ? null : filter.selector().orElse(null);
    }
}
