package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.End;
import io.ngrid.spi.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** Carries out what a consumer's client decides about its messages. Use it only on the connection's loop. */
final class Outcomes {
    /** The default outcome, unless the client asks for another. It loses nothing, and cannot repeat forever. */
    static final Modified FAILED = new Modified(true, false);

    /** Up to this delay after a rollback, the consumer waits for its messages, so that they keep their order. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    private static final String ROLLED_BACK = "its AMQP client rolled the transaction back";

    private final Client client;
    private final Feed feed;
    private final Leases leases;
    private final Settler settler;
    private final Exclusions exclusions;
    private final Runnable onResume;

    /** Rolled back, and not returned to the queue yet. */
    private final List<Lease> rolledBack = new ArrayList<>();

    private @Nullable CompletableFuture<@Nullable Void> rollback;
    private @Nullable Future<?> pause;
    private @Nullable End end;

    Outcomes(Client client, Feed feed, Leases leases, Settler settler, Exclusions exclusions, Runnable onResume) {
        this.client = client;
        this.feed = feed;
        this.leases = leases;
        this.settler = settler;
        this.exclusions = exclusions;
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
            if (!feed.topic().isEmpty()) { // where it would usually wait for another consumer forever
                return settler.reject(lease, "its AMQP client reported it as undeliverable");
            }
            exclusions.add(lease.delivery.sequence());
        }
        if (!modified.isDeliveryFailed()) {
            return settler.release(lease);
        }
        return settler.fail(lease, backoff(lease.delivery.attempt()), "its AMQP client reported a failed delivery");
    }

    /** Returns an element of a transaction that was rolled back, together with the others of that transaction. */
    CompletableFuture<?> rollBack(Lease lease) {
        leases.returning(lease);
        rolledBack.add(lease);
        if (rollback == null) {
            CompletableFuture<@Nullable Void> answer = new CompletableFuture<>();
            rollback = answer;
            client.loop().execute(() -> {
                rollback = null;
                var unused = backOff().whenComplete((ignored, failure) -> answer.complete(null));
            });
        }
        return rollback;
    }

    private CompletableFuture<?> backOff() {
        Duration delay = rollbackDelay();
        if (end != null || delay.isZero() || delay.compareTo(MAX_PAUSE) > 0) {
            return returnRolledBack(delay);
        }
        if (pause == null) {
            pause = client.loop().schedule(delay, () -> {
                var unused = returnRolledBack(Duration.ZERO);
            });
        }
        return CompletableFuture.completedFuture(null);
    }

    private Duration rollbackDelay() {
        int attempt = rolledBack.stream()
                .mapToInt(lease -> lease.delivery.attempt())
                .max()
                .orElse(0);
        return end == End.LOST ? Duration.ZERO : backoff(attempt);
    }

    private CompletableFuture<?> returnRolledBack(Duration delay) {
        if (pause != null) {
            pause.cancel(false);
            pause = null;
        }
        for (Lease lease : rolledBack) {
            var unused = settler.fail(lease, delay, ROLLED_BACK);
        }
        rolledBack.clear();
        onResume.run();
        return settler.all();
    }

    /** Returns whether the consumer must get nothing new, because rolled-back messages come first. */
    boolean isPaused() {
        return !rolledBack.isEmpty();
    }

    /**
     * Returns what the client has not decided on. A client that ends its link has reported the messages that its
     * application has seen, so the others cost no attempt.
     */
    void close(End how) {
        end = how;
        for (Lease lease : leases.withClient()) {
            lease.withClient = false;
            var unused = how == End.LOST
                    ? settler.fail(lease, Duration.ZERO, "the link of its AMQP client was lost")
                    : settler.release(lease);
        }
        var unused = returnRolledBack(rollbackDelay());
    }

    /** The first failure has no delay, so that a message keeps its place when its session is closed or rolled back once. */
    private Duration backoff(int attempt) {
        if (attempt <= 1) {
            return Duration.ZERO;
        }
        return Backoff.doubled(
                client.config().redeliveryDelay(), attempt - 2, client.config().redeliveryDelayMax());
    }

    private static String detail(@Nullable ErrorCondition error) {
        if (error == null) {
            return "";
        }
        return ": " + error.getCondition() + (error.getDescription() == null ? "" : " " + error.getDescription());
    }
}
