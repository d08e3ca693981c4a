package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.SettingsDeclaration;
import io.ngrid.spi.settings.SettingsDiff;
import java.util.Hashtable;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue, topic or map, with its settings from the file and from the cluster, and its service registration. Once a node has
 * reported the object, only that same node can report it as deleted, because a restarting node does not yet know what
 * exists.
 *
 * @param <S> the type of the settings
 */
final class GridObject<S> {
    private static final Logger LOG = LoggerFactory.getLogger(GridObject.class);

    /**
     * The settings that calls use.
     *
     * @param settings the effective settings
     * @param file the settings from the file, or null
     */
    record Effective<S>(S settings, @Nullable S file) {}

    private final ObjectKind<S> kind;
    private final String name;
    private final Supplier<String> namesake;
    private @Nullable FileVersion<S> declared;
    private SettingsDeclaration declaration = SettingsDeclaration.NONE;
    private @Nullable NGridNode declaredTo;
    private @Nullable S file;
    private @Nullable String source;
    private @Nullable S cluster;
    private volatile @Nullable Effective<S> effective;
    private @Nullable ConfigurationException conflict;
    private @Nullable String refusal;
    private volatile @Nullable String difference;
    private @Nullable NGridNode reportedBy;
    private @Nullable NGridNode proposedTo;
    private volatile @Nullable ServiceRegistration<?> registration;
    private @Nullable Hashtable<String, Object> published;

    GridObject(ObjectKind<S> kind, String name) {
        this(kind, name, () -> "");
    }

    /**
     * Creates an object that does not exist yet.
     *
     * @param namesake supplies the end of an error message if an object of another kind has the same name
     */
    GridObject(ObjectKind<S> kind, String name, Supplier<String> namesake) {
        this.namesake = namesake;
        this.kind = kind;
        this.name = name;
    }

    ObjectKind<S> kind() {
        return kind;
    }

    String name() {
        return name;
    }

    /** The file that declares this object. */
    synchronized String source() {
        return source == null ? "a deleted file" : source;
    }

    synchronized boolean isDeclared() {
        return file != null;
    }

    /** Whether it is declared or in the cluster. Takes no lock, because a queue and a topic ask this of each other. */
    boolean exists() {
        return effective != null;
    }

    /** The settings that the cluster has stored, or null. */
    synchronized @Nullable S clusterSettings() {
        return cluster;
    }

    /** Whether its file names a topic that the cluster has neither stored nor rejected. */
    synchronized boolean awaitsTopic() {
        return file != null
                && kind.topic(file) != null
                && (cluster == null || (kind.topic(cluster) == null && (declaredTo == null || declaration.isPending())))
                && conflict() == null;
    }

    /** Applies the settings of a file, replacing any earlier ones. */
    synchronized void declare(FileVersion<S> version) {
        declared = version;
        if (isHeld()) {
            withdraw();
        }
        file = version.completed().get();
        declaredTo = null;
        source = version.source();
        proposedTo = null;
        reconcile();
    }

    private boolean isHeld() {
        return declared != null && !declared.held().isEmpty();
    }

    /** Updates the settings that the file takes from its topic. */
    synchronized void complete() {
        S completed = declared == null ? null : declared.completed().get();
        if (isHeld() || !Objects.equals(completed, file)) {
            file = completed;
            proposedTo = null;
            reconcile();
        }
    }

    /** Returns why the file cannot be applied until its topic is known, or null. */
    synchronized @Nullable String incomplete() {
        return declared == null || file != null || isHeld()
                ? null
                : source + ": topic " + kind.topic(declared.settings())
                        + " does not exist, so the queue cannot take its codec;"
                        + " declare or create the topic, or add its codec and classes to this file";
    }

    /** The settings of its file and of the cluster, even if they conflict. Null if it does not exist. */
    @Nullable
    Effective<S> known() {
        return effective;
    }

    /** Removes the settings of a file, unless they have been replaced since. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void retract(FileVersion<S> version) {
        if (declared == version) {
            declared = null;
            withdraw();
            file = null;
            source = null;
            reconcile();
        }
    }

    /** Updates the cluster settings from a node. Returns true if the effective settings changed. */
    synchronized boolean refreshFrom(NGridNode node) {
        Effective<S> before = effective;
        S listed = kind.find(node, name);
        update(node, listed);
        return listed != null && effective != null && !effective.equals(before);
    }

    /**
     * Updates the cluster settings from a list that the node returned earlier.
     *
     * @param listed the settings in that list, or null if it lacks this object
     */
    synchronized void refreshFrom(NGridNode node, @Nullable S listed) {
        // A call may have refreshed this object since, so the list must not change or remove what this node reported.
        boolean outdated = node == reportedBy && !Objects.equals(listed, cluster);
        update(node, outdated ? kind.find(node, name) : listed);
    }

    private void update(NGridNode node, @Nullable S listed) {
        if (listed != null) {
            reportedBy = node;
            if (!listed.equals(cluster)) {
                cluster = listed;
                reconcile();
            }
        } else if (node == reportedBy) { // it was deleted, or the node has dropped its provisional cluster
            reportedBy = null;
            cluster = null;
            reconcile();
        }
    }

    private void reconcile() {
        conflict = null;
        refusal = null;
        difference = null;
        S fromCluster = cluster;
        S fromFile = file;
        if (declared != null && isHeld() && fromCluster != null) {
            List<S> held = declared.held().stream()
                    .flatMap(each -> Stream.ofNullable(each.get()))
                    .toList();
            effective = new Effective<>(fromCluster, kind.closest(held, fromCluster));
            return;
        }
        if (fromFile == null || fromCluster == null) {
            S settings = fromCluster != null ? fromCluster : fromFile;
            effective = settings == null ? null : new Effective<>(settings, fromFile);
            return;
        }
        try {
            S settings = kind.merge(fromFile, fromCluster, String.valueOf(source));
            effective = new Effective<>(settings, fromFile);
            SettingsDiff diff = kind.differences(fromFile, settings);
            if (!diff.isEmpty()) {
                difference = source + " differs from the cluster's settings: " + diff;
                LOG.warn("{}", Printable.of(difference));
            }
        } catch (ConfigurationException e) {
            LOG.error(e.getMessage());
            conflict = e;
            effective = new Effective<>(fromCluster, fromFile);
        }
    }

    /**
     * Returns the effective settings.
     *
     * @throws ConfigurationException if the file conflicts with the cluster, or the object is neither declared nor in
     *     the cluster
     */
    synchronized Effective<S> effective() {
        if (conflict != null) {
            throw new ConfigurationException(String.valueOf(conflict.getMessage()), conflict);
        }
        Effective<S> current = effective;
        if (current == null) {
            throw new ConfigurationException(kind.label() + " " + name
                    + " was deleted or never existed: declare it in a file, or create it" + namesake.get());
        }
        return current;
    }

    /** Returns why the file conflicts with the cluster or its object cannot be created, or null. */
    synchronized @Nullable String conflict() {
        return conflict == null ? refusal : conflict.getMessage();
    }

    /** Records that the cluster has rejected the proposal. It is proposed again at the next refresh. */
    synchronized void refused(String reason) {
        proposedTo = null;
        if (file != null && effective != null && !effective.settings().equals(cluster)) {
            boolean first = refusal == null;
            refusal = source + ": " + reason;
            if (first) {
                LOG.error(Printable.message(refusal));
            }
        }
    }

    /**
     * Returns the settings to propose in order to create the declared object or extend its classes, or null. Each
     * proposal is returned once per node, and again after {@link #resetProposal} or after the node has dropped a
     * provisional cluster that had the object [M1].
     *
     * @param listed this node's settings for the object, or null. It may belong to a different cluster than the last node
     */
    synchronized @Nullable S pendingProposal(NGridNode node, @Nullable S listed) {
        if (file == null || conflict != null || effective == null) {
            return null;
        }
        S settings = effective.settings();
        if (settings.equals(listed)) {
            proposedTo = null;
            return null;
        }
        if (node == proposedTo) {
            return null;
        }
        proposedTo = node;
        return settings;
    }

    /**
     * Gives the values of its file to a node, which applies those that are edits. A file that has not settled may only create the object.
     *
     * @param listed this node's settings for the object, or null
     */
    synchronized void declareTo(NGridNode node, @Nullable S listed) {
        if (declared != null
                && !isHeld()
                && node != declaredTo
                && (declared.isSettled() || (listed == null && node.canServe()))) {
            declaredTo = node;
            if (node instanceof BundleAware aware) {
                declaration = aware.declare(declared.settings(), declared.keys(), "file", declared.source());
            }
        }
    }

    /** Ends the declaration of its file. That changes nothing in the cluster. */
    synchronized void withdraw() {
        declaration.close();
        declaration = SettingsDeclaration.NONE;
        declaredTo = null;
    }

    /** Records that the proposal failed or its node has gone away. */
    synchronized void resetProposal() {
        proposedTo = null;
    }

    /** Registers the service or updates its properties. Always called on the same thread. */
    void publish(BundleContext context, CurrentNode nodes) {
        Hashtable<String, Object> properties = properties(nodes.get());
        ServiceRegistration<?> current = registration;
        if (current == null) {
            registration = context.registerService(
                    new String[] {kind.service().getName()}, new GridServiceFactory(this, nodes), properties);
        } else if (!properties.equals(published)) {
            current.setProperties(properties);
        }
        published = properties;
    }

    /** Describes the codecs and classes of its file that are not in effect; null if there are none. */
    @Nullable
    String difference() {
        return difference;
    }

    /** The bundles that have obtained its service. */
    List<Bundle> usingBundles() {
        ServiceRegistration<?> current = registration;
        try {
            Bundle[] bundles = current == null ? null : current.getReference().getUsingBundles();
            return bundles == null ? List.of() : List.of(bundles);
        } catch (IllegalStateException unregistered) {
            return List.of();
        }
    }

    void unpublish() {
        ServiceRegistration<?> current = registration;
        registration = null;
        if (current != null) {
            current.unregister();
        }
    }

    private synchronized Hashtable<String, Object> properties(@Nullable NGridNode node) {
        Hashtable<String, Object> properties = new Hashtable<>();
        properties.put("ngrid." + kind.label(), name);
        if (effective != null) {
            properties.put("ngrid.codec", kind.codecs(effective.settings()));
        }
        if (node != null) {
            properties.put("ngrid.node", node.id().value());
            properties.put("ngrid.cluster", node.cluster());
        } else if (published != null) { // there is no node; keep the last known values
            for (String key : new String[] {"ngrid.node", "ngrid.cluster"}) {
                Object value = published.get(key);
                if (value != null) {
                    properties.put(key, value);
                }
            }
        }
        return properties;
    }
}
