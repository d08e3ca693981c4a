package io.ngrid.simulation;

import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import org.jspecify.annotations.Nullable;

/** An element of a {@link ModelQueue} or a {@link ModelKey}. */
final class ModelElement {
    static final long NEVER = Long.MAX_VALUE;

    /** A value with the options that its producer chose, and the size of its body. */
    record Content(long value, OfferOptions options, int bytes) {}

    final long sequence;
    final Content content;

    /** The end of its time to live. */
    long expires = NEVER;

    /** The end of its delay, or 0. */
    long due;

    /** The receipt of its lease, or 0. */
    long receipt;

    long leaseEnd;
    int attempts;
    boolean blocked;
    boolean redriven;

    /** Its losses, and whether a gateway holds its lease [Q45]. */
    int losses;

    boolean forClient;

    /** Whether a lease has expired since its last error, and no former holder has called since [Q45]. */
    boolean leaseExpired;

    /** Whether a lease has ended. Without a counted attempt, that still distinguishes a backoff from a delay. */
    boolean returned;

    /** Whether its delay blocks nothing, so that it joins its key only when it is due [Q61]. */
    boolean joinsWhenDue;

    /** Whether its job was replaced or cancelled while it was in flight [Q62]. */
    boolean superseded;

    /** Whether it has ever been leased. */
    boolean delivered;

    ModelElement(long sequence, Content content) {
        this.sequence = sequence;
        this.content = content;
    }

    ModelElement copy() {
        ModelElement copy = new ModelElement(sequence, content);
        copy.expires = expires;
        copy.due = due;
        copy.receipt = receipt;
        copy.leaseEnd = leaseEnd;
        copy.attempts = attempts;
        copy.blocked = blocked;
        copy.redriven = redriven;
        copy.losses = losses;
        copy.returned = returned;
        copy.forClient = forClient;
        copy.leaseExpired = leaseExpired;
        return copy;
    }

    @Nullable
    String key() {
        return content.options().orderingKey().orElse(null);
    }

    @Nullable
    JobId job() {
        return content.options().jobId().orElse(null);
    }

    boolean isDetached() {
        return joinsWhenDue && !delivered && due != 0;
    }

    int priority() {
        return content.options().priority();
    }

    boolean isSuspect() {
        return losses >= 3;
    }

    boolean isInFlight() {
        return receipt != 0;
    }

    boolean isReady() {
        return !blocked && !isInFlight() && due == 0;
    }

    @Override
    public String toString() {
        return sequence + "(" + (isInFlight() ? "in flight" : blocked ? "blocked" : due == 0 ? "ready" : "waiting")
                + ", priority " + priority() + (key() == null ? "" : ", " + key())
                + (expires == NEVER ? "" : ", expires " + expires) + (job() == null ? "" : ", " + job())
                + (superseded ? ", superseded" : "") + (redriven ? ", redriven" : "") + ")";
    }
}
