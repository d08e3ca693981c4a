package io.ngrid.api.consumer;

import io.ngrid.api.NGridNode;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node that attributes consumers and audit events to bundles. */
public interface BundleAware {
    /**
     * Returns the node as one bundle uses it.
     *
     * @param bundle the bundle's name, for display
     * @return a node that shares everything else with this one
     */
    NGridNode forBundle(String bundle);

    /**
     * Waits a limited time until the node's lists of queues, topics and maps include every change that was acknowledged before this call.
     *
     * <p>Unlike {@link NGridNode#catchUp}, it returns normally if they do not, so that services can start on a node that lags.
     *
     * @since 1.9
     */
    default void awaitCatalog() {
        catchUp();
    }

    /**
     * The name of {@link #awaitCatalog} in the node and services bundles before 1.9. On later nodes this is {@link NGridNode#catchUp}, after
     * whose exceptions those services retry.
     *
     * @since 1.5
     */
    default void catchUp() {}

    /**
     * Sets the source of the problems in the node's report.
     *
     * @param problems called about once a second; must not block
     * @since 1.5
     */
    default void reportProblems(Supplier<List<ContainerProblem>> problems) {}

    /**
     * Returns the node's operations on held entries.
     *
     * @return null for a node of an earlier release
     * @since 1.9
     */
    default @Nullable EntryLeases entryLeases() {
        return null;
    }
}
