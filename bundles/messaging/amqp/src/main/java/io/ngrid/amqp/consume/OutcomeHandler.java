package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.amqp.transaction.Work;
import io.ngrid.api.DeliverySettings;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** Converts the outcomes that a consumer's client reports into settlements. Use it only on the connection's loop. */
final class OutcomeHandler {
    /** The default outcome, unless the client asks for another. It loses nothing, and cannot repeat forever. */
    static final Modified FAILED = new Modified(true, false);

    /** Up to this delay after a rollback, the consumer waits for its messages, so that they keep their order. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** The client's clock decides that a message has expired. */
    private static final long CLOCK_TOLERANCE_MILLIS = 1_000;

    private static final String ROLLED_BACK = "its AMQP client rolled the transaction back";
    private static final String FAILED_DELIVERY = "its AMQP client reported a failed delivery";
    private static final String LOST = "the link of its AMQP client was lost";

    private record Return(Lease lease, boolean counted, String reason) {}

    private final Client client;
    private final Feed feed;
    private final Leases leases;
    private final Settler settler;
    private final RefusedElements refused;
    private final Runnable onResume;

    /** The messages that were rolled back or recovered, and have not returned to the queue yet. */
    private final List<Return> rolledBack = new ArrayList<>();

    /** The returns that wait until the client has decided on the later messages of their groups. */
    private final Map<Lease, Runnable> deferred = new LinkedHashMap<>();

    private @Nullable CompletableFuture<@Nullable Void> rollback;
    private @Nullable Future<?> pause;
    private CompletableFuture<@Nullable Void> paused = CompletableFuture.completedFuture(null);
    private @Nullable End end;

    OutcomeHandler(
            Client client, Feed feed, Leases leases, Settler settler, RefusedElements refused, Runnable onResume) {
        this.client = client;
        this.feed = feed;
        this.leases = leases;
        this.settler = settler;
        this.refused = refused;
        this.onResume = onResume;
    }

    /** Applies an outcome outside a transaction, or after its commit. */
    CompletableFuture<Settler.Result> apply(Lease lease, Outcome outcome) {
        if (outcome instanceof Accepted) {
            return settler.ack(lease);
        } else if (outcome instanceof Rejected rejected) {
            return settler.reject(lease, "its AMQP client rejected it" + detail(rejected.getError()));
        } else if (outcome instanceof Modified modified) {
            return modify(lease, modified);
        }
        return settler.release(lease);
    }

    private CompletableFuture<Settler.Result> modify(Lease lease, Modified modified) {
        if (modified.isUndeliverableHere()) {
            if (lease.expiryMillis != 0 && lease.expiryMillis - CLOCK_TOLERANCE_MILLIS <= System.currentTimeMillis()) {
                return settler.expire(lease);
            }
            if (!feed.topic().isEmpty()) { // in a subscription, it would usually wait for another consumer forever
                return settler.reject(lease, "its AMQP client reported it as undeliverable");
            }
            refused.add(lease.delivery.sequence());
        }
        return modified.isDeliveryFailed()
                ? settler.fail(lease, backoff(lease.delivery.attempt()), FAILED_DELIVERY)
                : settler.release(lease);
    }

    /** Returns a message that the application has seen, without counting an attempt. */
    void interrupt(Lease lease) {
        var _ = settler.interrupt(lease, Duration.ZERO, "its transaction was interrupted");
    }

    /**
     * Returns the message of a listener of Qpid JMS that has thrown. A release can have other causes, so the first one counts no attempt. A return
     * ends the leases of the group's later messages, so it waits for those that the listener is going to handle anyway.
     */
    void listenerFailed(Lease lease) {
        leases.unfollow(lease.group);
        deferred.put(lease, () -> {
            var _ = lease.isRepeat()
                    ? settler.fail(lease, backoff(lease.delivery.attempt()), "its JMS listener has thrown an exception")
                    : settler.interrupt(lease, Duration.ZERO, "its JMS client has released it");
        });
    }

    /** Runs the deferred returns whose groups have no later undecided message. Call it after each decision. */
    void returnDeferred() {
        List<Lease> due = deferred.keySet().stream()
                .filter(lease -> !leases.hasUndecidedFollower(lease))
                .toList();
        due.forEach(lease -> Objects.requireNonNull(deferred.remove(lease)).run());
    }

    /** Returns an element of a transaction that was rolled back, together with the others of that transaction. */
    CompletableFuture<?> rollBack(Lease lease, Work.Cause cause) {
        return cause == Work.Cause.LOSS
                ? lose(lease, true)
                : returnTogether(new Return(lease, cause == Work.Cause.FAILURE, ROLLED_BACK));
    }

    /** Returns an element of a session that has recovered, which keeps its order like a rollback. */
    void recover(Lease lease) {
        var _ = returnTogether(new Return(lease, true, FAILED_DELIVERY));
    }

    private CompletableFuture<?> returnTogether(Return next) {
        leases.returning(next.lease());
        rolledBack.add(next);
        if (rollback == null) {
            CompletableFuture<@Nullable Void> answer = new CompletableFuture<>();
            rollback = answer;
            client.loop().execute(() -> {
                rollback = null;
                var _ = backOff().whenComplete((_, failure) -> answer.complete(null));
            });
        }
        return rollback;
    }

    /** The answer waits for a short delay too, because the client may close this consumer, and its next one would get later messages first. */
    private CompletableFuture<?> backOff() {
        Duration delay = rollbackDelay();
        if (delay.isZero() || delay.compareTo(MAX_PAUSE) > 0) {
            return returnRolledBack(delay);
        }
        if (pause == null) {
            paused = new CompletableFuture<>();
            pause = client.loop().schedule(delay, () -> {
                var _ = returnRolledBack(Duration.ZERO);
            });
        }
        return paused;
    }

    /** A rollback that costs no attempt has a delay too, because nothing else limits its rate. */
    private Duration rollbackDelay() {
        Duration longest = rolledBack.stream()
                .mapToInt(each -> each.counted() ? each.lease().delivery.attempt() : 2)
                .distinct()
                .mapToObj(this::backoff)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        return end == End.LOST ? Duration.ZERO : longest;
    }

    private CompletableFuture<?> returnRolledBack(Duration delay) {
        if (pause != null) {
            pause.cancel(false);
            pause = null;
        }
        for (Return each : rolledBack) {
            var _ = each.counted()
                    ? settler.fail(each.lease(), delay, each.reason())
                    : settler.interrupt(each.lease(), delay, each.reason());
        }
        rolledBack.clear();
        onResume.run();
        CompletableFuture<@Nullable Void> ended = paused;
        return settler.all().whenComplete((_, failure) -> ended.complete(null));
    }

    /** Returns whether the consumer must get nothing new, because rolled-back messages come first. */
    boolean isPaused() {
        return !rolledBack.isEmpty();
    }

    /**
     * Returns to the queue the messages that the client has not decided on. A client that ends its link has reported the messages that its
     * application has seen, so the others are not marked as redelivered.
     *
     * @param reportsTaking whether the client reports when its application takes a message
     * @return a future that completes when the rolled-back messages have returned too
     */
    CompletableFuture<?> close(End how, boolean reportsTaking) {
        end = how;
        for (Lease lease : leases.withClient()) {
            lease.withClient = false;
            var _ = how == End.LOST
                    ? lose(lease, reportsTaking ? lease.taken : lease.alone)
                    : lease.taken ? returnTogether(new Return(lease, true, FAILED_DELIVERY)) : settler.release(lease);
        }
        returnDeferred();
        return backOff();
    }

    /** Only the loss of a suspect message that the application was handling counts an attempt. */
    private CompletableFuture<?> lose(Lease lease, boolean inHandling) {
        if (client.isDismissed()) {
            return settler.interrupt(lease, Duration.ZERO, LOST);
        }
        return lease.isSuspect() && inHandling ? settler.fail(lease, Duration.ZERO, LOST) : settler.lose(lease, LOST);
    }

    /** By default the first failure has no delay, so that a message keeps its place when its session is closed or rolled back once. */
    private Duration backoff(int attempt) {
        DeliverySettings queue = feed.deliveries();
        if (attempt <= 1) {
            return Objects.requireNonNullElse(
                    Settings.REDELIVERY_DELAY_FIRST.get(queue),
                    client.config().get(AmqpSettings.REDELIVERY_DELAY_FIRST));
        }
        Duration first = Objects.requireNonNullElse(
                queue.redeliveryDelay(), client.config().get(AmqpSettings.REDELIVERY_DELAY));
        Duration max = Objects.requireNonNullElse(
                queue.redeliveryDelayMax(),
                Collections.max(List.of(first, client.config().get(AmqpSettings.REDELIVERY_DELAY_MAX))));
        return Backoff.doubled(Collections.min(List.of(first, max)), attempt - 2, max);
    }

    private static String detail(@Nullable ErrorCondition error) {
        if (error == null) {
            return "";
        }
        return ": " + error.getCondition() + (error.getDescription() == null ? "" : " " + error.getDescription());
    }
}
