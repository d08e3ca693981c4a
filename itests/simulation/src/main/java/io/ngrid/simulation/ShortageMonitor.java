package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.view.NodeStatus;
import java.util.Arrays;

/** A shortage is not damage [D3]. These rules hold whatever other faults the node's disk has. */
final class ShortageMonitor {
    private final InvariantMonitor monitor;

    ShortageMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Called when a lane or a start fails. Returns whether the cause is a shortage that the node may retry. */
    boolean explains(SimulatedNode node, Throwable failure) {
        if (OutOfMemory.caused(failure)) {
            return true;
        }
        if (Shortage.of(failure) != null) {
            monitor.require(
                    namesShortage(String.valueOf(failure.getMessage())),
                    "[D3]",
                    () -> node + " does not name the cause of " + failure);
            return true;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            monitor.require(
                    !(cause instanceof ShortageException),
                    "[D3]",
                    () -> node + " treats a shortage as fatal: " + failure);
        }
        return false;
    }

    /** Checks a status that a node has published. */
    void published(SimulatedNode node, NodeStatus status) {
        monitor.require(
                status.state() != NodeState.DEGRADED || !namesShortage(status.reason()),
                "[D3]",
                () -> node + " is degraded by a shortage: " + status.reason());
        // A leak in each attempt to reopen would make a shortage of descriptors permanent. After an
        // OutOfMemoryError, the garbage collector closes a file that was being opened.
        monitor.require(
                !node.isSuspended()
                        || node.failedAllocations() > 0
                        || node.disk().openDescriptors() == 0,
                "[D3]",
                () -> node + " is suspended with " + node.disk().openDescriptors() + " open files: " + status.reason());
    }

    private static boolean namesShortage(String message) {
        return message.contains("OutOfMemoryError")
                || Arrays.stream(Shortage.values()).anyMatch(shortage -> message.contains(shortage.text()));
    }
}
