package io.ngrid.jms.provider;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.apache.qpid.jms.meta.JmsSessionId;

/** The unfinished {@link Assignment}s from or to the sessions of one connection, oldest first. Thread-safe. */
final class Assignments {
    private final Queue<Assignment> unfinished = new ConcurrentLinkedQueue<>();

    void add(Assignment assignment) {
        unfinished.add(assignment);
        var _ = CompletableFuture.allOf(assignment.returned, assignment.settled)
                .thenRun(() -> unfinished.remove(assignment));
    }

    List<Assignment> matching(Predicate<Assignment> filter) {
        return unfinished.isEmpty()
                ? List.of()
                : unfinished.stream().filter(filter).toList();
    }

    List<Assignment> to(JmsSessionId session) {
        return matching(assignment -> assignment.sessionId.equals(session));
    }

    /** Settles the messages that a session's listener has received. It blocks for the I/O thread. */
    void settle(JmsSessionId session, boolean succeeded) {
        to(session).forEach(assignment -> assignment.settle(succeeded));
    }

    /** Cancels the matching assignments that have not started, and waits for the listeners of the others, except the caller's own. */
    void awaitListeners(Predicate<Assignment> filter) {
        List<Assignment> others = matching(filter.and(assignment -> !assignment.equals(Assignment.current())));
        others.forEach(Assignment::cancel);
        others.forEach(assignment -> assignment.returned.join());
    }
}
