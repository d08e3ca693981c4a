package io.ngrid.node.client;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.state.CatalogLimit;
import io.ngrid.node.state.DeclarationHistory;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.SettingsDeclaration;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.settings.Topics;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the files, properties, listeners and programs of one node declare [Q57]. A declaration is sent before the first
 * operation of a handle, or else in the background as soon as its object exists. Thread-safe.
 */
public final class NodeDeclarations {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Name(boolean isMap, String name) {
        Name(DeclaredObject object) {
            this(object instanceof DeclaredObject.OfMap, object.name());
        }
    }

    private record Started(Audit.Sink audit, RunningNodes running, long timeoutNanos, TaskTimer timer) {}

    private final GridClient client;

    /** In the order in which they were made. The lists are immutable, and are replaced under this object's monitor. */
    private final Map<Name, List<ActiveDeclaration>> byObject = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, UUID> runs = new HashMap<>();
    private @Nullable Started started;
    private boolean checking;

    public NodeDeclarations(GridClient client) {
        this.client = client;
    }

    /**
     * Must precede the first declaration.
     *
     * @param connected the IDs of the other nodes that this one is connected to
     */
    public synchronized void start(Audit.Sink audit, Supplier<List<String>> connected, long timeoutNanos) {
        TaskTimer timer = new TaskTimer("ngrid-" + client.node() + "-declarations");
        started = new Started(audit, new RunningNodes(client.node(), connected, timer), timeoutNanos, timer);
    }

    /** See {@link io.ngrid.runtime.BundleAware#declare}. */
    public SettingsDeclaration declare(Object settings, List<String> keys, String declarer, String source) {
        ActiveDeclaration added =
                add(objectOf(settings), new Declaration(onThisNode(declarer), null, List.copyOf(keys)), source);
        started().timer().schedule(0, () -> check(Stream.of(added)));
        return new SettingsDeclaration() {
            @Override
            public boolean isPending() {
                return added.isPending();
            }

            @Override
            public void close() {
                // It stays until its last send has ended, so that the next declaration of its source follows that.
                var _ = added.close().whenComplete((sent, error) -> remove(new Name(added.object), added::equals));
            }
        };
    }

    /**
     * Declares the settings with which a program opens a queue, topic or map. Even the defaults are a declaration, because they can end a limit.
     *
     * @param bundle empty in plain Java
     */
    public void declareOpened(Object settings, String bundle) {
        DeclaredObject object = objectOf(settings);
        List<String> keys = object.keysOfProgram();
        if (!keys.isEmpty() || object.canHaveLimits()) {
            String program = program(bundle);
            var _ = add(object, new Declaration(onThisNode(program), run(program), keys), program);
        }
    }

    /**
     * Like {@link #declareOpened}, for a call that supersedes the program's previous one with the same keys.
     *
     * @return the settings of that call, if they differ
     */
    synchronized @Nullable QueueSettings redeclare(QueueSettings settings, String bundle) {
        DeclaredObject object = objectOf(settings);
        UUID run = run(program(bundle));
        List<ActiveDeclaration> superseded = remove(
                new Name(object),
                each -> run.equals(each.declaration.run())
                        && each.declaration.keys().equals(object.keysOfProgram())
                        && !each.object.equals(object));
        declareOpened(settings, bundle);
        return superseded.isEmpty() ? null : ((DeclaredObject.OfQueue) superseded.getFirst().object).settings();
    }

    /** Records the changes of a program in the audit trail. */
    Audit auditOf(String bundle) {
        return new Audit(started().audit(), new Actor(program(bundle), Actor.Channel.JAVA));
    }

    /** The ID of a bundle changes when it is installed again. */
    private static String program(String bundle) {
        int id = bundle.lastIndexOf(" [");
        return bundle.isEmpty() ? "the program" : "bundle " + (id < 0 ? bundle : bundle.substring(0, id));
    }

    private String onThisNode(String declarer) {
        return Declaration.declarer(client.node(), declarer);
    }

    private synchronized UUID run(String program) {
        return runs.computeIfAbsent(program, name -> UUID.randomUUID());
    }

    private static DeclaredObject objectOf(Object settings) {
        if (settings instanceof MapSettings map) {
            return new DeclaredObject.OfMap(map);
        }
        return new DeclaredObject.OfQueue(
                settings instanceof TopicSettings topic ? Topics.asQueue(topic) : (QueueSettings) settings);
    }

    private synchronized Started started() {
        return Objects.requireNonNull(started);
    }

    private synchronized ActiveDeclaration add(DeclaredObject object, Declaration declaration, String source) {
        List<ActiveDeclaration> all = new ArrayList<>(byObject.getOrDefault(new Name(object), List.of()));
        List<ActiveDeclaration> own = all.stream()
                .filter(each -> each.declaration.declarer().equals(declaration.declarer()))
                .toList();
        for (ActiveDeclaration earlier : own) {
            if (!declaration.isComplete() && earlier.object.equals(object)) {
                return earlier;
            }
        }
        Started with = started();
        ActiveDeclaration added = new ActiveDeclaration(
                object, declaration, source, client, with.audit(), with.running(), with.timeoutNanos());
        if (own.size() >= (declaration.isComplete() ? 1 : DeclarationHistory.MAX_VALUES)) {
            added.replace(own.getFirst());
            all.remove(own.getFirst());
        }
        all.add(added);
        byObject.put(new Name(object), List.copyOf(all));
        if (!checking) {
            with.timer().repeat(CHECK_NANOS, this::checkAll);
            checking = true;
        }
        return added;
    }

    /** Returns the selected declarations. */
    private synchronized List<ActiveDeclaration> remove(Name name, Predicate<ActiveDeclaration> selected) {
        List<ActiveDeclaration> rest = new ArrayList<>(byObject.getOrDefault(name, List.of()));
        List<ActiveDeclaration> removed = rest.stream().filter(selected).toList();
        removed.forEach(ActiveDeclaration::close);
        rest.removeAll(removed);
        byObject.compute(name, (key, all) -> rest.isEmpty() ? null : List.copyOf(rest));
        return removed;
    }

    /** Ends the run of a bundle, so that its next start can be an edit or a rollback. */
    public synchronized void bundleStopped(String bundle) {
        UUID run = runs.remove(program(bundle));
        if (run != null) {
            byObject.keySet().forEach(name -> remove(name, each -> run.equals(each.declaration.run())));
        }
    }

    /** Whether the cluster has yet to respond to a declaration of a queue, topic or map. */
    boolean isPending(RecordedSettings.Lookup object) {
        List<ActiveDeclaration> all = of(object);
        for (int i = 0; i < all.size(); i++) { // without a stream, because this runs for each atomic part
            if (all.get(i).isPending()) {
                return true;
            }
        }
        return false;
    }

    /** Sends the pending declarations of an object that exists, one after another. */
    CompletableFuture<?> send(RecordedSettings.Lookup object) {
        CompletableFuture<?> sent = CompletableFuture.completedFuture(null);
        for (ActiveDeclaration each : of(object)) {
            sent = sent.thenCompose(earlier -> each.sendIfPending());
        }
        return sent;
    }

    private List<ActiveDeclaration> of(RecordedSettings.Lookup object) {
        return byObject.getOrDefault(new Name(object.isMap(), object.name()), List.of());
    }

    private Stream<ActiveDeclaration> all() {
        return byObject.values().stream().flatMap(List::stream);
    }

    private void checkAll() {
        check(all());
        GridState state = client.state();
        if (state != null && byObject.size() > CatalogLimit.MAX) { // a program may keep generating names
            byObject.keySet()
                    .forEach(name ->
                            remove(name, each -> !each.declaration.isComplete() && each.object.created(state) == 0));
        }
    }

    private void check(Stream<ActiveDeclaration> declarations) {
        GridState state = client.state();
        if (state != null && client.canServe()) {
            declarations.forEach(each -> each.check(state));
        }
    }

    /** The declarations that are not in effect. */
    public Stream<NodeCondition> conditions() {
        return all().map(ActiveDeclaration::condition).filter(Objects::nonNull);
    }

    public void close() {
        started().timer().close();
        started().running().markComplete();
    }
}
