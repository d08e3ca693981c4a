package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.util.Map;
import java.util.stream.Collectors;

/** Figures of a node's status by name, because an old release has them all in one record, and some under other names. */
final class StatusFigures {
    private static final Map<String, String> IN_FORMAT_1 = Map.of(
            "log.lastIndex", "lastIndex",
            "log.commitIndex", "commitIndex",
            "applied.index", "appliedIndex",
            "applied.hash", "stateHash",
            "applied.checkpointIndex", "checkpointIndex",
            "disk.note", "storageNote",
            "activity.uptimeMillis", "uptimeMillis");

    private final Object status;

    private StatusFigures(Object status) {
        this.status = status;
    }

    /** The status as it is now. */
    static StatusFigures of(NGridNode node) {
        return new StatusFigures(((NodeView) node).status());
    }

    /** The node's own version, followed by {@code id=version} for each peer. Older releases report none. */
    static String versions(NGridNode node) {
        NodeStatus status = ((NodeView) node).status();
        return status.version()
                + status.peers().stream()
                        .map(peer -> " " + peer.node() + "=" + peer.version())
                        .collect(Collectors.joining());
    }

    /** The text of one, such as {@code log.lastIndex}. */
    String text(String name) {
        boolean isOld = Release.running() == Release.FORMAT_1;
        Object value = status;
        for (String part : (isOld ? IN_FORMAT_1.get(name) : name).split("\\.")) {
            try {
                value = value.getClass().getMethod(part).invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
            }
        }
        return value.toString();
    }

    long number(String name) {
        return Long.parseLong(text(name));
    }
}
