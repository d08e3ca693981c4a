package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import java.time.Duration;
import java.util.List;

/**
 * What an agent must do next. Each description names the event of {@link WorkerCore} that reports the result. If an
 * unexpected error prevents that, the agent reports {@link WorkerCore#failed} instead.
 */
public sealed interface Effect {
    /** Reads the {@link Standing} of each element, and reports {@link WorkerCore#checked}. */
    record Check(List<Element> elements) implements Effect {}

    /** Calls the listener, and reports {@link WorkerCore#handled}, or {@link WorkerCore#batchFailed} if a call with several elements has failed. */
    record Handle(List<Element> elements) implements Effect {}

    /** Does nothing until the time has passed, or {@link WorkerCore#pollWoken} returns the agent. It may end early. */
    record Wait(long nanos) implements Effect {
        /** The time of a wait that only a wake-up ends. */
        public static final long FOREVER = Long.MAX_VALUE;
    }

    /** Receives, and reports {@link WorkerCore#received} or {@link WorkerCore#receiveFailed}. */
    record Receive(int max, long waitNanos) implements Effect {}

    /**
     * Sends one action that acknowledges the elements, does not wait, and reports {@link WorkerCore#sent}.
     *
     * @param withParts whether it has the parts that the listener has added to its only element
     * @param withNext whether another call of this agent follows immediately, so that both should share a message
     */
    record Acknowledge(List<Element> elements, boolean withParts, boolean withNext) implements Effect {}

    /**
     * Waits for an {@link Acknowledge}, possibly of another agent. Reports {@link WorkerCore#stepEnded} if that has parts, and otherwise {@link WorkerCore#settled}.
     *
     * @param maybeExecuted whether an earlier attempt has an unknown outcome, so that a stale delivery is expected
     */
    record AwaitAck(List<Element> elements, boolean withParts, boolean maybeExecuted) implements Effect {}

    /**
     * Returns an element whose work is not done, waits, and reports {@link WorkerCore#settled}.
     *
     * @param counted whether the attempt counts
     * @param maybeExecuted as for {@link AwaitAck}
     */
    record Return(Element element, Duration delay, boolean counted, boolean maybeExecuted) implements Effect {}

    /** Logs that the worker has closed before it could acknowledge or return an element. There is nothing to report. */
    record GiveUp(Element element, boolean wasAck) implements Effect {}

    /** Reads the {@link QueueTraits} of an element, and reports {@link WorkerCore#traitsRead}. */
    record ReadTraits(Element element) implements Effect {}

    /** Asks whether the queue is strict, and reports {@link WorkerCore#orderRead}. */
    record ReadOrder() implements Effect {}

    /**
     * Reads the {@link Standing} of an incomplete batch's first element and the batch's {@link Growth}, and reports {@link WorkerCore#inspected}.
     *
     * @param keyBacklog from this number, the elements that wait for the batch's ordering keys count as a backlog
     */
    record Inspect(List<Element> elements, int keyBacklog) implements Effect {}

    /** Starts to release each element without an attempt, does not wait, and reports {@link WorkerCore#released} whenever a result arrives. */
    record Release(List<Element> elements) implements Effect {}

    /**
     * Releases an element again and waits, because the application's callbacks can delay the result of a {@link Release}. Reports
     * {@link WorkerCore#released}, or {@link WorkerCore#receiveFailed} if there is no definite result.
     */
    record ConfirmRelease(Element element) implements Effect {}

    /** Starts to extend each lease, does not wait, and reports {@link WorkerCore#renewed} whenever a result arrives. */
    record Renew(List<Element> elements, long sentNanos) implements Effect {}

    /** Ends the agent. */
    record Stop() implements Effect {}
}
