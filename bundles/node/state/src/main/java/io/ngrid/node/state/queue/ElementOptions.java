package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;

/**
 * The priority [Q38] and expiry [Q39] of an element.
 *
 * @param expires the log time at which its own time to live ends, or {@link DeliveryRecord#NO_DEADLINE}
 */
public record ElementOptions(int priority, long expires) {
    public static final ElementOptions NONE =
            new ElementOptions(OfferOptions.DEFAULT_PRIORITY, DeliveryRecord.NO_DEADLINE);

    /** Returns {@link #NONE} for the defaults, so that records without options share it. */
    public static ElementOptions of(int priority, long expires) {
        return priority == NONE.priority && expires == NONE.expires ? NONE : new ElementOptions(priority, expires);
    }

    public boolean isNone() {
        return priority == OfferOptions.DEFAULT_PRIORITY && expires == DeliveryRecord.NO_DEADLINE;
    }

    ElementOptions withoutExpiry() {
        return of(priority, DeliveryRecord.NO_DEADLINE);
    }
}
