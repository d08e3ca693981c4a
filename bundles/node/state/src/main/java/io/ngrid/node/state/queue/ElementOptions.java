package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The priority [Q38], expiry [Q39] and job ID [Q62] of an element.
 *
 * @param expires the log time at which its own time to live ends, or {@link DeliveryRecord#NO_DEADLINE}
 * @param due for a delayed publication, the log time from which the queue's TTL counts [Q11]; 0 if that is the time of its offer
 * @param job the digest of its job ID, if any
 * @param flags a sum of the constants of this class, which checkpoints store
 */
public record ElementOptions(
        int priority, long expires, long due, @Nullable UUID job, int flags) {
    /** It is set aside, because no reachable member can read its body [D7]. */
    static final int DAMAGED = 16;

    /** It is in flight, and its job has been replaced or cancelled since [Q62]. */
    static final int SUPERSEDED = 32;

    /** It joins its ordering key only when its delay ends [Q61]. */
    static final int DETACHED = 64;

    public static final ElementOptions NONE =
            new ElementOptions(OfferOptions.DEFAULT_PRIORITY, DeliveryRecord.NO_DEADLINE, 0, null, 0);

    public static ElementOptions of(int priority, long expires) {
        return of(priority, expires, 0, null, 0);
    }

    /** Returns {@link #NONE} for the defaults, so that records without options share it. */
    static ElementOptions of(int priority, long expires, long due, @Nullable UUID job, int flags) {
        return priority == NONE.priority && expires == NONE.expires && due == 0 && job == null && flags == 0
                ? NONE
                : new ElementOptions(priority, expires, due, job, flags);
    }

    public boolean isNone() {
        return priority == OfferOptions.DEFAULT_PRIORITY && !hasExpiry() && job == null && flags == 0;
    }

    /** Whether its expiry does not follow from the time of its offer. */
    boolean hasExpiry() {
        return expires != DeliveryRecord.NO_DEADLINE || due != 0;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** The options of a dead letter, which neither expires nor has a delay. */
    ElementOptions ofDeadLetter() {
        return of(priority, DeliveryRecord.NO_DEADLINE, 0, job, flags & DAMAGED);
    }

    public ElementOptions withDue(long changed) {
        return changed == due ? this : of(priority, expires, changed, job, flags);
    }

    public ElementOptions withJob(@Nullable UUID changed) {
        return Objects.equals(changed, job) ? this : of(priority, expires, due, changed, flags);
    }

    ElementOptions with(int flag, boolean isSet) {
        return isSet == has(flag) ? this : of(priority, expires, due, job, flags ^ flag);
    }
}
