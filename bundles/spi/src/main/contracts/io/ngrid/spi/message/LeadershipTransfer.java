package io.ngrid.spi.message;

/**
 * LEADERSHIP_TRANSFER: a leader that has stopped admitting asks a fully caught-up voter to campaign, or that voter
 * declines [E6].
 *
 * @param epoch the leader's epoch, which the transfer would end
 * @param attempt identifies the leader's attempt in that epoch; each is acted on once
 * @param declined false from the leader; true from a voter that did not get E pre-votes and has not increased the epoch
 */
public record LeadershipTransfer(long epoch, long attempt, boolean declined) implements Message {}
