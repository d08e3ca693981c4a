package io.ngrid.simulation;

import static io.ngrid.simulation.Text.bytes;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Schedule;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * All nodes advance one {@link ScheduleState}, with the atomic step of {@code ScheduleStore} [Q53]. Unlike real nodes,
 * they neither catch up before they read nor compare their clocks, because the guarantee must depend on neither.
 *
 * <p>The nodes have stale reads, jumping clocks, differing or closed definitions, and pauses. Each write must offer or
 * drop the latest occurrence that it passes.
 */
final class ScheduleWorkload {
    private static final String NAME = "report";
    private static final String CLUSTER = "simulated";
    private static final long START_MILLIS =
            Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    private static final long SMALL_JUMP_MILLIS = Duration.ofMinutes(5).toMillis();
    private static final long LARGE_JUMP_MILLIS = Duration.ofDays(3_650).toMillis();

    /** A minute of the schedule lasts 300 ms of virtual time. */
    private static final long NANOS_PER_WALL_MILLI = 5_000;

    private static final List<Definition> DEFINITIONS = List.of(
            definition("* * * * *", Schedule.Missed.ONCE),
            definition("* * * * *", Schedule.Missed.SKIP),
            definition("*/2 * * * *", Schedule.Missed.ONCE));

    private enum Operator {
        NONE,
        PAUSE,
        RESUME,
        DELETE,
        /** The other nodes have closed their registrations. */
        CLOSE_OTHERS
    }

    private final SimulatedCluster cluster;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final Map<SimulatedNode, Definition> definitions = new HashMap<>();
    private final Map<SimulatedNode, Long> clockErrorsMillis = new HashMap<>();

    ScheduleWorkload(SimulatedCluster cluster, CoordinationCalls calls, SplittableRandom random) {
        this.cluster = cluster;
        this.calls = calls;
        this.random = random;
    }

    private static Definition definition(String cron, Schedule.Missed missed) {
        return Definition.of(
                new Schedule(NAME, cron, ZoneOffset.UTC, missed),
                new AtomicPart.OfferWithOptions(ScheduleMonitor.QUEUE, bytes("job"), OfferOptions.NONE));
    }

    long correctMillis() {
        return START_MILLIS + cluster.time().now() / NANOS_PER_WALL_MILLI;
    }

    void actWithFaults(SimulatedNode node) {
        switch (random.nextInt(40)) {
            case 0 -> definitions.remove(node); // its file is edited
            case 1 -> clockErrorsMillis.put(node, random.nextBoolean() ? LARGE_JUMP_MILLIS : -LARGE_JUMP_MILLIS);
            case 2, 3, 4 -> clockErrorsMillis.put(node, random.nextLong(-SMALL_JUMP_MILLIS, SMALL_JUMP_MILLIS));
            case 5, 6, 7, 8 -> clockErrorsMillis.remove(node);
            default -> {}
        }
        Operator operator = switch (random.nextInt(50)) {
            case 0 -> Operator.PAUSE;
            case 1 -> Operator.DELETE;
            case 2, 3 -> Operator.CLOSE_OTHERS;
            default -> random.nextInt(4) == 0 ? Operator.RESUME : Operator.NONE;
        };
        act(
                node,
                random.nextInt(5) == 0 ? random.nextInt(100) : 0,
                correctMillis() + clockErrorsMillis.getOrDefault(node, 0L),
                operator);
    }

    /** The nodes' definitions still differ. */
    void actWithoutFaults(SimulatedNode node) {
        act(node, 0, correctMillis(), Operator.RESUME);
    }

    private void act(SimulatedNode node, int staleEntries, long now, Operator operator) {
        long applied = Objects.requireNonNull(node.state()).appliedIndex();
        StoredValue stored =
                cluster.monitor().states.at(Math.max(0, applied - staleEntries)).value(Schedules.MAP, bytes(NAME));
        Definition own =
                definitions.computeIfAbsent(node, absent -> DEFINITIONS.get(random.nextInt(DEFINITIONS.size())));
        ScheduleState before =
                stored == null ? ScheduleState.create(CLUSTER, own) : ScheduleState.decode(NAME, stored.value());
        ScheduleState declared = before.declaredBy(node.toString(), own, now);
        ScheduleState edited = switch (operator) {
            case NONE -> declared;
            case PAUSE, RESUME -> declared.withPaused(operator == Operator.PAUSE, now);
            case DELETE -> declared.withoutNodes(declared.nodes());
            case CLOSE_OTHERS -> declared.isNew(own) ? declared.replacedBy(own, now) : declared;
        };
        ScheduleState.Step step = edited.equals(before)
                ? before.step(now, ScheduleState.NEVER)
                : new ScheduleState.Step(edited, ScheduleState.NEVER);
        cluster.monitor()
                .require(
                        step.due() == ScheduleState.NEVER || (!before.paused() && step.due() <= now),
                        "[Q53]",
                        () -> "at " + now + ", " + before + " offers " + step.due());
        if (!step.state().equals(before)) {
            ScheduleState.Step written = new ScheduleState.Step(before.after(step, now), step.due());
            requireNothingVanishes(before, written, now);
            calls.write(
                    node,
                    commit(stored == null ? 0 : stored.version(), written),
                    result -> {
                        if (result instanceof Result.Step outcome) {
                            recordCases(before, written, outcome.verdict());
                        }
                    },
                    () -> {});
        }
    }

    /** Computes the occurrences independently. */
    private void requireNothingVanishes(ScheduleState before, ScheduleState.Step step, long now) {
        ScheduleView old = before.view(now, true);
        ScheduleView next = step.state().view(now, true);
        if (old.paused() || old.nodes().isEmpty()) {
            return;
        }
        InvariantMonitor monitor = cluster.monitor();
        if (step.due() == ScheduleState.NEVER
                && !next.paused()
                && !before.definition().equals(step.state().definition())
                && old.cron().equals(next.cron())) {
            monitor.require(
                    step.state().cursor() == before.cursor(),
                    "[Q53]",
                    () -> "an edit that keeps the times moves " + before + " to " + step.state());
        }
        long period = Duration.ofMinutes(old.cron().startsWith("*/2") ? 2 : 1).toMillis();
        long reached = next.nodes().isEmpty() ? now : step.state().cursor();
        long latest = reached / period * period - (step.due() == ScheduleState.NEVER ? 0 : period);
        monitor.require(
                latest <= before.cursor() || latest == next.lastDroppedMillis() || before.hasPassed(latest),
                "[Q53]",
                () -> "the occurrence of " + latest + " is neither offered nor dropped between " + before + " and "
                        + step.state());
    }

    /** A deleted state gets no time to live, because the guarantee ends with the state, and downtime in a run can last days. */
    private static Action commit(long version, ScheduleState.Step step) {
        List<Action> parts = new ArrayList<>();
        parts.add(new MapAction.Put(Schedules.MAP, bytes(NAME), step.state().encode(), MapAction.Condition.ALWAYS, 0));
        if (step.due() != ScheduleState.NEVER) {
            AtomicPart.OfferWithOptions offer = step.state().definition().offer(step.due(), "bytes");
            parts.add(OptionActions.offer(offer.queue(), offer.element(), offer.options()));
        }
        return new CompositeAction.Atomically(
                List.of(new CompositeAction.Condition(Schedules.MAP, bytes(NAME), version)), parts);
    }

    private void recordCases(ScheduleState before, ScheduleState.Step step, Result.Verdict verdict) {
        InvariantMonitor monitor = cluster.monitor();
        ScheduleState after = step.state();
        if (step.due() != ScheduleState.NEVER) {
            if (verdict == Result.Verdict.CHANGED) {
                monitor.reached(CoordinationCase.OCCURRENCE_LOST_RACE);
            } else if (Set.copyOf(after.declarations().byNode().values()).size() > 1) {
                monitor.reached(CoordinationCase.SCHEDULE_DIFFERS);
            }
        } else if (verdict == Result.Verdict.DONE) {
            if (after.last().dropped() != before.last().dropped()) {
                monitor.reached(CoordinationCase.OCCURRENCE_DROPPED);
            }
            if (after.paused()) {
                monitor.reached(CoordinationCase.SCHEDULE_PAUSED);
            } else if (after.cursor() < before.cursor()) {
                monitor.reached(CoordinationCase.SCHEDULE_CLOCK_SET_BACK);
            } else if (after.cursor() > before.cursor()
                    && monitor.schedule.offeredBetween(after.cursor(), after.cursor()) > 0) {
                monitor.reached(CoordinationCase.OCCURRENCE_OMITTED_AS_OFFERED);
            }
        }
    }
}
