package io.ngrid.simulation;

import static io.ngrid.simulation.Text.text;

import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Mirrors the held entries on one node, across restarts. Checks each kind, previous value and report of having caught up [L3]. */
final class EventCheckingListener implements MapWatch.Sink {
    private static final String RULE = "[L3]";
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final InvariantMonitor monitor;
    private final CoordinationCalls calls;
    private final SimulatedNode node;
    private final Map<String, String> mirror = new HashMap<>();
    private final Map<String, Long> mirroredAt = new HashMap<>();
    private MapWatch.@Nullable Subscription subscription;
    private int starts;
    private boolean resumed;

    /** The index of a linearizable read after subscribing. */
    private long readIndex = UNKNOWN;

    private boolean awaitsCaughtUp;

    EventCheckingListener(InvariantMonitor monitor, CoordinationCalls calls, SimulatedNode node) {
        this.monitor = monitor;
        this.calls = calls;
        this.node = node;
    }

    /** Consumes the pending changes. */
    void listen() {
        MapWatch.Subscription current = subscription == null || starts != node.starts() ? subscribe() : subscription;
        if (readIndex == UNKNOWN) {
            calls.readIndex(node, read -> {
                if (current.equals(subscription) && readIndex == UNKNOWN) {
                    readIndex = read.index();
                    current.reportCaughtUpFrom(readIndex);
                }
            });
        }
        long before = current.index();
        try {
            current.deliverPending();
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
        long index = current.index();
        checkMirror(index);
        monitor.require(
                !awaitsCaughtUp || index == before || index < readIndex,
                RULE,
                () -> "a listener on " + node + " has caught up at " + index + " without a report");
    }

    private MapWatch.Subscription subscribe() {
        long after = subscription == null ? 0 : subscription.index();
        starts = node.starts();
        resumed = after > 0;
        readIndex = UNKNOWN;
        awaitsCaughtUp = true;
        subscription = node.maps().subscribe(HeldEntryMonitor.MAP, after, this);
        return subscription;
    }

    @Override
    public boolean needsPreviousValues() {
        return true;
    }

    @Override
    public void accept(MapChange change) {
        if (change.key() == null) {
            mirror.clear();
            return;
        }
        HeldEntryMonitor.Event event = HeldEntryMonitor.Event.of(change);
        String mirrored = Objects.requireNonNullElse(
                change.value() == null ? mirror.remove(event.key()) : mirror.put(event.key(), event.value()),
                Text.ABSENT);
        boolean later = change.index() > mirroredAt.getOrDefault(event.key(), 0L);
        mirroredAt.put(event.key(), change.index());
        List<HeldEntryMonitor.Event> committed = monitor.heldEntries.eventsAt(change.index());
        monitor.require(
                committed.stream().anyMatch(cause -> isConsistent(event, cause, mirrored, later)),
                RULE,
                () -> "a listener on " + node + " that has '" + mirrored + "' receives " + event + " for " + committed);
        switch (event.kind()) {
            case ADDED -> {}
            case UPDATED -> monitor.reached(CoordinationCase.EVENT_UPDATED);
            case REMOVED -> monitor.reached(CoordinationCase.EVENT_REMOVED);
            case EXPIRED -> monitor.reached(CoordinationCase.EVENT_EXPIRED);
            case ADDED_OR_UPDATED, REMOVED_OR_EXPIRED -> {
                awaitsCaughtUp = true;
                monitor.reached(CoordinationCase.EVENT_MERGED);
            }
        }
    }

    /** A put of the mirrored value is a repetition or a renewal, unless a later log entry has put it again, as a recovery does. */
    private static boolean isConsistent(
            HeldEntryMonitor.Event event, HeldEntryMonitor.Event cause, String mirrored, boolean later) {
        boolean putsNewValue =
                !event.value().isEmpty() && (later || !event.value().equals(mirrored));
        boolean knowsPrevious = event.previous().equals(mirrored);
        return event.key().equals(cause.key())
                && event.value().equals(cause.value())
                && switch (event.kind()) {
                    case ADDED -> putsNewValue && knowsPrevious && mirrored.isEmpty();
                    case UPDATED -> putsNewValue && knowsPrevious && !mirrored.isEmpty();
                    case REMOVED, EXPIRED -> knowsPrevious && event.kind() == cause.kind();
                    case ADDED_OR_UPDATED -> putsNewValue && event.previous().isEmpty();
                    case REMOVED_OR_EXPIRED ->
                        event.value().isEmpty() && event.previous().isEmpty();
                };
    }

    @Override
    public void caughtUp(long index) {
        monitor.require(
                index >= readIndex,
                RULE,
                () -> "a listener on " + node + " counts as caught up at " + index + ", before " + readIndex);
        checkMirror(index);
        awaitsCaughtUp = false;
        if (resumed) {
            monitor.reached(CoordinationCase.CAUGHT_UP_AFTER_RESTART);
        }
    }

    private void checkMirror(long index) {
        Map<String, String> expected = new HashMap<>();
        MapState map = monitor.states.at(index).map(HeldEntryMonitor.MAP);
        if (map != null) {
            for (var entry : map.entries()) {
                expected.put(text(entry.getKey().bytes()), text(entry.getValue().value()));
            }
        }
        monitor.require(
                mirror.equals(expected),
                RULE,
                () -> "a listener on " + node + " has " + mirror + " at index " + index + ", expected " + expected);
    }
}
