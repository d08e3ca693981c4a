package io.ngrid.node.schedule;

import io.ngrid.api.Schedule;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.view.ScheduleView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The replicated state of one schedule, and all rules for changing it [Q53]. Pure: times are arguments, in epoch
 * milliseconds. A change is written only if the stored state is still the one from which it was derived.
 *
 * @param cluster the cluster that wrote it; another one indicates an offline restore or a forced recovery
 * @param definition the definition in effect, which every node uses
 * @param declared the digest that each node declared last; empty if the schedule is deleted
 */
public record ScheduleState(
        String cluster,
        Definition definition,
        Map<String, UUID> declared,
        boolean paused,
        Position position,
        long lastDue,
        long lastRun) {
    /** Stands for no time. */
    public static final long NEVER = 0;
    /** A longer delay counts as downtime, and a larger difference between clocks as an error. */
    static final long TOLERANCE_MILLIS = 60_000;

    private static final int FORMAT = 1;

    /**
     * The next state, which may equal the current one.
     *
     * @param due the occurrence that must be offered atomically with it, or {@link #NEVER}
     */
    public record Step(ScheduleState state, long due) {}

    /** A schedule that no node has declared yet. */
    public static ScheduleState create(String cluster, Definition definition) {
        return new ScheduleState(cluster, definition, Map.of(), false, Position.START, NEVER, NEVER);
    }

    /** The old cluster may have offered any occurrence since the backup, so a restored schedule counts as deleted until it is declared. */
    public ScheduleState inCluster(String current) {
        return current.equals(cluster)
                ? this
                : new ScheduleState(current, definition, Map.of(), paused, position, lastDue, lastRun);
    }

    /**
     * Records a node's definition. It takes effect if that node has just changed it, or if no node declares the one in effect.
     * Nodes that merely differ therefore never reset the schedule, in whichever order they start.
     */
    public ScheduleState declaredBy(String node, Definition own, long now) {
        Map<String, UUID> all = new TreeMap<>(declared);
        UUID before = all.put(node, own.digest);
        boolean edited = before != null && !before.equals(own.digest);
        boolean starts = isDeleted()
                || (!own.digest.equals(definition.digest) && (edited || !all.containsValue(definition.digest)));
        return new ScheduleState(
                cluster,
                starts ? own : definition,
                all,
                paused,
                starts ? position.movedTo(now) : position,
                lastDue,
                lastRun);
    }

    public ScheduleState withoutNodes(Set<String> nodes) {
        Map<String, UUID> rest = new TreeMap<>(declared);
        rest.keySet().removeAll(nodes);
        return new ScheduleState(cluster, definition, rest, paused, position, lastDue, lastRun);
    }

    boolean isDeleted() {
        return declared.isEmpty();
    }

    public ScheduleState withPaused(boolean pause, long now) {
        return pause == paused
                ? this
                : new ScheduleState(cluster, definition, declared, pause, position.movedTo(now), lastDue, lastRun);
    }

    /** Records an additional run, which affects no occurrence. */
    ScheduleState runAt(long now) {
        return new ScheduleState(cluster, definition, declared, paused, position, now, now);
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
            return new Step(movedTo(now), NEVER);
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
                ? new Step(movedTo(due), NEVER)
                : new Step(
                        new ScheduleState(
                                cluster,
                                definition,
                                declared,
                                false,
                                position.offering(due, definition.occurrences),
                                due,
                                now),
                        due);
    }

    private ScheduleState movedTo(long millis) {
        return new ScheduleState(cluster, definition, declared, paused, position.movedTo(millis), lastDue, lastRun);
    }

    /** Records that an occurrence was refused, and is therefore not missed, however late it is. */
    ScheduleState refusing(long due) {
        return new ScheduleState(cluster, definition, declared, paused, position.refusing(due), lastDue, lastRun);
    }

    public long cursor() {
        return position.cursor();
    }

    /** The first occurrence after a time that has not been offered. */
    long nextAfter(long millis) {
        long next = definition.occurrences.next(millis);
        OfferedTimes.Range range = position.offered().containing(next);
        return range == null ? next : nextAfter(range.last());
    }

    /** Whether the coming occurrence is omitted, because it was offered before a clock was set back. */
    boolean omitsNext(long now) {
        return !paused && position.offered().containing(definition.occurrences.next(now + TOLERANCE_MILLIS)) != null;
    }

    public ScheduleView view(long now) {
        long next = paused ? NEVER : nextAfter(cursor());
        return new ScheduleView(
                definition.name,
                definition.occurrences.fields().text(),
                definition.occurrences.zone().getId(),
                definition.target,
                Value.word(definition.missed),
                paused,
                lastDue,
                lastRun,
                next,
                !paused && now - next > TOLERANCE_MILLIS,
                List.copyOf(declared.keySet()));
    }

    public byte[] encode() {
        return ByteWriter.encode(out -> {
            out.u8(FORMAT);
            out.string(cluster);
            definition.write(out);
            out.varint(declared.size());
            declared.forEach((node, digest) -> {
                out.string(node);
                out.uuid(digest);
            });
            out.bool(paused);
            position.write(out);
            out.varint(lastDue);
            out.varint(lastRun);
        });
    }

    /** Throws a {@link RuntimeException} if the value is malformed, or has a time zone that this JDK lacks. */
    public static ScheduleState decode(String name, byte[] value) {
        ByteReader in = new ByteReader(value);
        in.version("schedule", FORMAT);
        String cluster = in.string();
        Definition definition = Definition.read(name, in);
        Map<String, UUID> declared = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            declared.put(in.string(), in.uuid());
        }
        return new ScheduleState(cluster, definition, declared, in.bool(), Position.read(in), in.varint(), in.varint());
    }
}
