package io.ngrid.power.node;

import io.ngrid.storage.checkpoint.CheckpointStore;
import io.ngrid.storage.checkpoint.ReceivedSnapshot;
import io.ngrid.storage.node.NodeGroup;
import io.ngrid.storage.node.NodeStorage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Blocks a thread before a chosen step of a phase, as a slow disk would, until the power is cut. A step is an fsync, a rename, a
 * deletion or a truncation. Most phases take a few milliseconds, so a cut that is only timed from outside would rarely hit them.
 */
final class Tripwire {
    private final Map<Phase, Integer> steps = new EnumMap<>(Phase.class);
    private @Nullable Phase armed;
    private int remaining;
    private volatile boolean started;

    /** Lets {@code skip} steps of the phase pass, and blocks the next one. */
    synchronized void arm(Phase phase, int skip) {
        remaining = skip;
        armed = phase;
    }

    /** Ends recovery. From now on, only the installation of a snapshot opens the storage. */
    void started() {
        started = true;
    }

    /** The number of steps of a phase since the process began. */
    synchronized int steps(Phase phase) {
        return steps.getOrDefault(phase, 0);
    }

    /**
     * Called before each step. Never returns from the chosen one.
     *
     * @param reuse whether the step is part of recycling a log segment
     */
    void before(String step, boolean reuse) {
        if (trips(currentPhase(reuse))) {
            Output.send("held " + step);
            while (true) {
                LockSupport.park();
            }
        }
    }

    private synchronized boolean trips(Phase phase) {
        steps.merge(phase, 1, Integer::sum);
        return phase == armed && remaining-- == 0;
    }

    private Phase currentPhase(boolean reuse) {
        List<StackTraceElement> stack = List.of(new Throwable().getStackTrace());
        if (calls(stack, NodeStorage.class, "open|openGroup")) {
            return started ? Phase.SNAPSHOT : Phase.RECOVERY;
        }
        if (calls(stack, ReceivedSnapshot.class, ".*") || calls(stack, NodeGroup.class, "install")) {
            return Phase.SNAPSHOT;
        }
        if (calls(stack, CheckpointStore.class, "write|publish")) {
            return Phase.CHECKPOINT;
        }
        return reuse ? Phase.REUSE : Phase.LOAD;
    }

    private static boolean calls(List<StackTraceElement> stack, Class<?> type, String methods) {
        return stack.stream()
                .anyMatch(frame -> frame.getClassName().equals(type.getName())
                        && frame.getMethodName().matches(methods));
    }

    synchronized boolean isArmed(Phase phase) {
        return armed == phase;
    }
}
