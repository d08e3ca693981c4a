package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.Flag;
import io.ngrid.simulation.check.Call.NotExecuted;
import io.ngrid.simulation.check.Call.Offer;
import io.ngrid.simulation.check.Call.Outcome;
import io.ngrid.simulation.check.Call.Poll;
import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Call.Put;
import io.ngrid.simulation.check.Call.PutAll;
import io.ngrid.simulation.check.Call.Unknown;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A call with the interval in which it took effect, if it did. {@link IntervalAnalysis} narrows the interval. */
final class TimedCall {
    /**
     * A value that was read or written.
     *
     * @param place name of the queue, or of the map and key
     * @param version its version, or 0 if it has none or the call does not reveal it
     */
    record Observation(String place, long value, long version) {}

    final Call call;
    final boolean write;
    /** Whether the call is subject to session order. Blocking calls are not. */
    final boolean ordered;

    /** Whether the client learned the outcome. */
    final boolean answered;

    long earliest;
    long latest;
    /** Whether the call certainly took effect. */
    boolean certain;

    private @Nullable List<Long> written;
    private @Nullable List<Long> seen;

    TimedCall(Call call) {
        this.call = call;
        Call.Operation operation = call.operation();
        this.write = operation.writes();
        this.ordered =
                !(operation instanceof Poll poll && poll.waits() || operation instanceof Offer offer && offer.waits());
        this.answered = !(call.outcome() instanceof Unknown);
        this.certain = answered;
        this.earliest = call.invokedNanos();
        // a call with an unknown outcome may still be in flight
        this.latest = certain ? call.returnedNanos() : Call.NEVER;
    }

    /** Whether a call is relevant to the checks. */
    static boolean isRelevant(Call call) {
        return !(call.outcome() instanceof NotExecuted
                || call.outcome() instanceof Unknown && !new TimedCall(call).write);
    }

    /** The values that the call wrote if it took effect. */
    List<Long> written() {
        if (written == null) {
            written = toBeWritten();
        }
        return written;
    }

    private List<Long> toBeWritten() {
        Outcome outcome = call.outcome();
        if (outcome instanceof Flag flag && !flag.done() || outcome instanceof Previous previous && !previous.done()) {
            return List.of();
        }
        return values(attemptedWrites(call));
    }

    /** The values that a call attempts to write. */
    static List<Observation> attemptedWrites(Call call) {
        String name = call.operation().name();
        if (call.operation() instanceof Offer offer) {
            return offer.values().stream()
                    .map(value -> new Observation(name, value, 0))
                    .toList();
        }
        if (call.operation() instanceof PutAll all) {
            return IntStream.range(0, all.keys().size())
                    .mapToObj(i -> new Observation(
                            place(name, all.keys().get(i)), all.values().get(i), 0))
                    .toList();
        }
        return call.operation() instanceof Put put
                ? List.of(new Observation(place(name, put.key()), put.value(), 0))
                : List.of();
    }

    /** The values that the call returned. */
    List<Long> seen() {
        if (seen == null) {
            seen = call.outcome() instanceof Call.Values values ? values.values() : values(observations());
        }
        return seen;
    }

    /** The values that the call returned, with their places and versions. */
    List<Observation> observations() {
        Outcome outcome = call.outcome();
        String name = call.operation().name();
        if (outcome instanceof Call.Values values) {
            return values.values().stream()
                    .map(value -> new Observation(name, value, 0))
                    .toList();
        }
        if (outcome instanceof Call.Entries entries) {
            return entries.entries().stream()
                    .map(entry -> new Observation(place(name, entry.key()), entry.value(), entry.version()))
                    .toList();
        }
        if (outcome instanceof Previous previous) {
            return observation(previous.value(), previous.version());
        }
        return outcome instanceof Call.Value found ? observation(found.value(), found.version()) : List.of();
    }

    private List<Observation> observation(long value, long version) {
        return value == 0 ? List.of() : List.of(new Observation(place(), value, version));
    }

    private static List<Long> values(List<Observation> sights) {
        return sights.stream().map(Observation::value).toList();
    }

    /** Name of the queue or map, including the key of a single-key call. */
    String place() {
        Call.Operation operation = call.operation();
        if (operation instanceof Put put) {
            return place(put.name(), put.key());
        }
        if (operation instanceof Call.Get get) {
            return place(get.name(), get.key());
        }
        return operation instanceof Call.Remove remove ? place(remove.name(), remove.key()) : operation.name();
    }

    static String place(String map, String key) {
        return map + "/" + key;
    }

    /** A copy with another operation and outcome, used to project the call onto one key. */
    TimedCall as(Call.Operation operation, Outcome outcome) {
        TimedCall part = new TimedCall(
                new Call(call.number(), call.session(), operation, call.invokedNanos(), call.returnedNanos(), outcome));
        part.earliest = earliest;
        part.latest = latest;
        part.certain = certain;
        return part;
    }

    /**
     * Whether this call took effect before another, if both did, either by real time or by session order. A read waits
     * for the earlier writes of its session unless they were abandoned.
     */
    boolean isBefore(TimedCall other) {
        return latest < other.earliest
                || write
                        && ordered
                        && other.ordered
                        && (answered || other.write)
                        && call.number() < other.call.number()
                        && call.session().equals(other.call.session());
    }

    @Override
    public String toString() {
        String returned = call.returnedNanos() == Call.NEVER ? "never" : Long.toString(call.returnedNanos());
        return "#" + call.number() + " " + call.session() + " " + call.operation() + " -> " + call.outcome() + " at "
                + call.invokedNanos() + ".." + returned;
    }
}
