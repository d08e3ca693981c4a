package io.ngrid.node.schedule;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.spi.view.SetupProblem;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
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
    private final Definition own;
    private final boolean ambiguous;
    private final ScheduleStore store;
    private final MedianClock clock;
    private final Map<SetupProblem.Kind, String> problems = new ConcurrentSkipListMap<>();
    private long refused = ScheduleState.NEVER;
    private long refusedAt;
    private long nextDue = Long.MAX_VALUE;

    ScheduleRunner(String node, Definition own, boolean ambiguous, ScheduleStore store, MedianClock clock) {
        this.ambiguous = ambiguous;
        this.node = node;
        this.own = own;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Requires a replica that has caught up. Throws only if the cluster is unavailable.
     *
     * @param open checked after the clock is read, so that nothing is offered that becomes due after a close
     */
    void run(BooleanSupplier open) {
        nextDue = Long.MAX_VALUE;
        try {
            store.requireLevel();
            advance(open);
        } catch (NoQuorumException | NodeClosedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            report(SetupProblem.Kind.SCHEDULE_BLOCKED, "cannot run: " + e.getMessage());
        }
    }

    private void advance(BooleanSupplier open) {
        ScheduleStore.Stored stored = Objects.requireNonNullElseGet(
                store.read(own.name), () -> new ScheduleStore.Stored(ScheduleState.create(store.cluster(), own), 0));
        // The clock is read after the state. Otherwise a pause of this thread would look like a clock that was set
        // back.
        OptionalLong time = clock.agreedMillis(store.voters());
        if (time.isEmpty() || !open.getAsBoolean()) {
            return;
        }
        long now = time.getAsLong();
        ScheduleState state = ambiguous && stored.state().declared().containsKey(node)
                ? stored.state()
                : stored.state().declaredBy(node, own, now);
        nextDue = state.paused() ? Long.MAX_VALUE : state.nextAfter(now);
        if (!state.equals(stored.state())) {
            declare(stored, state);
            return;
        }
        report(
                SetupProblem.Kind.SCHEDULE_DIFFERS,
                ambiguous || own.digest.equals(state.definition().digest) ? null : difference(state));
        report(
                SetupProblem.Kind.SCHEDULE_CLOCK,
                !state.omitsNext(now)
                        ? null
                        : "omits its occurrences before "
                                + Instant.ofEpochMilli(state.nextAfter(now + ScheduleState.TOLERANCE_MILLIS))
                                + ", because it has already reached them. The clocks were ahead then, or are behind now");
        ScheduleState.Step step = state.step(now, refused);
        if (step.due() != ScheduleState.NEVER && step.due() == refused && Math.abs(now - refusedAt) < RETRY_MILLIS) {
            return;
        }
        boolean doubtful = step.state().cursor() < state.cursor() && clock.isDisputed();
        if (!step.state().equals(state) && !doubtful) {
            commit(stored, step, now);
        }
        if (!state.paused()) {
            var unused =
                    store.offer(state.definition(), now); // reports an unsuitable target before the next occurrence
        }
        report(SetupProblem.Kind.SCHEDULE_BLOCKED, null);
    }

    private void declare(ScheduleStore.Stored stored, ScheduleState state) {
        if (stored.state().isDeleted()) {
            store.prepareNew();
        }
        if (store.commit(stored, new ScheduleState.Step(state, ScheduleState.NEVER))) {
            LOG.info("event=schedule_declared schedule={}: it runs at {}", own.name, state.definition());
        }
    }

    private void commit(ScheduleStore.Stored stored, ScheduleState.Step step, long now) {
        try {
            if (!store.commit(stored, step)) {
                return;
            }
        } catch (NoQuorumException | NodeClosedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            refused = step.due();
            refusedAt = now;
            ScheduleState marked = stored.state().refusing(refused);
            if (!marked.equals(stored.state())) {
                var unused = store.commit(stored, new ScheduleState.Step(marked, ScheduleState.NEVER));
            }
            throw e;
        }
        Instant before = Instant.ofEpochMilli(stored.state().cursor());
        Instant after = Instant.ofEpochMilli(step.state().cursor());
        if (after.isBefore(before)) {
            LOG.warn(
                    "event=schedule_clock_set_back schedule={}: it had reached {}, and continues from {}",
                    own.name,
                    before,
                    after);
        } else if (step.due() != stored.state().nextAfter(stored.state().cursor())) {
            LOG.warn(
                    "event=schedule_omitted schedule={}: of its occurrences after {} and up to {}, {} offered",
                    own.name,
                    before,
                    after,
                    step.due() == ScheduleState.NEVER ? "none is" : "only the last is");
        }
    }

    private String difference(ScheduleState state) {
        Definition effective = state.definition();
        String nodes = state.declared().entrySet().stream()
                .filter(each -> each.getValue().equals(effective.digest))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        return (own.toString().equals(effective.toString())
                        ? "is declared with another element"
                        : "is declared as " + own)
                + ", but the definition of " + nodes + " is in effect: " + effective;
    }

    /** Sets or clears a problem, and logs its beginning. */
    private void report(SetupProblem.Kind kind, @Nullable String predicate) {
        if (predicate == null) {
            problems.remove(kind);
            return;
        }
        String detail = Printable.message("schedule " + own.name + " " + predicate);
        if (problems.put(kind, detail) == null) {
            LOG.warn("event={} schedule={}: {}", kind.name().toLowerCase(Locale.ROOT), own.name, detail);
        }
    }

    Stream<SetupProblem> problems() {
        return problems.entrySet().stream()
                .map(each -> new SetupProblem(each.getKey(), "schedule", own.name, each.getValue()));
    }

    /** The first occurrence after the last {@link #run}; {@link Long#MAX_VALUE} if none is known. */
    long nextDue() {
        return nextDue;
    }
}
