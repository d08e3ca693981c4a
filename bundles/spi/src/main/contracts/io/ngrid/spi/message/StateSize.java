package io.ngrid.spi.message;

/**
 * The memory that a state takes, which a leader reports to its learners [M12].
 *
 * @param queuesBytes the estimated heap of the element state of all queues
 * @param mapsBytes the estimated heap of all maps
 * @param budgetBytes the memory budget of queues [Q33]
 */
public record StateSize(long queuesBytes, long mapsBytes, long budgetBytes) {}
