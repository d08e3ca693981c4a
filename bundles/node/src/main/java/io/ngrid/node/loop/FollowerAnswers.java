package io.ngrid.node.loop;

import io.ngrid.node.loop.apply.Applier.AppliedCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The results that a follower gives to its own callers [R5]. Each needs two things, which come in either order: its entry is applied, and
 * the follower knows it to be on enough disks. Event loop only.
 */
final class FollowerAnswers {
    /** The callers of this node. */
    interface Callers {
        /** Whether some may still wait for the results of a command. */
        boolean await(AppliedCommand command);

        /** A command was applied, and is on as many disks as an answer to it promises. */
        void answerable(AppliedCommand command);
    }

    private final Callers callers;

    /** Applied before they were answerable. The window of the callers' writes limits them. */
    private final Deque<AppliedCommand> early = new ArrayDeque<>();

    private long answerableIndex;

    FollowerAnswers(Callers callers) {
        this.callers = callers;
    }

    /** Commands were applied; they come in the order of the log. */
    void applied(List<AppliedCommand> commands) {
        while (!early.isEmpty() && !callers.await(early.element())) {
            early.remove(); // the leader has answered
        }
        for (AppliedCommand command : commands) {
            if (!command.outcome().isWhole()) {
                continue;
            }
            if (command.index() <= answerableIndex) {
                callers.answerable(command);
            } else if (callers.await(command)) {
                early.add(command);
            }
        }
    }

    /** Enough disks have the log up to an index. */
    void answerable(long index) {
        answerableIndex = index;
        while (!early.isEmpty() && early.element().index() <= index) {
            callers.answerable(early.remove());
        }
    }
}
