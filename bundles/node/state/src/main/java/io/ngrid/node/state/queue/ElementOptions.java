package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;

/**
 * The priority [Q38] and expiry [Q39] of an element.
 *
 * @param expires the log time at which its own time to live ends, or {@link DeliveryRecord#NO_DEADLINE}
 * @param due for a delayed publication, the log time from which the queue's TTL counts [Q11]; 0 if that is the time of its offer
 * @param damaged whether it is set aside, because no reachable member can read its body [D7]
 */
public record ElementOptions(int priority, long expires, long due, boolean damaged) {
    public static final ElementOptions NONE =
            new ElementOptions(OfferOptions.DEFAULT_PRIORITY, DeliveryRecord.NO_DEADLINE, 0, false);

    public static ElementOptions of(int priority, long expires) {
        return of(priority, expires, 0, false);
    }

    /** Returns {@link #NONE} for the defaults, so that records without options share it. */
    private static ElementOptions of(int priority, long expires, long due, boolean damaged) {
        return priority == NONE.priority && expires == NONE.expires && due == 0 && !damaged
                ? NONE
                : new ElementOptions(priority, expires, due, damaged);
    }

    public boolean isNone() {
        return priority == OfferOptions.DEFAULT_PRIORITY && !hasExpiry() && !damaged;
    }

    /** Whether its expiry does not follow from the time of its offer. */
    boolean hasExpiry() {
        return expires != DeliveryRecord.NO_DEADLINE || due != 0;
    }

    ElementOptions withoutExpiry() {
        return of(priority, DeliveryRecord.NO_DEADLINE, 0, damaged);
    }

    public ElementOptions withDue(long changed) {
        return changed == due ? this : of(priority, expires, changed, damaged);
    }

    ElementOptions withDamage(boolean changed) {
        return changed == damaged ? this : of(priority, expires, due, changed);
    }
}
