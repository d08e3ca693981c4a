package io.ngrid.runtime.worker.core;

import io.ngrid.api.DeliveryId;
import io.ngrid.runtime.LeaseTimer;
import org.jspecify.annotations.Nullable;

/**
 * A delivery that the worker holds. An executor subclasses it to attach the delivery itself.
 *
 * <pre>
 * WAITING        -> RUNNING, DROPPED
 * RUNNING        -> SETTLING, DROPPED (its batch has failed)
 * SETTLING       -> DEFERRED
 * DROPPED        -> RELEASING
 * RELEASING      -> RELEASE_FAILED, DROPPED
 * RELEASE_FAILED -> DROPPED
 * any            -> GONE
 * </pre>
 */
public class Element {
    /** Where an element is. The worker renews its lease in the first four stages. */
    public enum Stage {
        /** No handler has started it. */
        WAITING,
        /** A handler is being called with it. */
        RUNNING,
        /** Its handler's agent acknowledges or returns it. */
        SETTLING,
        /** The acknowledger waits for its settlement, while its handler's agent continues. */
        DEFERRED,
        /** It must be released. */
        DROPPED,
        /** Its release is in flight. */
        RELEASING,
        /** Its release has had no definite result, and must be repeated. */
        RELEASE_FAILED,
        /** The worker has no further duty for it. */
        GONE;

        boolean mayBecome(Stage next) {
            return switch (this) {
                case WAITING -> next == RUNNING || next == DROPPED;
                case RUNNING -> next == SETTLING || next == DROPPED;
                case SETTLING -> next == DEFERRED;
                case DROPPED -> next == RELEASING;
                case RELEASING -> next == RELEASE_FAILED || next == DROPPED;
                case RELEASE_FAILED -> next == DROPPED;
                case DEFERRED, GONE -> false;
            };
        }
    }

    final DeliveryId id;
    final int attempt;
    final @Nullable String key;
    final boolean isWrapped;
    final long bytes;
    final LeaseTimer timer;

    Stage stage = Stage.GONE;
    long startNanos;

    /** Whether its listener has outlasted the close of the worker. */
    boolean isAbandoned;

    // The links of Leases, which must not allocate.
    @Nullable
    Element previous;

    @Nullable
    Element next;

    /**
     * Creates an element.
     *
     * @param id its delivery
     * @param attempt the number of that attempt
     * @param key its ordering key
     * @param isWrapped whether the application has wrapped the delivery, so that only a blocking call of its own may acknowledge it
     * @param bytes its approximate encoded size
     * @param timer started when its receive was sent
     */
    public Element(DeliveryId id, int attempt, @Nullable String key, boolean isWrapped, long bytes, LeaseTimer timer) {
        this.id = id;
        this.attempt = attempt;
        this.key = key;
        this.isWrapped = isWrapped;
        this.bytes = bytes;
        this.timer = timer;
    }

    /** Returns the ID of its delivery. */
    public final DeliveryId id() {
        return id;
    }

    /** Identifies the delivery in the log. */
    @Override
    public final String toString() {
        return "sequence=" + id.sequence() + " attempt=" + attempt;
    }
}
