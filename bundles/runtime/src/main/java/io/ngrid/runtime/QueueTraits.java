package io.ngrid.runtime;

/**
 * What a node predicts for a delivery without asking the cluster. The replica can be outdated, so no guarantee of the queue depends on it.
 *
 * @param limit the limit on the queue's deliveries
 * @param hasConcurrentKeys whether several elements of one ordering key may be in flight
 * @param isDeliveredAlone whether this element may be crashing its consumers, and must not share a batch [Q10]
 * @param isLastAttempt whether a failure of this attempt ends the element's deliveries
 * @param hasBacklog whether a receive right after the acknowledgement would probably return an element
 * @param allowsEarlyReceive whether that element may wait while the listener continues. It may not if it would circumvent limits or
 *     priorities, or has only one attempt
 * @param ignoresAcks whether no call waits for the acknowledgement of an element without an ordering key
 * @since 1.13
 */
public record QueueTraits(
        LimitedPrefetch.Limit limit,
        boolean hasConcurrentKeys,
        boolean isDeliveredAlone,
        boolean isLastAttempt,
        boolean hasBacklog,
        boolean allowsEarlyReceive,
        boolean ignoresAcks) {
    /** The traits without a replica, which enable no optimization. */
    public static final QueueTraits UNKNOWN =
            new QueueTraits(LimitedPrefetch.Limit.NONE, false, false, false, false, false, false);
}
