package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives the changes of one node, one call at a time. Each registration has a dedicated thread, whose context class loader is the
 * listener's class loader. The listener may block and may call NGrid. Anything it throws is logged and has no other effect.
 */
@ConsumerType
public interface NGridListener {
    /**
     * The node's state, leader or epoch changed, or a queue or map was created or changed its settings. Ask the node
     * for the news; several changes may be told as one.
     *
     * @param node the node
     */
    void changed(NGridNode node);
}
