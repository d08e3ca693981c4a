package io.ngrid.benchmarks.cluster;

import java.time.Duration;
import java.time.Instant;

/** Prints progress messages with the elapsed time. */
public final class Progress {
    private final Instant start = Instant.now();

    /** Prints a message. */
    public void report(String message) {
        System.err.printf("[%4d s] %s%n", Duration.between(start, Instant.now()).toSeconds(), message);
    }
}
