package io.ngrid.runtime;

import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import java.util.List;
import java.util.function.Supplier;

/** A node that attributes consumers and audit events to bundles. */
public interface BundleAware {
    /**
     * Returns the node as one bundle uses it. The settings with which it opens a queue, topic or map only create that object, and are no
     * declaration.
     *
     * @param bundle the bundle's name, for display
     * @return a node that shares everything else with this one
     */
    NGridNode forBundle(String bundle);

    /**
     * Declares settings of a queue, topic or map, and replaces the previous declaration of the same source. The node sends it when the object
     * exists, and reports it while it is not in effect. This method does not wait for the cluster.
     *
     * @param settings the settings of a queue, topic or map
     * @param keys the keys that the source has. One that it no longer has is reset
     * @param declarer identifies the source on this node, across restarts
     * @param source names the source in messages
     * @return the declaration
     * @since 1.12
     */
    SettingsDeclaration declare(Object settings, List<String> keys, String declarer, String source);

    /**
     * Creates a durable subscription, or gives its topic and filter to a queue that has no topic and has never held an element. An existing
     * subscription keeps its filter.
     *
     * @param settings the settings of the queue, with a topic, and optionally a filter
     * @throws io.ngrid.api.ConfigurationException if the queue exists and cannot become this subscription
     * @since 1.12
     */
    void ensureSubscription(QueueSettings settings);

    /**
     * Waits a limited time until the node's lists of queues, topics and maps include every change that was acknowledged before this call.
     *
     * <p>Unlike {@link NGridNode#catchUp}, it returns normally if they do not, so that services can start on a node that lags.
     *
     * @since 1.9
     */
    void awaitCatalog();

    /**
     * Sets the source of the problems in the node's report.
     *
     * @param problems called about once a second; must not block
     * @since 1.5
     */
    void reportProblems(Supplier<List<ContainerProblem>> problems);

    /**
     * Returns the node's operations on held entries.
     *
     * @return the operations
     * @since 1.9
     */
    EntryLeases entryLeases();
}
