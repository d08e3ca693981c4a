package io.ngrid.node.state;

import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.spi.ReplayLevels;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Appends the offers to a topic to all of its matching subscriptions, or to none [Q36]. */
public final class Publications {
    /** What a copy counts at least towards the limit of an action, which thereby also bounds the number of copies. */
    static final int MIN_COPY_BYTES = 64;

    private static final String FULL_PREFIX = "subscription ";

    private final Execution execution;
    private final QueueExecution queues;
    private final int level;
    private final long now;

    Publications(Execution execution, QueueExecution queues, int level, long now) {
        this.execution = execution;
        this.queues = queues;
        this.level = level;
        this.now = now;
    }

    /** Whether a publication with the given headers and unmatched selectors enters a subscription that has this filter. */
    static boolean matches(@Nullable HeaderFilter filter, Map<String, String> headers, Set<UUID> unmatched) {
        if (filter == null) {
            return true;
        }
        UUID selector = filter.selectorDigest().orElse(null);
        return selector == null ? filter.matches(headers) : !unmatched.contains(selector);
    }

    /**
     * The subscription whose capacity has rejected an action, or null for any other result. Results are part of the
     * state hash, so the message cannot change, and no field can be added for the name.
     */
    public static @Nullable String fullSubscription(Result result) {
        return result instanceof Result.Failed failed
                        && (failed.reason() == Reason.SUBSCRIPTION_FULL
                                || failed.reason() == Reason.SUBSCRIPTION_KEY_FULL)
                ? failed.message()
                        .substring(FULL_PREFIX.length(), failed.message().indexOf(' ', FULL_PREFIX.length()))
                : null;
    }

    /** Publishes a valid offer that is no duplicate. */
    Result publish(QueueState topic, QueueAction.OfferWith offer, Envelope envelope) {
        QueueAction.OfferWith shared =
                new QueueAction.OfferWith(offer.queue(), offer.element(), null, offer.delayNanos());
        List<QueueState> matching = matching(topic, envelope.headers(), offer.unmatched());
        Result rejection = copy(
                topic,
                matching,
                1,
                shared.bytes(),
                offer.delayNanos(),
                subscription ->
                        ((Result.Offered) queues.keyed().add(subscription, shared, envelope, null, false)).verdict());
        if (rejection != null) {
            return rejection;
        }
        UUID key = offer.dedupKey();
        QueueState after = published(topic, 1, matching);
        execution.store(topic, key == null ? after : Deduplication.withKey(after, key, topic.tail(), now));
        return new Result.Offered(Verdict.DONE, topic.tail());
    }

    /** Publishes elements without options, all or none. Returns the rejection, or null. */
    @Nullable
    Result publish(QueueState topic, PackedBodies elements, long delay) {
        List<QueueState> matching = matching(topic, Envelope.NONE.headers(), Collections.emptySet());
        Result rejection = copy(
                topic,
                matching,
                elements.count(),
                elements.bytes(),
                delay,
                subscription -> append(subscription, elements, delay) ? Verdict.DONE : Verdict.FULL);
        if (rejection == null) {
            execution.store(topic, published(topic, elements.count(), matching));
        }
        return rejection;
    }

    private List<QueueState> matching(QueueState topic, Map<String, String> headers, Set<UUID> unmatched) {
        return execution.subscriptions(topic.settings().name(), headers, unmatched);
    }

    private QueueState published(QueueState topic, int count, List<QueueState> reached) {
        QueueState after = topic.skip(count);
        return reached.isEmpty() && level >= ReplayLevels.UNROUTED_COUNT ? after.unrouted(count) : after;
    }

    private boolean append(QueueState subscription, PackedBodies elements, long delay) {
        if ((delay == 0 && queues.offerRun(subscription, elements)) || queues.append(subscription, elements, delay)) {
            return true;
        }
        if (!subscription.isTemporary()) {
            return false;
        }
        for (int i = 0; i < elements.count(); i++) { // it keeps the newest ones
            QueueState current = Objects.requireNonNull(
                    execution.queue(subscription.settings().name()));
            if (!queues.append(current, elements.slice(i), delay)) {
                execution.store(current, current.missed(1, false));
            }
        }
        return true;
    }

    /** @param append adds the elements to a subscription, or says why they do not fit, without an effect */
    private @Nullable Result copy(
            QueueState topic,
            List<QueueState> matching,
            int count,
            long bytes,
            long delay,
            Function<QueueState, Verdict> append) {
        long total = execution.fanOut(Math.max(bytes, (long) count * MIN_COPY_BYTES) * matching.size());
        if (total > DistributedTopic.MAX_FAN_OUT_BYTES) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "publishing " + bytes + " bytes to the " + matching.size() + " matching subscriptions of topic "
                            + name(topic) + " brings the copies of this call to " + total + " bytes, and the limit is "
                            + DistributedTopic.MAX_FAN_OUT_BYTES
                            + ". Publish smaller or fewer elements, or filter the subscriptions");
        }
        Execution.Savepoint before = execution.savepoint();
        boolean fromDueTime = delay > 0 && level >= ReplayLevels.TTL_FROM_DUE_TIME;
        for (QueueState subscription : matching) {
            boolean expires = !fromDueTime
                    && subscription.ttlNanos() > 0
                    && delay >= subscription.ttlNanos()
                    && !subscription.keepsExpired();
            Verdict verdict = expires ? Verdict.FULL : append.apply(subscription);
            if (verdict == Verdict.DONE) {
                if (fromDueTime) {
                    QueueState after = Objects.requireNonNull(
                            execution.queue(subscription.settings().name()));
                    execution.store(after, QueueTimes.withTtlFromDueTime(after, subscription.tail()));
                }
                continue;
            }
            if (!expires && !subscription.isTemporary()) {
                execution.rollBack(before);
                if (verdict == Verdict.KEY_FULL) {
                    return Execution.rejected(
                            Reason.SUBSCRIPTION_KEY_FULL,
                            FULL_PREFIX + subscription.settings().name() + " of topic " + name(topic)
                                    + " has reached key.capacity for the ordering key, so no subscription got the publication."
                                    + " Consume the elements of that key, or raise that limit");
                }
                return Execution.rejected(
                        Reason.SUBSCRIPTION_FULL,
                        FULL_PREFIX + subscription.settings().name() + " of topic " + name(topic) + " is full with "
                                + subscription.totalSize()
                                + " elements, so no subscription got the publication. Consume, purge or delete it, raise its capacity, or set its full.policy to drop-oldest");
            }
            execution.store(subscription, subscription.missed(count, expires));
        }
        execution.markUsed();
        return null;
    }

    private static String name(QueueState topic) {
        return Names.unqualified(topic.settings().name());
    }
}
