package io.ngrid.simulation;

import org.jspecify.annotations.Nullable;

/** What {@link CoreMonitor} has seen of one delivery. It never reads the stage that the core keeps. */
final class HeldElement {
    enum Phase {
        /** Its receive has returned, but the worker may not have decided yet whether it keeps it. */
        ARRIVED,
        WAITING,
        RUNNING,
        /** Its listener has ended, and the worker must acknowledge, return or release it. */
        HANDLED,
        RELEASING
    }

    final VirtualDelivery delivery;
    final WorkerLedger.AgentView receiver;

    /** The positions of its request and its arrival in the worker's history. */
    final long requested;

    final long arrived;
    final long arrivedNanos;

    Phase phase = Phase.ARRIVED;
    long phaseNanos;

    /** Whether the worker has no further duty for it, whatever its phase. */
    boolean hasEnded;

    /** The handler that has checked it for its call. */
    WorkerLedger.@Nullable AgentView handler;

    /** Why it must not start, if so. */
    WorkerLedger.@Nullable Ban ban;

    HeldElement(VirtualDelivery delivery, WorkerLedger.AgentView receiver, long arrived, long now) {
        this.delivery = delivery;
        this.receiver = receiver;
        this.requested = receiver.requested;
        this.ban = receiver.ban;
        this.arrived = arrived;
        this.arrivedNanos = now;
    }

    void enter(Phase next, long now) {
        phase = next;
        phaseNanos = now;
    }

    /** A handler can take it before its receiver has continued. */
    void assign(WorkerLedger.AgentView checker, long now) {
        handler = checker;
        if (phase == Phase.ARRIVED) {
            enter(Phase.WAITING, now);
        }
    }

    boolean isUnstarted() {
        return phase == Phase.ARRIVED || phase == Phase.WAITING;
    }

    @Override
    public String toString() {
        return "element " + delivery.ref.sequence() + " of receipt " + delivery.ref.receipt();
    }
}
