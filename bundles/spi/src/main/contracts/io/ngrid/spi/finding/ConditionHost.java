package io.ngrid.spi.finding;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Exchanges the {@linkplain NodeCondition conditions} of the nodes. Every {@code NodeView} that NGrid provides implements it. */
public interface ConditionHost {
    /**
     * Sets the source of the conditions that the management service observes, which the node sends together with its own.
     *
     * @param source is called once a second on a thread of the node, and must neither block nor throw
     */
    void reportConditions(Supplier<List<NodeCondition>> source);

    /**
     * Returns the conditions in the latest report of each node, by node ID. Does not block.
     *
     * <p>This node's list omits those of the source, because the caller has more recent ones.
     */
    Map<String, List<NodeCondition>> conditions();
}
