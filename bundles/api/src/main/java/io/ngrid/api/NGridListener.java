package io.ngrid.api;

import java.util.Set;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives notifications about changes on a node, one at a time. Each registration has a dedicated thread whose context
 * class loader is the listener's class loader. A listener may block and may call NGrid. Anything it throws is logged
 * and otherwise ignored.
 */
@ConsumerType
public interface NGridListener {
    /**
     * Called when the node's state, leader or epoch changes, or when a queue or map is created or reconfigured. Several
     * changes may be coalesced into one call, so query the node for the current values.
     *
     * @param node the node that changed
     */
    void changed(NGridNode node);

    /**
     * Called instead of {@link #changed} if only some queues, topics or maps were created, reconfigured or deleted. By
     * default, it calls that method. Override it to avoid listing all of them.
     *
     * @param node the node that changed
     * @param names the names of those queues and maps, and the {@linkplain Names#ofTopic qualified names} of those topics
     * @since 1.12
     */
    default void catalogChanged(NGridNode node, Set<String> names) {
        changed(node);
    }
}
