package io.ngrid.spi.admin;

/**
 * The figures of a queue at one time.
 *
 * @param timeMillis epoch milliseconds
 * @param backlog ready elements
 * @param blocked elements that wait for an earlier element with their ordering key
 */
public record Sample(
        long timeMillis,
        long backlog,
        long inFlight,
        double offeredPerSecond,
        double takenPerSecond,
        long oldestMillis,
        long handlingP99Micros,
        long blocked) {}
