package io.ngrid.node.schedule;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Advances one schedule that this node declares, and finds its problems. Not thread-safe, except for {@link #problems}. */
final class ScheduleRunner {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);
    /** An offer to a full queue writes a log entry. */
    private static final long RETRY_MILLIS = 5_000;

    private final String node;
    private final String name;
    private Definition own;
    /** Creates the target and returns the final definition, if the element was encoded without a cluster. */
    private @Nullable Supplier<Definition> resolver;

    private final boolean ambiguous;
    private final ScheduleStore store;
    private final MedianClock clock;
    private final Map<FindingType, String> problems = new ConcurrentSkipListMap<>();
    private final PeerSchedules.Watch others;
    /** Whether this registration has added the node's first declaration, which has been neither in effect nor superseded since. */
    private boolean candidate;

    private long refused = ScheduleState.NEVER;
    private long refusedAt;
    private long nextDue = Long.MAX_VALUE;

    ScheduleRunner(
            String node,
            Definition own,
            @Nullable Supplier<Definition> resolver,
            boolean ambiguous,
            ScheduleStore store,
            MedianClock clock,
            PeerSchedules peers) {
        this.ambiguous = ambiguous;
        this.node = node;
        this.name = own.name;
        this.own = own;
        this.resolver = resolver;
        this.store = store;
        this.clock = clock;
        this.others = peers.watch(name);
    }

    /**
     * Writes this node's declaration if necessary, and returns the step that is due. Requires a replica that has caught up.
     * Throws only if the cluster is unavailable.
     *
     * @param open checked after the clock is read, so that nothing is offered that becomes due after a close
     */
    ScheduleStore.@Nullable Change plan(BooleanSupplier open) {
        nextDue = Long.MAX_VALUE;
        try {
            return resolve() ? examine(open, true) : null;
        } catch (NoQuorumException | NodeClosedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            block(e);
            return null;
        }
    }

    /** Returns whether the definition is final. A rejected creation writes a log entry, so it is repeated only after a pause. */
    private boolean resolve() {
        if (resolver != null && Math.abs(clock.millis() - refusedAt) >= RETRY_MILLIS) {
            try {
                own = resolver.get();
                resolver = null;
            } catch (ConfigurationException | StorageFullException e) {
                refusedAt = clock.millis();
                throw e;
            }
        }
        return resolver == null;
    }

    private ScheduleStore.@Nullable Change examine(BooleanSupplier open, boolean firstPass) {
        store.checkSteps(own);
        ScheduleStore.Stored stored = Objects.requireNonNullElseGet(store.read(name), () -> store.absent(own));
        // The clock is read after the state. Otherwise a pause of this thread would look like a clock that was set
        // back.
        OptionalLong time = clock.agreedMillis(store.voters());
        if (time.isEmpty() || !open.getAsBoolean()) {
            return null;
        }
        long now = time.getAsLong();
        ScheduleState state = declared(stored, now);
        if (state == null) {
            return null;
        }
        nextDue = state.paused() ? Long.MAX_VALUE : state.nextAfter(now);
        if (state.equals(stored.state())) {
            return advance(stored, now);
        }
        declare(stored, state, now);
        if (!firstPass || state.step(now, refused).state().equals(state)) {
            return null;
        }
        store.catchUp(); // an occurrence is still due, and the next one must not overtake it
        return examine(open, false);
    }

    /** The state with this node's declaration; null while it is unknown whether that replaces the definition in effect. */
    private @Nullable ScheduleState declared(ScheduleStore.Stored stored, long now) {
        ScheduleState before = stored.state();
        boolean known = before.nodes().contains(node);
        if (ambiguous && (known || !before.isDeleted())) {
            return before;
        }
        ScheduleState state = before.declaredBy(node, own, now);
        candidate = (candidate || !known) && state.isNew(own);
        if (!candidate || !state.equals(before)) {
            return state;
        }
        return switch (others.check(
                state.declarations().nodesOf(state.definition()), stored.version(), store.appliedIndex())) {
            case RUNNING -> state;
            case UNKNOWN -> null;
            case CLOSED -> state.replacedBy(own, now);
        };
    }

    private void declare(ScheduleStore.Stored stored, ScheduleState state, long now) {
        if (stored.state().isDeleted()) {
            store.prepareNew();
        }
        if (store.commit(List.of(stored.changeTo(state, now)))) {
            LOG.info("event=schedule_declared schedule={}: it runs at {}", name, state.definition());
        }
    }

    private ScheduleStore.@Nullable Change advance(ScheduleStore.Stored stored, long now) {
        ScheduleState state = stored.state();
        report(
                FindingType.SCHEDULE_DIFFERS,
                ambiguous || own.digest.equals(state.definition().digest) ? null : difference(state));
        report(
                FindingType.SCHEDULE_CLOCK,
                !state.omitsNext(now)
                        ? null
                        : "omits its occurrences before "
                                + Instant.ofEpochMilli(state.nextAfter(now + ScheduleState.TOLERANCE_MILLIS))
                                + ", because it has already reached them. The clocks were ahead then, or are behind now");
        ScheduleState.Step step = state.step(now, refused);
        if (step.due() != ScheduleState.NEVER && step.due() == refused && Math.abs(now - refusedAt) < RETRY_MILLIS) {
            return null;
        }
        boolean doubtful = step.state().cursor() < state.cursor() && clock.isDisputed();
        if (!step.state().equals(state) && !doubtful) {
            return new ScheduleStore.Change(stored, step, now);
        }
        if (!state.paused()) {
            var _ = store.offer(state.definition(), now); // reports an unsuitable target before the next occurrence
        }
        unblock();
        return null;
    }

    /** Handles a step that could not be written. Throws only if the cluster is unavailable. */
    void refused(ScheduleStore.Change change, RuntimeException cause) {
        refused = change.step().due();
        refusedAt = change.now();
        block(cause);
        ScheduleState marked = change.before().state().refusing(refused);
        try {
            if (!marked.equals(change.before().state())) {
                var _ = store.commit(List.of(change.before().changeTo(marked, change.now())));
            }
        } catch (NoQuorumException | NodeClosedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            block(e);
        }
    }

    private void block(RuntimeException cause) {
        report(FindingType.SCHEDULE_BLOCKED, "cannot run: " + cause.getMessage());
    }

    void unblock() {
        report(FindingType.SCHEDULE_BLOCKED, null);
    }

    private String difference(ScheduleState state) {
        Definition effective = state.definition();
        String nodes = String.join(", ", state.declarations().nodesOf(effective));
        return (own.toString().equals(effective.toString())
                        ? "is declared with another element"
                        : "is declared as " + own)
                + ", but the definition of " + nodes + " is in effect: " + effective;
    }

    /** Sets or clears a problem, and logs its beginning. */
    private void report(FindingType kind, @Nullable String predicate) {
        if (predicate == null) {
            problems.remove(kind);
            return;
        }
        String detail = Printable.message("schedule " + name + " " + predicate);
        if (problems.put(kind, detail) == null) {
            LOG.warn("event={} schedule={}: {}", kind.name().toLowerCase(Locale.ROOT), name, detail);
        }
    }

    Stream<NodeCondition> conditions() {
        return problems.entrySet().stream()
                .map(each -> NodeCondition.of(each.getKey(), "schedule", name, each.getValue()));
    }

    /** The first occurrence after the last {@link #plan}; {@link Long#MAX_VALUE} if none is known. */
    long nextDue() {
        return nextDue;
    }
}
