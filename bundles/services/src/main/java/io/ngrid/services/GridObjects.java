package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.StorageFullException;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All queues, all topics or all maps that are declared in a file or exist in the cluster.
 *
 * @param <S> the type of the settings
 */
final class GridObjects<S> {
    private static final Logger LOG = LoggerFactory.getLogger(GridObjects.class);

    private final ObjectKind<S> kind;
    private final ProposalExecutor proposals;
    private final Runnable refresh;
    private final RefusedFiles refused;
    private final Map<String, GridObject<S>> objects = new ConcurrentSkipListMap<>();

    /** The objects whose files have ever named each topic. */
    private final Map<String, Set<GridObject<S>>> byTopic = new ConcurrentHashMap<>();

    private final NavigableSet<String> outdated = new ConcurrentSkipListSet<>();
    private final AtomicBoolean allOutdated = new AtomicBoolean(true);
    private @Nullable NGridNode refreshedFrom;
    private final AtomicBoolean retryPending = new AtomicBoolean();
    private final AtomicBoolean recheckPending = new AtomicBoolean();
    private volatile @Nullable GridObjects<?> similar;
    private volatile boolean serving;

    /**
     * Creates an empty registry.
     *
     * @param proposals runs the calls to the cluster
     * @param refresh schedules {@link #refresh} on the thread that registers services
     * @param refused is notified of files that are valid but conflict with the cluster
     */
    GridObjects(ObjectKind<S> kind, ProposalExecutor proposals, Runnable refresh, RefusedFiles refused) {
        this.kind = kind;
        this.proposals = proposals;
        this.refresh = refresh;
        this.refused = refused;
    }

    /**
     * Applies the settings of a file, replacing any earlier settings of this object.
     *
     * @return an action that retracts the declaration unless it has been replaced
     */
    Runnable declare(FileVersion<S> version) {
        GridObject<S> object = object(kind.name(version.settings()));
        object.declare(version);
        String topic = kind.topic(version.settings());
        if (topic != null) {
            byTopic.computeIfAbsent(topic, name -> ConcurrentHashMap.newKeySet())
                    .add(object);
        }
        invalidate(object.name());
        refresh.run();
        return () -> {
            object.retract(version);
            invalidate(object.name());
            refresh.run();
        };
    }

    ObjectKind<S> kind() {
        return kind;
    }

    /** Returns the names of the objects that are declared in files. */
    List<String> declared() {
        return objects.values().stream()
                .filter(GridObject::isDeclared)
                .map(GridObject::name)
                .toList();
    }

    Collection<GridObject<S>> all() {
        return objects.values();
    }

    /** Whether a declared topic or subscription has yet to be created. */
    boolean awaitsTopic() {
        return byTopic.values().stream().flatMap(Set::stream).anyMatch(GridObject::awaitsTopic);
    }

    /** Returns the object with this name, whether or not it has been declared. */
    GridObject<S> object(String name) {
        return objects.computeIfAbsent(name, key -> new GridObject<>(kind, key, () -> namesake(key)));
    }

    boolean exists(String name) {
        GridObject<S> object = objects.get(name);
        return object != null && object.exists();
    }

    /** Makes the error for a missing object mention one of another kind that has its name. */
    void distinguishFrom(GridObjects<?> other) {
        similar = other;
    }

    private String namesake(String name) {
        GridObjects<?> other = similar;
        return other != null && other.exists(name)
                ? "; " + name + " is a " + other.kind.label() + ", which ngrid." + other.kind.label() + " selects"
                : "";
    }

    /** Makes the next refresh visit the object with this name, if there is one here or in the cluster. */
    void invalidate(String name) {
        outdated.add(name);
    }

    /** Makes the next refresh visit all objects. */
    void invalidateAll() {
        allOutdated.set(true);
    }

    /** Makes the next refresh visit the objects whose files name a topic, because they may take its settings. */
    void invalidateSubscribers(String topic) {
        byTopic.getOrDefault(topic, Set.of()).forEach(object -> invalidate(object.name()));
    }

    /**
     * Reconciles the outdated objects with the files and the cluster: creates them, and registers and unregisters their
     * services. Always called on the same thread.
     *
     * @return the names of the visited objects
     */
    Set<String> refresh(BundleContext context, CurrentNode nodes) {
        NGridNode node = nodes.get();
        boolean canServe = node != null && node.canServe(); // a node does not notify its listeners of this
        boolean all = allOutdated.getAndSet(false) || node != refreshedFrom || canServe != serving;
        refreshedFrom = node;
        try {
            Set<String> names = new TreeSet<>();
            for (String name; (name = outdated.pollFirst()) != null; ) {
                names.add(name);
            }
            Map<String, S> listed = node == null ? Map.of() : list(node, all ? null : names);
            listed.keySet().forEach(this::object);
            List<GridObject<S>> visited = all
                    ? List.copyOf(objects.values())
                    : names.stream().map(objects::get).filter(Objects::nonNull).toList();
            visited.forEach(GridObject::complete);
            if (node != null) {
                visited.forEach(object -> object.refreshFrom(node, listed.get(object.name())));
            }
            serving = canServe;
            reconcile(visited, listed, node, context, nodes);
            return visited.stream().map(GridObject::name).collect(Collectors.toSet());
        } catch (RuntimeException | Error e) {
            invalidateAll();
            throw e;
        }
    }

    /** Returns a node's settings by name, for some names or for all. */
    private Map<String, S> list(NGridNode node, @Nullable Set<String> names) {
        List<S> found = names == null
                ? kind.list(node)
                : names.stream()
                        .flatMap(name -> Stream.ofNullable(kind.find(node, name)))
                        .toList();
        return found.stream().collect(Collectors.toMap(kind::name, settings -> settings));
    }

    private void reconcile(
            List<GridObject<S>> visited,
            Map<String, S> listed,
            @Nullable NGridNode node,
            BundleContext context,
            CurrentNode nodes) {
        for (GridObject<S> object : visited) { // before a registration lets a component make its first call
            if (node == null) {
                object.withdraw();
            } else {
                object.declareTo(node, listed.get(object.name()));
            }
        }
        visited.forEach(this::reportConflict); // first, because a registration may wait for the cluster
        for (GridObject<S> object : visited) {
            if (node == null) {
                object.resetProposal();
            } else {
                propose(object, node, listed.get(object.name()));
            }
            if (object.exists()) {
                object.publish(context, nodes);
            } else {
                object.unpublish();
            }
        }
    }

    /** Synchronized, so that a report cannot overwrite a later one from the other thread. */
    private synchronized void reportConflict(GridObject<S> object) {
        String reason = object.conflict();
        if (reason == null && serving) { // otherwise the cluster may have the topic
            reason = object.incomplete();
        }
        if (reason == null) {
            refused.accept(id(object));
        } else {
            refused.refuse(id(object), reason);
        }
    }

    /** Differs from the ID of the file, which may also be rejected as invalid. */
    private String id(GridObject<S> object) {
        return kind.label() + " " + object.name();
    }

    private void propose(GridObject<S> object, NGridNode node, @Nullable S listed) {
        S settings = object.pendingProposal(node, listed);
        if (settings == null) {
            return;
        }
        proposals.submit(() -> {
            try {
                if (kind.topic(settings) != null && listed == null && !isStillMissing(object, node)) {
                    proposeAgain(object);
                    retryLater();
                    return;
                }
                // The node itself would take the settings for the declaration of a program.
                kind.create(node instanceof BundleAware aware ? aware.forBundle("") : node, settings);
                S created = kind.find(node, object.name());
                if (!settings.equals(created)) { // not applied locally yet, or changed since
                    proposeAgain(object);
                    recheckLater();
                }
            } catch (ConfigurationException e) {
                if (kind.topic(settings) != null) { // the conflict may be with the topic or another subscription
                    refuse(object, kind.explain(settings, e));
                } else if (kind.find(node, object.name()) != null) {
                    LOG.debug(
                            "{} {} exists with other settings",
                            kind.label(),
                            object.name(),
                            e); // the next refresh reports the differences
                } else {
                    LOG.warn("{}: {}", Printable.of(object.source()), e.getMessage()); // it was deleted
                }
            } catch (StorageFullException e) {
                refuse(object, e);
            } catch (NGridException e) {
                LOG.debug("{} {} is not created yet: {}", kind.label(), object.name(), e.getMessage());
                proposeAgain(object);
                retryLater();
            }
        });
    }

    private void proposeAgain(GridObject<S> object) {
        object.resetProposal();
        invalidate(object.name());
    }

    /** A restarted node learns late of recent creations. Proposing one again with other settings would be rejected. */
    private boolean isStillMissing(GridObject<S> object, NGridNode node) {
        if (!node.canServe()) {
            return false;
        }
        CurrentNode.awaitCatalog(node);
        return kind.find(node, object.name()) == null;
    }

    private void refuse(GridObject<S> object, NGridException rejection) {
        object.refused(String.valueOf(rejection.getMessage()));
        invalidate(object.name()); // any change may remove the obstacle
        reportConflict(object);
        recheckLater();
    }

    private void retryLater() {
        if (retryPending.compareAndSet(false, true)) {
            proposals.scheduleRetry(() -> {
                retryPending.set(false);
                refresh.run();
            });
        }
    }

    /** One refresh serves all objects, and each proposal that it repeats may ask for the next. */
    private void recheckLater() {
        if (recheckPending.compareAndSet(false, true)) {
            proposals.scheduleRecheck(() -> {
                recheckPending.set(false);
                refresh.run();
            });
        }
    }

    void close() {
        for (GridObject<S> object : objects.values()) {
            object.withdraw();
            object.unpublish();
            refused.accept(id(object));
        }
    }
}
