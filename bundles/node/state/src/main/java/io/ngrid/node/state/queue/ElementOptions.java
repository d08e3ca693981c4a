package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;

/**
 * The priority [Q38] and expiry [Q39] of an element.
 *
 * @param expires the log time at which its own time to live ends, or {@link DeliveryRecord#NO_DEADLINE}
 * @param damaged whether it is set aside, because no reachable member can read its body [D7]
 */
public record ElementOptions(int priority, long expires, boolean damaged) {
    public static final ElementOptions NONE =
            new ElementOptions(OfferOptions.DEFAULT_PRIORITY, DeliveryRecord.NO_DEADLINE, false);

    /** Returns {@link #NONE} for the defaults, so that records without options share it. */
    public static ElementOptions of(int priority, long expires) {
        return priority == NONE.priority && expires == NONE.expires
                ? NONE
                : new ElementOptions(priority, expires, false);
    }

    public boolean isNone() {
        return priority == OfferOptions.DEFAULT_PRIORITY && expires == DeliveryRecord.NO_DEADLINE && !damaged;
    }

    ElementOptions withoutExpiry() {
        return of(priority, DeliveryRecord.NO_DEADLINE).withDamage(damaged);
    }

    ElementOptions withDamage(boolean changed) {
        return changed == damaged
                ? this
                : changed ? new ElementOptions(priority, expires, true) : of(priority, expires);
    }
}
