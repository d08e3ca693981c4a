package io.ngrid.node.state.queue;

/**
 * The state with which a queue's TTL expires its elements in the order of their sequences [Q11].
 *
 * @param offerTimes the times from which the TTL counts
 * @param expiredBelow the TTL has expired for all lower sequences
 */
record ExpiryScan(OfferTimes offerTimes, long expiredBelow) {
    static final ExpiryScan NONE = new ExpiryScan(OfferTimes.NONE, 0);

    ExpiryScan with(OfferTimes changed) {
        return new ExpiryScan(changed, expiredBelow);
    }
}
