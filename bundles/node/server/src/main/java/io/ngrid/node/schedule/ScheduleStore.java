package io.ngrid.node.schedule;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridException;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.ProvisionalParts;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.view.Schedules;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the states of schedules from this node's replica, and replaces them by compare-and-set. Thread-safe. */
public final class ScheduleStore {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleStore.class);
    static final int MAX_SCHEDULES = 1_000;
    /** A file that is deleted and written again must neither end a pause nor repeat an occurrence. */
    private static final Duration DELETED_TTL = Duration.ofDays(1);

    /**
     * @param state without the declarations that a restore or the removal of a node has ended
     * @param written with these declarations. Unlike after a deletion, its occurrences were still expected
     * @param version that of the map entry; 0 if there is none
     */
    record Stored(ScheduleState state, ScheduleState written, long version) {
        Change changeTo(ScheduleState next, long now) {
            return new Change(this, new ScheduleState.Step(next, ScheduleState.NEVER), now);
        }
    }

    /** A step that was decided at a time in epoch milliseconds. */
    record Change(Stored before, ScheduleState.Step step, long now) {}

    private record Decoded(StoredValue value, ScheduleState state) {}

    private final GridClient client;
    private final AtomicSteps steps;
    private final long timeoutNanos;
    /** All schedules are examined every second, and decoding parses the cron expression. */
    private final Map<String, Decoded> decoded = new ConcurrentHashMap<>();

    public ScheduleStore(GridClient client, long timeoutNanos) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.steps = AtomicSteps.untraced(client, timeoutNanos);
    }

    void catchUp() {
        ClusterCalls.catchUp(client, timeoutNanos);
    }

    ProvisionalParts provisional(AtomicPart offer) {
        return new ProvisionalParts(List.of(offer), client, timeoutNanos);
    }

    long appliedIndex() {
        return replica().appliedIndex();
    }

    private GridState replica() {
        return Objects.requireNonNullElse(client.state(), GridState.EMPTY);
    }

    private String cluster() {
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
                    all.add(decode(new String(entry.getKey().bytes(), StandardCharsets.UTF_8), entry.getValue())
                            .state());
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
        return value == null ? null : decode(name, value);
    }

    Stored absent(Definition definition) {
        ScheduleState state = ScheduleState.create(cluster(), definition);
        return new Stored(state, state, 0);
    }

    /** Whether the replica still has the state from which a change was derived. */
    boolean isCurrent(Change change) {
        StoredValue value =
                replica().value(Schedules.MAP, key(change.step().state().definition().name));
        return value != null && value.version() == change.before().version();
    }

    private Stored decode(String name, StoredValue value) {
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
        return new Stored(
                known.state().inCluster(cluster()).withoutNodes(removedNodes()), known.state(), value.version());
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

    /**
     * Refuses a new or edited schedule whose step exceeds its field. Requires a replica that has caught up.
     *
     * @throws ConfigurationException if it is refused
     */
    void checkSteps(Definition own) {
        CronFields cron = own.occurrences.fields();
        if (cron.excessiveStep() == null) {
            return;
        }
        Stored stored = read(own.name);
        if (stored == null || !stored.written().knows(own)) {
            throw new ConfigurationException("cron = " + Printable.value(cron.text()) + " is not allowed for schedule "
                    + own.name + ": " + cron.excessiveStep());
        }
    }

    /** Like {@link #checkSteps}, but catches up first. Does nothing without a cluster, because the schedule may be stored there. */
    void checkStepsIfAvailable(Definition own) {
        if (own.occurrences.fields().excessiveStep() == null || !ClusterCalls.mayWaitForCluster(client)) {
            return;
        }
        try {
            catchUp();
        } catch (NGridException e) {
            LOG.debug("schedule {} is checked when it runs: {}", own.name, e.getMessage());
            return;
        }
        checkSteps(own);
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
        ReadOnlyQueue target = replica().queue(definition.target);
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

    /** Writes all steps with their occurrences, or none. Returns false if a stored state has changed, and throws if a target refuses its element. */
    boolean commit(List<Change> changes) {
        List<AtomicPart> parts = new ArrayList<>();
        changes.forEach(change -> addParts(change, parts));
        AtomicResult result = steps.run(null, parts);
        if (result.status() == AtomicResult.Status.FULL) {
            String target = ((AtomicPart.OfferWithOptions) parts.get(result.part())).queue();
            throw new NotExecutedException("not executed: " + Definition.targetText(target) + " is full");
        }
        if (result.isDone()) {
            changes.forEach(ScheduleStore::log);
        }
        return result.isDone();
    }

    private void addParts(Change change, List<AtomicPart> parts) {
        ScheduleState next = change.before().written().after(change.step(), change.now());
        byte[] key = key(next.definition().name);
        AtomicPart.Put put = new AtomicPart.Put(Schedules.MAP, key, next.encode());
        parts.add(new AtomicPart.Expect(Schedules.MAP, key, change.before().version()));
        parts.add(next.isDeleted() ? new AtomicPart.PutWithExpiry(put, Expiry.after(DELETED_TTL)) : put);
        if (change.step().due() != ScheduleState.NEVER) {
            parts.add(offer(next.definition(), change.step().due()));
        }
    }

    private static void log(Change change) {
        ScheduleState before = change.before().written();
        ScheduleState after = change.step().state();
        long dropped = before.droppedBy(change.step(), change.now());
        if (dropped != ScheduleState.NEVER) {
            LOG.warn(
                    "event=schedule_omitted schedule={}: its occurrences from {} to {} are dropped, because {}",
                    before.definition().name,
                    Instant.ofEpochMilli(before.nextAfter(before.cursor())),
                    Instant.ofEpochMilli(dropped),
                    causeOfDrop(change));
        } else if (before.cursor() - after.cursor() > ScheduleState.TOLERANCE_MILLIS) {
            LOG.warn(
                    "event=schedule_clock_set_back schedule={}: it had reached {}, and continues from {}",
                    before.definition().name,
                    Instant.ofEpochMilli(before.cursor()),
                    Instant.ofEpochMilli(after.cursor()));
        }
    }

    private static String causeOfDrop(Change change) {
        ScheduleState before = change.before().state();
        ScheduleState after = change.step().state();
        if (change.step().due() != ScheduleState.NEVER) {
            return "only the latest one is offered";
        } else if (before.isDeleted()) {
            return "it starts again after a restore, a recovery or the removal of its nodes";
        } else if (after.isDeleted() || after.paused()) {
            return after.isDeleted() ? "it is deleted" : "it is paused";
        }
        return after.definition().digest.equals(before.definition().digest)
                ? "they are more than a minute late"
                : "its times have changed";
    }

    /**
     * Applies a change to the current state, and tries again if another node was faster.
     *
     * @return the state before the change; null if there is no such schedule
     */
    @Nullable
    ScheduleState change(String name, long now, Function<ScheduleState, ScheduleState.Step> change) {
        while (true) {
            catchUp();
            Stored stored = read(name);
            if (stored == null || stored.state().isDeleted()) {
                return null;
            }
            if (commit(List.of(new Change(stored, change.apply(stored.state()), now)))) {
                return stored.state();
            }
        }
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
