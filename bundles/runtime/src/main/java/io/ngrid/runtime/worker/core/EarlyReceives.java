package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Receives the next element of a handler without prefetch together with an acknowledgement of its listener, so that both share a commit.
 *
 * <p>The listener must not notice that. The element is therefore released before any further call that the listener makes to NGrid, and if the
 * listener continues for long. After either, the handler receives nothing early until a listener has done neither.
 */
record EarlyReceives(Leases leases, Receives receives) {
    /** A listener that continues for longer gains little from a saved commit, and would keep the element from other workers. */
    static final long MAX_REST_NANOS = Duration.ofMillis(10).toNanos();

    Effect.@Nullable Receive request(Agent handler, QueueTraits traits, long now) {
        return handler.isExpectedToEnd && traits.allowsEarlyReceive() && traits.hasBacklog()
                ? receives.bypass(handler, now)
                : null;
    }

    /** A crash of the listener costs the early element an attempt, which must not be its last. */
    void received(Agent handler, QueueTraits traits) {
        if (handler.running != null && traits.isLastAttempt()) {
            drop(handler);
        }
    }

    void acknowledged(Agent handler, boolean isDone, long now) {
        handler.acknowledgedNanos = now;
        handler.hasAcknowledged = isDone;
        if (!isDone) {
            handler.isExpectedToEnd = false;
            drop(handler);
        }
    }

    /** This agent sends the release, even if the timer is about to, because only the calls of one agent take effect in order. */
    void listenerCalls(Agent handler) {
        handler.hasAcknowledged = false;
        handler.isExpectedToEnd = false;
        if (handler.assigned != null) {
            for (Element element : handler.assigned.elements) {
                if (element.stage != Stage.DROPPED) {
                    leases.move(element, Stage.DROPPED);
                }
            }
            handler.assigned = null;
        }
    }

    void listenerEnded(Agent handler, long now) {
        if (handler.hasAcknowledged) {
            handler.isExpectedToEnd = !dropIfOverdue(handler, now);
            handler.hasAcknowledged = false;
        }
    }

    boolean dropIfOverdue(Agent handler, long now) {
        boolean isOverdue = handler.hasAcknowledged && now - handler.acknowledgedNanos > MAX_REST_NANOS;
        if (isOverdue) {
            drop(handler);
        }
        return isOverdue;
    }

    private void drop(Agent handler) {
        if (handler.assigned != null) {
            leases.drop(handler.assigned.elements);
        }
    }
}
