package io.ngrid.node.schedule;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.view.Schedules;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the states of schedules from this node's replica, and replaces them by compare-and-set. Thread-safe. */
public final class ScheduleStore {
    static final int MAX_SCHEDULES = 1_000;
    /** A file that is deleted and written again must neither end a pause nor repeat an occurrence. */
    private static final Duration DELETED_TTL = Duration.ofDays(1);

    /** @param version that of the map entry; 0 if there is none */
    record Stored(ScheduleState state, long version) {}

    private record Decoded(StoredValue value, ScheduleState state) {}

    private final GridClient client;
    private final AtomicSteps steps;
    private final long timeoutNanos;
    /** All schedules are examined every second, and decoding parses the cron expression. */
    private final Map<String, Decoded> decoded = new ConcurrentHashMap<>();

    public ScheduleStore(GridClient client, long timeoutNanos) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.steps = new AtomicSteps(client, timeoutNanos);
    }

    void catchUp() {
        ClusterCalls.catchUp(client, timeoutNanos);
    }

    void requireLevel() {
        Failures.requireLevel(client, client.level(), FeatureLevel.SCHEDULES, "schedules");
    }

    private GridState replica() {
        return Objects.requireNonNullElse(client.state(), GridState.EMPTY);
    }

    String cluster() {
        Configuration applied = replica().configuration();
        return applied == null ? "" : applied.cluster().toString();
    }

    int voters() {
        Configuration applied = replica().configuration();
        return applied == null ? 0 : applied.voters().size();
    }

    /** The schedules that are neither deleted nor unreadable, by name. */
    List<ScheduleState> all() {
        MapState map = replica().map(Schedules.MAP);
        List<ScheduleState> all = new ArrayList<>();
        if (map != null) {
            for (Map.Entry<ByteKey, StoredValue> entry : map.entries()) {
                try {
                    all.add(decode(new String(entry.getKey().bytes(), StandardCharsets.UTF_8), entry.getValue()));
                } catch (ConfigurationException e) {
                    // The nodes that run this schedule report it.
                }
            }
        }
        all.removeIf(ScheduleState::isDeleted);
        return all;
    }

    @Nullable
    Stored read(String name) {
        StoredValue value = replica().value(Schedules.MAP, key(name));
        return value == null ? null : new Stored(decode(name, value), value.version());
    }

    private ScheduleState decode(String name, StoredValue value) {
        Decoded known = decoded.get(name);
        if (known == null || !known.value().equals(value)) {
            try {
                known = new Decoded(value, ScheduleState.decode(name, value.value()));
            } catch (RuntimeException e) {
                throw new ConfigurationException(
                        "the stored state of schedule " + Printable.value(name) + " cannot be read (" + e.getMessage()
                                + "). To start it again, remove its key from map " + Schedules.MAP,
                        e);
            }
            if (decoded.size() > 4 * MAX_SCHEDULES) { // most of them no longer exist
                decoded.clear();
            }
            decoded.put(name, known);
        }
        return known.state().inCluster(cluster()).withoutNodes(removedNodes());
    }

    /** A removed node can no longer withdraw its declarations. A new node may have taken its ID. */
    private Set<String> removedNodes() {
        Configuration applied = replica().configuration();
        return applied == null
                ? Set.of()
                : applied.finallyRemoved().stream()
                        .map(Member::node)
                        .filter(node -> applied.voter(node) == null)
                        .map(NodeId::value)
                        .filter(node -> !node.equals(client.node()))
                        .collect(Collectors.toSet());
    }

    /** Precedes the first declaration of a schedule. */
    void prepareNew() {
        MapState map = replica().map(Schedules.MAP);
        if (map == null) { // unlike a creation, a definition also succeeds after an operator has deleted the map
            new CatalogClient(client, timeoutNanos)
                    .define(new CatalogAction.DefineMap(MapSettings.of(Schedules.MAP, "string", "bytes"), false));
        } else if (map.size() >= MAX_SCHEDULES && all().size() >= MAX_SCHEDULES) {
            throw new NotExecutedException("the cluster has " + MAX_SCHEDULES
                    + " schedules, which is the limit. Delete unused ones with ngrid:schedule-delete");
        }
    }

    /** Returns the offer of an occurrence, or throws if the target is missing or unsuitable. */
    AtomicPart offer(Definition definition, long due) {
        QueueState target = replica().queue(definition.target);
        if (target == null
                && !Names.isTopic(definition.target)
                && replica().queue(Names.ofTopic(Names.unqualified(definition.target))) != null) {
            throw new ConfigurationException(
                    definition.targetText() + " does not exist. For the topic of that name, use the key topic");
        }
        if (target == null || target.origin() != null) {
            throw new ConfigurationException(
                    definition.targetText() + (target == null ? " does not exist" : " is a dead-letter queue"));
        }
        return definition.offer(due, target.settings().codec());
    }

    /** Writes a step with its occurrence. Returns false if the stored state has changed, and throws if the target refuses the element. */
    boolean commit(Stored before, ScheduleState.Step step) {
        Definition definition = step.state().definition();
        byte[] key = key(definition.name);
        AtomicPart.Put put = new AtomicPart.Put(Schedules.MAP, key, step.state().encode());
        List<AtomicPart> parts = new ArrayList<>();
        parts.add(new AtomicPart.Expect(Schedules.MAP, key, before.version()));
        parts.add(step.state().isDeleted() ? new AtomicPart.PutWithExpiry(put, Expiry.after(DELETED_TTL)) : put);
        if (step.due() != ScheduleState.NEVER) {
            parts.add(offer(definition, step.due()));
        }
        AtomicResult result = steps.run(null, parts);
        if (result.status() == AtomicResult.Status.FULL) {
            throw new NotExecutedException("not executed: " + definition.targetText() + " is full");
        }
        return result.isDone();
    }

    /**
     * Applies a change to the current state, and tries again if another node was faster.
     *
     * @return the state before the change; null if there is no such schedule
     */
    @Nullable
    ScheduleState change(String name, Function<ScheduleState, ScheduleState.Step> change) {
        while (true) {
            catchUp();
            Stored stored = read(name);
            if (stored == null || stored.state().isDeleted()) {
                return null;
            }
            if (commit(stored, change.apply(stored.state()))) {
                return stored.state();
            }
        }
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
