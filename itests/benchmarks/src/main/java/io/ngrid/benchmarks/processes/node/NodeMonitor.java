package io.ngrid.benchmarks.processes.node;

import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import java.util.function.Function;

/** Answers the commands about an NGrid node. */
public final class NodeMonitor implements Function<Command, String> {
    private final NodeAdmin node;

    /** Answers for the given node. */
    public NodeMonitor(NodeAdmin node) {
        this.node = node;
    }

    @Override
    public String apply(Command command) {
        NodeStatus status = node.status();
        return switch (command) {
            case LEADER ->
                status.reason().isEmpty() ? String.valueOf(status.leader()) : status.state() + ": " + status.reason();
            case STATE -> status.applied().index() + " " + status.applied().hash();
            case LOG_COUNTS -> LogCounts.of(node).toString();
            case MEMORY -> Memory.measure().toString();
            default -> throw new IllegalArgumentException("NGrid does not answer " + command);
        };
    }
}
