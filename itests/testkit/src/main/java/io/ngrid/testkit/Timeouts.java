package io.ngrid.testkit;

import io.ngrid.api.NGridConfig;
import java.time.Duration;

/** Timeouts that do not expire on a slow or busy machine. */
public final class Timeouts {
    /** Upper bound for waiting on something that must happen, so that a hung test fails. */
    public static final Duration HANG = Duration.ofMinutes(2);

    /** Longer than a scheduling delay, and short enough that an election that needs it ends within {@link #HANG}. */
    public static final Duration ELECTION = Duration.ofSeconds(20);

    /** For tests in which a node waits for an election timeout. They must tolerate an election at any time. */
    public static final Duration SHORT_ELECTION = Duration.ofSeconds(1);

    private Timeouts() {}

    /** Settings under which a delayed thread causes neither a call timeout nor a leader change. */
    public static NGridConfig.Builder config() {
        return NGridConfig.builder().electionTimeout(ELECTION).operationTimeout(HANG);
    }
}
