package io.ngrid.node.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.queue.DeadLetterNames;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.HeldElement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Administrative operations that explicitly create, change, delete and inspect queues, topics and maps. */
public final class CatalogClient {

    private final GridClient client;
    private final long timeoutNanos;

    public CatalogClient(GridClient client, long timeoutNanos) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Deletes a queue and its dead letters.
     *
     * @param force whether to delete it even if it has elements
     */
    public void deleteQueue(String name, boolean force) {
        define(new CatalogAction.DeleteQueue(name, legacyDeadLetterQueue(name), force));
    }

    /** See {@link io.ngrid.api.NGridNode#deleteTopic}. */
    public void deleteTopic(String name, boolean force) {
        define(new CatalogAction.DeleteQueue(Names.ofTopic(name), "", force));
    }

    /** See {@link io.ngrid.runtime.BundleAware#ensureSubscription}. */
    public void subscribe(QueueSettings requested) {
        client.selectors().check(new CatalogAction.CreateQueue(requested));
        QueueSettings existing = settings(requested.name());
        if (existing == null) {
            try {
                define(new CatalogAction.DefineQueue(requested, false));
                return;
            } catch (ConfigurationException conflict) {
                existing = settings(requested.name()); // another node may have created it meanwhile
                if (existing == null) {
                    throw conflict;
                }
            }
        }
        DeliverySettings from = existing.deliveries();
        DeliverySettings to = requested.deliveries();
        if (from.topic() != null && !from.topic().equals(to.topic())) {
            throw new ConfigurationException("queue " + existing.name() + " subscribes to topic " + from.topic()
                    + ", so it cannot be a subscription of topic " + to.topic() + ": choose another name");
        }
        if (from.topic() == null
                && (client.remote() != null || recorded(false, existing.name()).used())) {
            throw new ConfigurationException("queue " + existing.name()
                    + (client.remote() != null ? " exists" : " has held elements") + ", and subscribes to no"
                    + " topic: choose another name, or make it a subscription with ngrid:queue-set --topic "
                    + to.topic() + " " + existing.name());
        }
        boolean setsFilter = to.filter() != null && from.topic() == null;
        QueueSettings changed =
                existing.with(from.withTopic(to.topic()).withFilter(setsFilter ? to.filter() : from.filter()));
        Action change = new CatalogAction.DefineQueue(changed, true);
        if (changed.equals(existing)) {
            client.selectors().awaitKnown(change, timeoutNanos); // another node may have just subscribed
        } else {
            define(change);
        }
    }

    /**
     * Subscribes for a program, whose filter is a declaration [Q57]. Feature level 15 takes a filter that the program has had before for a
     * repetition. There, a call that replaces the program's filter in effect is therefore a command.
     *
     * @param bundle empty in plain Java
     */
    public void subscribe(QueueSettings requested, String bundle) {
        subscribe(requested);
        HeaderFilter filter = requested.deliveries().filter();
        QueueSettings filtered = requested.with(DeliverySettings.UNSET.withFilter(filter));
        if (client.remote() != null) { // [K8]
            var _ = recorded(false, requested.name());
            new DeclaredObject.OfQueue(filtered).warnOfDifferences(client);
            return;
        }
        QueueSettings previous = client.declarations().redeclare(filtered, bundle);
        RecordedSettings.Lookup queue = new RecordedSettings.Lookup(client, false, requested.name());
        if (client.declarations().isPending(queue)) {
            var _ = ClusterCalls.call(
                    client, 0, remaining -> client.declarations().send(queue), timeoutNanos);
            client.selectors().awaitKnown(new CatalogAction.CreateQueue(filtered), timeoutNanos);
        }
        QueueSettings stored = previous == null || client.level() >= FeatureLevel.SAFE_DECLARATIONS
                ? null
                : settings(requested.name());
        if (previous != null
                && stored != null
                && Objects.equals(
                        stored.deliveries().filter(), previous.deliveries().filter())) {
            Action change = new CatalogAction.DefineQueue(
                    stored.with(stored.deliveries().withFilter(filter)), true);
            client.declarations()
                    .auditOf(bundle)
                    .run("queue-set", requested.name(), "changed filter to '" + filter + "'", () -> define(change));
        }
    }

    /** The current settings of a queue, or of the subscriptions of a topic, by its qualified name. */
    public List<QueueSettings> receiversOf(String destination) {
        var _ = recorded(false, destination);
        CatalogView catalog = client.catalog();
        return (Names.isTopic(destination)
                        ? catalog.subscriptionsOf(destination).stream()
                        : Stream.ofNullable(catalog.queue(destination)))
                .map(QueueProfile::settings)
                .toList();
    }

    /** Blocks before a publication if this node has just started, or may not have applied a selector that it has stored. */
    public void awaitSelectors() {
        client.selectors().catchUp(timeoutNanos);
    }

    private @Nullable QueueSettings settings(String queue) {
        GridClient.ReadResult read = ClusterCalls.read(client, new Query.QueueInfo(queue), timeoutNanos);
        return read.isUnknownName()
                ? null
                : Failures.expect(Answer.Queue.class, read).settings();
    }

    /** Proposes a definition or deletion, and waits for its result. */
    public void define(Action action) {
        client.selectors().check(action);
        GridClient.WriteResult response = ClusterCalls.write(client, withRecordedClasses(action), timeoutNanos);
        if (!(response.result() instanceof Result.MapCreated)) {
            Failures.expect(Result.Done.class, response);
        }
        client.selectors().awaitKnown(action, timeoutNanos);
    }

    /** A program that never names classes in its settings must not erase, or fail on, the list recorded from its codec. */
    private Action withRecordedClasses(Action action) {
        if (action instanceof CatalogAction.DefineQueue define
                && ClassList.appliesTo(define.settings().codec())) {
            QueueSettings requested = define.settings();
            RecordedSettings recorded = recorded(false, requested.name());
            return new CatalogAction.DefineQueue(
                    requested.withClasses(classes(recorded.classesOf(0, requested.codec()), requested.classes())),
                    define.exists());
        }
        if (action instanceof CatalogAction.DefineMap define
                && (ClassList.appliesTo(define.settings().keyCodec())
                        || ClassList.appliesTo(define.settings().valueCodec()))) {
            MapSettings requested = define.settings();
            RecordedSettings recorded = recorded(true, requested.name());
            return new CatalogAction.DefineMap(
                    requested.withClasses(
                            classes(recorded.classesOf(0, requested.keyCodec()), requested.keyClasses()),
                            classes(recorded.classesOf(1, requested.valueCodec()), requested.valueClasses())),
                    define.exists());
        }
        return action;
    }

    private RecordedSettings recorded(boolean isMap, String name) {
        return ClusterCalls.call(client, 0, new RecordedSettings.Lookup(client, isMap, name)::current, timeoutNanos);
    }

    private static List<String> classes(List<String> recorded, List<String> requested) {
        return requested.isEmpty() ? recorded : ClassList.spelledAs(recorded, requested);
    }

    /** Lists the leased elements of a queue and their holders, limited to those whose leases expire first. */
    public List<HeldElement> held(String queue) {
        GridClient.ReadResult read = ClusterCalls.read(client, new Query.Deliveries(queue), timeoutNanos);
        return Failures.expect(Answer.Deliveries.class, read).leases().stream()
                .map(lease -> new HeldElement(
                        lease.sequence(),
                        lease.node(),
                        lease.attempts(),
                        Math.max(0, lease.remainingNanos()) / 1_000_000))
                .toList();
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#stackTrace}. */
    public String stackTrace(String queue, long sequence) {
        GridClient.ReadResult read = ClusterCalls.read(client, new Query.StackTrace(queue, sequence), timeoutNanos);
        byte[] trace = Failures.expect(Answer.Value.class, read).value();
        return trace == null ? "" : new String(trace, StandardCharsets.UTF_8);
    }

    /** The name of a dead-letter queue below feature level 4, which does not depend on the names in use. */
    public static String legacyDeadLetterQueue(String queue) {
        return DeadLetterNames.nameFor(queue, name -> false);
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#raiseTokens}. */
    public long raiseTokens(long floor) {
        if (floor < 0 || floor > LockAction.MAX_TOKEN_FLOOR) {
            throw new IllegalArgumentException(
                    "a token floor of " + floor + " is not allowed: 0 to " + LockAction.MAX_TOKEN_FLOOR);
        }
        return Failures.expect(
                        Result.Count.class, ClusterCalls.write(client, new LockAction.RaiseTokens(floor), timeoutNanos))
                .value();
    }
}
