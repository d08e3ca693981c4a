package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Answer;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Counts the large values and pages that wait for the send buffer of each node [R7]. They stay in memory even after the map has replaced them,
 * and delay the node's other responses, so its further reads wait at the limit. Event loop only.
 */
final class AnswerBacklog {
    private static final Runnable NOT_COUNTED = () -> {};

    private final SizeLimits limits;
    private final Consumer<Member> resume;
    private final Map<Member, Long> unsentBytes = new HashMap<>();

    /** @param resume called when the backlog of a node is no longer full */
    AnswerBacklog(SizeLimits limits, Consumer<Member> resume) {
        this.limits = limits;
        this.resume = resume;
    }

    boolean isFull(Member node) {
        return !unsentBytes.isEmpty() && unsentBytes.getOrDefault(node, 0L) >= limits.unsentAnswerBytes();
    }

    /** Counts an answer, and returns the task to run when the send buffer has accepted it. */
    Runnable add(Member node, Answer answer) {
        long bytes = answer.valueBytes();
        if (bytes < limits.largeResultBytes()) {
            return NOT_COUNTED;
        }
        unsentBytes.merge(node, bytes, Long::sum);
        return () -> {
            boolean wasFull = isFull(node);
            unsentBytes.computeIfPresent(node, (same, before) -> before > bytes ? before - bytes : null);
            if (wasFull && !isFull(node)) {
                resume.accept(node);
            }
        };
    }

    /** The unsent answers of a node are discarded with its connection. */
    void disconnected(Member node) {
        unsentBytes.remove(node);
    }
}
