package io.ngrid.node.schedule;

import io.ngrid.api.Schedule;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.view.ScheduleView;
import java.util.List;
import java.util.Set;

/**
 * The replicated state of one schedule, and all rules for changing it [Q53]. Pure: times are arguments, in epoch
 * milliseconds. A change is written only if the stored state is still the one from which it was derived.
 *
 * <p>The cursor passes an occurrence only if that is offered with the same write, is due during a pause or a deletion, or is
 * {@linkplain #droppedBy dropped}.
 *
 * @param cluster the cluster that wrote it; another one indicates an offline restore or a forced recovery
 * @param definition the definition in effect, which every node uses
 * @param declarations what each node has declared. Without any node, the schedule counts as deleted
 * @param paused while it is set, a {@link #step} offers nothing. Pausing and resuming move the cursor to the current time
 * @param position the cursor, which moves back only if a clock does, and the offered times, which keep an occurrence from being offered again then
 * @param last the latest offer and drop. They are only reported, and no {@link #step} depends on them
 */
public record ScheduleState(
        String cluster,
        Definition definition,
        Declarations declarations,
        boolean paused,
        Position position,
        LastRuns last) {
    /** Stands for no time. */
    public static final long NEVER = 0;
    /** A longer delay counts as downtime, and a larger difference between clocks as an error. */
    static final long TOLERANCE_MILLIS = 60_000;

    private static final int FIRST_FORMAT = 1;
    /** Adds the dialect, the superseded definitions and the last dropped occurrence. */
    private static final int HISTORY_FORMAT = 2;

    /**
     * The next state, which may equal the current one.
     *
     * @param due the occurrence that must be offered atomically with it, or {@link #NEVER}
     */
    public record Step(ScheduleState state, long due) {}

    /** A schedule that no node has declared yet. */
    public static ScheduleState create(String cluster, Definition definition) {
        return new ScheduleState(cluster, definition, Declarations.NONE, false, Position.START, LastRuns.NONE);
    }

    /** The nodes that have declared the schedule, whether or not they still run it. */
    public Set<String> nodes() {
        return declarations.byNode().keySet();
    }

    /** The old cluster may have offered any occurrence since the backup, so a restored schedule counts as deleted until it is declared. */
    public ScheduleState inCluster(String current) {
        return current.equals(cluster)
                ? this
                : new ScheduleState(current, definition, declarations.without(nodes()), paused, position, last);
    }

    /**
     * Records a node's definition. It takes effect if that node has just changed it, or if no node declares the one in effect.
     * Nodes that merely differ therefore never reset the schedule, in whichever order they start.
     */
    public ScheduleState declaredBy(String node, Definition own, long now) {
        ScheduleState recorded = with(declarations.with(node, own));
        boolean replaces = !own.digest.equals(definition.digest)
                && (declarations.isEdit(node, own, definition)
                        || recorded.declarations.nodesOf(definition).isEmpty());
        if (isDeleted()) {
            return recorded.replacedBy(own, now).with(position.movedTo(now));
        }
        return replaces ? recorded.replacedBy(own, now) : recorded;
    }

    /** Whether the cluster has run the expression of a definition, or a node has declared that definition. */
    boolean knows(Definition own) {
        return definition.occurrences.isSameAs(own.occurrences)
                || declarations.superseded().contains(own.unorderedDigest)
                || declarations.byNode().values().stream()
                        .anyMatch(declared -> declared.unorderedDigest().equals(own.unorderedDigest));
    }

    /** Whether a definition is neither in effect nor superseded. Only such a one may replace a definition that no node runs. */
    public boolean isNew(Definition own) {
        return !own.digest.equals(definition.digest) && !declarations.hasSuperseded(own);
    }

    /** Puts a definition into effect. An occurrence that is due remains so, unless the times change. */
    public ScheduleState replacedBy(Definition next, long now) {
        return new ScheduleState(
                cluster,
                next,
                declarations.replacing(definition, next),
                paused,
                next.occurrences.isSameAs(definition.occurrences) ? position : position.movedTo(now),
                last);
    }

    public ScheduleState withoutNodes(Set<String> nodes) {
        return with(declarations.without(nodes));
    }

    boolean isDeleted() {
        return nodes().isEmpty();
    }

    public ScheduleState withPaused(boolean pause, long now) {
        return pause == paused
                ? this
                : new ScheduleState(cluster, definition, declarations, pause, position.movedTo(now), last);
    }

    /** Records an additional run, which affects no occurrence. */
    ScheduleState runAt(long now) {
        return with(last.offering(now, now));
    }

    /**
     * Decides what to do now.
     *
     * @param refused an occurrence whose refusal a full disk may have kept out of this state
     */
    public Step step(long now, long refused) {
        if (paused) {
            return new Step(this, NEVER);
        }
        if (cursor() - now > TOLERANCE_MILLIS) { // a clock was set back
            return new Step(with(position.movedTo(now)), NEVER);
        }
        long first = definition.occurrences.next(cursor());
        if (first > now) {
            return new Step(this, NEVER);
        }
        long due = definition.occurrences.latest(first, now);
        boolean missed = now - due > TOLERANCE_MILLIS && due != refused && due != position.refused();
        boolean skipped = missed
                && (definition.missed == Schedule.Missed.SKIP
                        || position.wasLastBeforeRewind(due, definition.occurrences));
        return skipped || position.offered().containing(due) != null
                ? new Step(with(position.movedTo(due)), NEVER)
                : new Step(with(position.offering(due, definition.occurrences)).with(last.offering(due, now)), due);
    }

    /** The latest occurrence that is due in this state, and that a step gives up without an offer; {@link #NEVER} if there is none. */
    public long droppedBy(Step step, long now) {
        if (paused || isDeleted()) {
            return NEVER;
        }
        long reached = step.state().isDeleted() ? now : step.state().cursor();
        long until = reached == step.due() ? reached - 1 : reached;
        long first = nextAfter(cursor());
        while (first <= until) {
            long latest = definition.occurrences.latest(first, until);
            OfferedTimes.Range offered = position.offered().containing(latest);
            if (offered == null) {
                return hasPassed(latest) ? NEVER : latest;
            }
            until = offered.first() - 1;
        }
        return NEVER;
    }

    /** Whether an occurrence after the cursor had already been reached when a clock was set back. */
    public boolean hasPassed(long due) {
        return position.offered().containing(due) != null || position.wasLastBeforeRewind(due, definition.occurrences);
    }

    /** The state to store for a step from this one, which includes the occurrence that it drops. */
    public ScheduleState after(Step step, long now) {
        long dropped = droppedBy(step, now);
        ScheduleState next = step.state();
        return dropped == NEVER ? next : next.with(next.last.dropping(dropped, step.due() == NEVER ? now : NEVER));
    }

    /** Records that an occurrence was refused, and is therefore not missed, however late it is. */
    ScheduleState refusing(long due) {
        return with(position.refusing(due));
    }

    private ScheduleState with(Declarations changed) {
        return new ScheduleState(cluster, definition, changed, paused, position, last);
    }

    private ScheduleState with(Position changed) {
        return new ScheduleState(cluster, definition, declarations, paused, changed, last);
    }

    private ScheduleState with(LastRuns changed) {
        return new ScheduleState(cluster, definition, declarations, paused, position, changed);
    }

    public long cursor() {
        return position.cursor();
    }

    /** The first occurrence after a time that has not been offered, or {@link Occurrences#END}. */
    long nextAfter(long millis) {
        long next = definition.occurrences.next(millis);
        OfferedTimes.Range range = position.offered().containing(next);
        return range == null ? next : nextAfter(range.last());
    }

    /** Whether the coming occurrence is omitted, because it was offered before a clock was set back. */
    boolean omitsNext(long now) {
        return !paused && position.offered().containing(definition.occurrences.next(now + TOLERANCE_MILLIS)) != null;
    }

    public ScheduleView view(long now, boolean hasSuitableTarget) {
        long next = paused ? Occurrences.END : nextAfter(cursor());
        return new ScheduleView(
                definition.name,
                definition.occurrences.fields().text(),
                Value.word(definition.occurrences.fields().dialect()),
                definition.occurrences.zone().getId(),
                definition.target,
                Value.word(definition.missed),
                paused,
                last.due(),
                last.offeredAt(),
                last.dropped(),
                next == Occurrences.END ? NEVER : next,
                next < now - TOLERANCE_MILLIS,
                !paused && last.lacksRun(now),
                !paused && (!hasSuitableTarget || position.refused() > cursor()),
                List.copyOf(nodes()));
    }

    public byte[] encode() {
        return ByteWriter.encode(out -> {
            out.u8(HISTORY_FORMAT);
            out.string(cluster);
            definition.write(out);
            declarations.write(out);
            out.bool(paused);
            position.write(out);
            last.write(out);
        });
    }

    /** Throws a {@link RuntimeException} if the value is malformed, or has a time zone that this JDK lacks. */
    public static ScheduleState decode(String name, byte[] value) {
        boolean history = value.length > 0 && value[0] != FIRST_FORMAT;
        ByteReader in = new ByteReader(value);
        in.version("schedule", history ? HISTORY_FORMAT : FIRST_FORMAT);
        return new ScheduleState(
                in.string(),
                Definition.read(name, in, history),
                Declarations.read(in, history),
                in.bool(),
                Position.read(in),
                LastRuns.read(in, history));
    }
}
