package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.BodyChange;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The body store holds exactly the reasons that elements refer to, and the stack traces of the failures that made dead letters [Q32]. */
final class ReasonMonitor {
    /** A difference is permanent, so it need not be looked for after every entry. */
    private static final int INTERVAL = 16;

    private record Reason(long key, long number) {}

    private final InvariantMonitor monitor;
    private final Set<Reason> stored = new HashSet<>();

    /** The valid failures of the current entry. */
    private final List<DeliveryAction.Failing> failures = new ArrayList<>();

    ReasonMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    void executed(Action action, Result result) {
        if (action instanceof DeliveryAction.Failing failure && result instanceof Result.Flag valid && valid.value()) {
            failures.add(failure);
        }
    }

    void afterApply(GridState before, ApplyResult applied) {
        Map<Reason, String> traces = new HashMap<>();
        for (BodyChange change : applied.bodies()) {
            change.forEachNew((key, number, body) -> {
                if (key != StoredReasons.createdOf(key)) {
                    stored.add(new Reason(key, number));
                    traces.put(new Reason(key, number), FailureText.ofBody(body).stackTrace());
                }
            });
            change.forEachRelease(release -> {
                for (long number = release.first(); number <= release.last(); number++) {
                    stored.remove(new Reason(release.queue(), number));
                }
            });
        }
        failures.forEach(failure -> checkTrace(before, applied.state(), failure, traces));
        failures.clear();
        if (applied.state().appliedIndex() % INTERVAL == 0) {
            Set<Reason> needed = new HashSet<>();
            for (ReadOnlyQueue queue : applied.state().queues().values()) {
                queue.recordsFrom(0).forEachRemaining(element -> {
                    if (element.record().reasonNumber() != 0) {
                        needed.add(new Reason(
                                StoredReasons.key(queue), element.record().reasonNumber()));
                    }
                });
            }
            monitor.require(
                    stored.equals(needed),
                    "[Q32]",
                    () -> "the stored reasons are " + stored + ", but the elements refer to " + needed);
        }
    }

    /** @param traces what the entry has stored with each new reason or last error */
    private void checkTrace(
            GridState before, GridState after, DeliveryAction.Failing failure, Map<Reason, String> traces) {
        DeliveryRef id = failure.delivery();
        ReadOnlyQueue leased = before.queue(id.queue());
        DeliveryRecord lease = leased == null ? null : leased.record(id.sequence());
        ReadOnlyQueue queue = after.queue(id.queue());
        if (lease == null || lease.receipt() != id.receipt() || queue == null || queue.deadLetters() == null) {
            return; // a retry that got its stored result, or a queue that makes no dead letters
        }
        ReadOnlyQueue letters = after.deadLettersOf(queue);
        DeliveryRecord record = (letters.contains(id.sequence()) ? letters : queue).record(id.sequence());
        if (record != null) {
            String kept = traces.getOrDefault(new Reason(StoredReasons.key(queue), record.reasonNumber()), "");
            monitor.require(
                    kept.equals(record.deadLetter() == null ? "" : failure.stackTrace()),
                    "[Q32]",
                    () -> "the stack trace is \"" + kept + "\" after " + failure + ", for " + record);
        }
    }
}
