package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Finding.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Narrows the interval in which each call took effect. A value is written before it is observed and observed before it
 * is replaced, and a session's writes keep their order across all queues and maps. These conditions are necessary, so a
 * call with an empty interval is an anomaly.
 */
final class IntervalAnalysis {
    private record Edge(TimedCall before, TimedCall after) {}

    private final List<TimedCall> all = new ArrayList<>();
    private final Map<Long, Call> writeCalls = new HashMap<>();
    private final Map<Long, String> places = new HashMap<>();
    private final Map<Long, TimedCall> writers = new HashMap<>();
    private final List<Edge> edges = new ArrayList<>();
    private final Collection<List<TimedCall>> sessions;
    private final List<Finding> findings = new ArrayList<>();

    IntervalAnalysis(History history) {
        Map<String, List<TimedCall>> bySession = new LinkedHashMap<>();
        for (Call call : history.calls()) {
            for (TimedCall.Observation written : TimedCall.attemptedWrites(call)) {
                long value = written.value();
                if (value < 1 || writeCalls.put(value, call) != null) {
                    throw new IllegalArgumentException("value " + value + " is reused in call " + call.number());
                }
                places.put(value, written.place());
            }
            if (TimedCall.isRelevant(call)) {
                TimedCall timed = new TimedCall(call);
                all.add(timed);
                timed.written().forEach(value -> writers.put(value, timed));
                bySession
                        .computeIfAbsent(call.session(), s -> new ArrayList<>())
                        .add(timed);
            }
        }
        sessions = bySession.values();
    }

    /** Narrows all intervals and returns the anomalies. */
    List<Finding> narrow() {
        orderWritesFirst();
        if (findings.isEmpty()) {
            propagate(false);
            reportEmpty(Kind.INVENTED);
        }
        if (findings.isEmpty()) {
            orderReplacements();
            propagate(false);
            reportEmpty(Kind.STALE_READ);
        }
        if (findings.isEmpty()) {
            propagate(true);
            reportEmpty(Kind.SESSION_ORDER);
        }
        all.removeIf(call -> call.earliest > call.latest); // an uncertain call with an empty interval was not executed
        return findings;
    }

    /** The calls on a queue or map, in invocation order. */
    List<TimedCall> of(String name) {
        return all.stream()
                .filter(call -> call.call.operation().name().equals(name))
                .toList();
    }

    /** If a value was observed, its write took effect, and did so before the observation. */
    private void orderWritesFirst() {
        for (TimedCall call : all) {
            for (TimedCall.Observation observation : call.observations()) {
                long value = observation.value();
                TimedCall writer = writers.get(value);
                if (writer == null || !observation.place().equals(places.get(value))) {
                    Call by = writeCalls.get(value);
                    report(
                            Kind.INVENTED,
                            call,
                            "value " + value + " was "
                                    + (by == null ? "never written" : "written by " + new TimedCall(by)));
                } else if (writer != call) {
                    writer.certain = true;
                    edges.add(new Edge(writer, call));
                }
            }
        }
    }

    /** Every observation of a map value precedes its replacement. */
    private void orderReplacements() {
        Map<Long, TimedCall> replacers = new HashMap<>();
        for (TimedCall call : all) {
            if (call.call.outcome() instanceof Previous previous && previous.done() && previous.value() != 0) {
                TimedCall other = replacers.put(previous.value(), call);
                if (other != null) {
                    report(Kind.LOST_UPDATE, call, "value " + previous.value() + " was replaced already by " + other);
                }
            }
        }
        for (TimedCall call : all) {
            for (long value : call.seen()) {
                TimedCall replacer = replacers.get(value);
                if (replacer != null && replacer != call) {
                    edges.add(new Edge(call, replacer));
                }
            }
        }
    }

    private void propagate(boolean withSessions) {
        boolean changed = true;
        while (changed) {
            changed = false;
            for (Edge edge : edges) {
                changed |= raise(edge.after, edge.before.earliest);
                changed |= lower(edge.before, edge.after.latest);
            }
            if (withSessions) {
                for (List<TimedCall> session : sessions) {
                    changed |= applySessionOrder(session);
                }
            }
        }
    }

    /** Applies the session order of {@link TimedCall#isBefore}. */
    private static boolean applySessionOrder(List<TimedCall> session) {
        boolean changed = false;
        long earliest = Long.MIN_VALUE; // lower bound for the calls that follow
        long earliestWrite = Long.MIN_VALUE;
        for (TimedCall call : session) {
            if (call.ordered) {
                changed |= raise(call, call.write ? earliestWrite : earliest);
                earliestWrite = call.certain && call.write ? Math.max(earliestWrite, call.earliest) : earliestWrite;
                earliest = call.answered && call.write ? Math.max(earliest, call.earliest) : earliest;
            }
        }
        long latest = Call.NEVER;
        long latestWrite = Call.NEVER;
        for (int i = session.size() - 1; i >= 0; i--) {
            TimedCall call = session.get(i);
            if (call.ordered) {
                changed |= call.write && lower(call, call.answered ? latest : latestWrite);
                latest = call.certain ? Math.min(latest, call.latest) : latest;
                latestWrite = call.certain && call.write ? Math.min(latestWrite, call.latest) : latestWrite;
            }
        }
        return changed;
    }

    private static boolean raise(TimedCall call, long earliest) {
        boolean changed = call.earliest < earliest;
        call.earliest = Math.max(call.earliest, earliest);
        return changed;
    }

    private static boolean lower(TimedCall call, long latest) {
        boolean changed = call.latest > latest;
        call.latest = Math.min(call.latest, latest);
        return changed;
    }

    private void reportEmpty(Kind kind) {
        for (TimedCall call : all) {
            if (call.certain && call.earliest > call.latest) {
                report(
                        kind,
                        call,
                        "it cannot have taken effect: not before " + call.earliest + " and not after " + call.latest
                                + " ns, according to the results of other calls");
            }
        }
    }

    private void report(Kind kind, TimedCall call, String text) {
        findings.add(new Finding(kind, call.place(), call + ": " + text));
    }
}
