package io.ngrid.runtime.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One sequence of effects: a thread in production, and a chain of callbacks in the simulator. The calls of one agent take
 * effect in order. An executor subclasses it, and only the core uses its fields.
 */
public class Agent {
    /** The effects that an agent gets. Each can also get a {@link Effect.Release}. */
    public enum Role {
        /** Calls the listener, settles its elements, and receives the next ones itself if nothing is prefetched. */
        HANDLER,
        /** Receives for idle handlers and the prefetch. A worker has one that is not retired. */
        RECEIVER,
        /** Waits for acknowledgements, so that the handlers can continue. Only a worker with prefetch has one. */
        ACKNOWLEDGER,
        /** Renews leases, and checks the elements that wait. A worker has one, which never gets a {@link Effect.Stop}. */
        TIMER
    }

    final Role role;

    // Agents
    boolean isRegistered;
    boolean isRetired;
    boolean isIdle;
    boolean isAsleep;
    boolean isWoken;

    @Nullable
    Agent nextWoken;

    // Receives
    final Backoff receiveBackoff = new Backoff();
    boolean hasRepeatedReleases;
    boolean mustReadOrder;

    /** Whether it receives as soon as it has sent its acknowledgements. */
    boolean receivesNext;

    /** From the request until the elements are in batches. */
    Receives.@Nullable Request request;

    /** The batch that further elements can join. */
    @Nullable
    Batch open;

    // Calls
    /** The input of its next call. */
    @Nullable
    Batch assigned;

    /** The input of its current call. */
    @Nullable
    List<Element> running;

    /** The element whose traits decide whether it {@link #receivesNext}. */
    @Nullable
    Element finished;

    long callStartNanos;

    /** Whether its last call counts as running until its elements are settled. */
    boolean isTimingSettlement;

    boolean isPausing;
    long pauseEndNanos;

    // EarlyReceives
    boolean isExpectedToEnd;
    boolean hasAcknowledged;
    long acknowledgedNanos;

    // Settlements
    final Settlements.Lane lane = new Settlements.Lane();

    /** The settlement of its current effect. */
    @Nullable
    Settlement settlement;

    /** Creates an agent. The core counts it from its first call of {@link WorkerCore#next}. */
    public Agent(Role role) {
        this.role = role;
    }
}
