package io.ngrid.node.state.queue;

/**
 * What controls the deliveries of a queue as a whole. It remains when the queue is cleared.
 *
 * @param paused whether an operator has stopped polls and receives [Q24]
 * @param ownerDeadline the end of the lease of a temporary queue [Q37], otherwise {@link DeliveryRecord#NO_DEADLINE}
 * @param grants the position in the schedule of {@code delivery.rate} [Q56]
 */
record Controls(boolean paused, long ownerDeadline, Grants grants) {
    static final Controls NONE = new Controls(false, DeliveryRecord.NO_DEADLINE, Grants.NONE);

    Controls paused(boolean changed) {
        return new Controls(changed, ownerDeadline, grants);
    }

    Controls ownedUntil(long deadline) {
        return new Controls(paused, deadline, grants);
    }

    Controls with(Grants changed) {
        return new Controls(paused, ownerDeadline, changed);
    }
}
