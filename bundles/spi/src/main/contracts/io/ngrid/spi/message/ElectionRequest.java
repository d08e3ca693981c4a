package io.ngrid.spi.message;

import io.ngrid.spi.LogPosition;

/**
 * ELECTION_REQUEST: requests a pre-vote or a vote.
 *
 * @param preVote true for a pre-vote, which is not binding and changes no epoch [E3]
 * @param epoch the epoch that the sender wants to lead
 * @param last the last position of the sender's log
 * @param attempt identifies the sender's attempt, so that it can discard stale responses
 * @param transfer whether this is a leadership transfer [E6], in which case the leader and its followers decide by the
 *     log alone
 */
public record ElectionRequest(boolean preVote, long epoch, LogPosition last, long attempt, boolean transfer)
        implements Message {}
