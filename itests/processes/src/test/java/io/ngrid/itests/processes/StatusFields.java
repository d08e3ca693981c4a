package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads status fields by name, because an old release has them all in one record, some under other names. */
final class StatusFields {
    private static final Map<String, String> IN_FORMAT_1 = Map.of(
            "log.lastIndex", "lastIndex",
            "log.commitIndex", "commitIndex",
            "applied.index", "appliedIndex",
            "applied.hash", "stateHash",
            "applied.checkpointIndex", "checkpointIndex",
            "disk.note", "storageNote",
            "activity.uptimeMillis", "uptimeMillis");

    private final Object status;

    private StatusFields(Object status) {
        this.status = status;
    }

    static StatusFields of(NGridNode node) {
        return new StatusFields(((NodeView) node).status());
    }

    /** The node's own version, followed by {@code id=version} for each peer. Older releases report none. */
    static String versions(NGridNode node) {
        NodeStatus status = ((NodeView) node).status();
        return status.version()
                + status.peers().stream()
                        .map(peer -> " " + peer.node() + "=" + peer.version())
                        .collect(Collectors.joining());
    }

    /** Returns a field such as {@code log.lastIndex} as text. */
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
