package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Checks locks in the committed log [Q29]: tokens rise, a lease is never cut short, a broken one is never renewed, and
 * only the current holder renews, releases and writes. Uses only the results of operations and their log times.
 */
final class LockMonitor {
    /** The queue to which holders write. */
    static final String LEDGER = "ledger";

    private record Grant(UUID holder, long token, long end, boolean broken) {
        Grant extended(long later) {
            return new Grant(holder, token, Math.max(end, later), broken);
        }
    }

    private final InvariantMonitor monitor;
    private final Map<String, Grant> grants = new HashMap<>();
    private long lastToken;
    private long writes;
    private long time;

    LockMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    static boolean concerns(Action action) {
        return action instanceof LockAction
                || (action instanceof CompositeAction.Atomically step
                        && step.steps().stream().anyMatch(LockMonitor::concerns));
    }

    void beforeApply(LogEntry entry) {
        long bridged = Math.min(EpochStart.bridgedBy(entry), entry.time() - time);
        if (bridged > 0) { // [T5]
            grants.replaceAll((lock, grant) -> grant.end > time ? grant.extended(grant.end + bridged) : grant);
        }
        time = entry.time();
    }

    /** Records the first result of an operation. */
    void executed(Action action, Result result) {
        if (action instanceof LockAction.Acquire acquire && result instanceof Result.Locked locked) {
            acquired(acquire, locked.token());
        } else if (action instanceof LockAction.Await wait && result instanceof Result.Locked locked) {
            awaited(wait, locked);
        } else if (action instanceof LockAction.Renew renew && result instanceof Result.Flag flag) {
            renewed(renew, flag.value());
        } else if (action instanceof LockAction.Break request && result instanceof Result.Locked locked) {
            broken(request, locked.token());
        } else if (action instanceof LockAction.Release release && result instanceof Result.Flag flag) {
            if (checkHolder(action, release.lock(), release.token(), flag.value())) {
                grants.remove(release.lock());
            }
        } else if (action instanceof CompositeAction.Atomically step && result instanceof Result.Step outcome) {
            LockAction.Check check = (LockAction.Check) step.steps().get(1);
            if (checkHolder(check, check.lock(), check.token(), outcome.verdict() == Result.Verdict.DONE)) {
                writes++;
            }
        }
    }

    /** A free lock is refused only to a caller that keeps waiting, and only for one reservation at a time [Q54]. */
    private void awaited(LockAction.Await wait, Result.Locked locked) {
        boolean reserved = locked.token() == 0
                && wait.stays()
                && locked.remainingNanos() > 0
                && locked.remainingNanos() <= LockQueue.RESERVATION_NANOS;
        if (!reserved) {
            acquired(wait.acquire(), locked.token());
        }
    }

    private void acquired(LockAction.Acquire acquire, long token) {
        Grant current = grants.get(acquire.lock());
        long end = time + acquire.leaseNanos();
        if (token == 0) {
            monitor.require(current != null, "[Q29]", () -> acquire + " was refused, but the lock is free");
        } else if (current != null && current.token == token && current.holder.equals(acquire.holder())) {
            monitor.require(!current.broken, "[Q29]", () -> acquire + " renewed the broken " + current);
            grants.put(acquire.lock(), current.extended(end));
        } else {
            monitor.require(token > lastToken, "[Q29]", () -> "token " + token + " was granted after " + lastToken);
            monitor.require(
                    current == null || time >= current.end,
                    "[Q29]",
                    () -> acquire + " was granted at " + time + ", during " + current);
            lastToken = token;
            grants.put(acquire.lock(), new Grant(acquire.holder(), token, end, false));
        }
    }

    private void renewed(LockAction.Renew renew, boolean accepted) {
        Grant current = grants.get(renew.lock());
        if (current != null && current.broken) {
            monitor.require(!accepted, "[Q29]", () -> renew + " renewed the broken " + current);
        } else if (checkHolder(renew, renew.lock(), renew.token(), accepted)) {
            grants.computeIfPresent(renew.lock(), (lock, grant) -> grant.extended(time + renew.leaseNanos()));
        }
    }

    private void broken(LockAction.Break request, long token) {
        Grant current = grants.get(request.lock());
        long target =
                request.token() == LockAction.Break.ANY_HOLDER && current != null ? current.token : request.token();
        if (checkHolder(request, request.lock(), target, token != 0)) {
            monitor.require(token == target, "[Q29]", () -> request + " broke token " + token + ", during " + current);
            grants.computeIfPresent(
                    request.lock(), (lock, grant) -> new Grant(grant.holder, grant.token, grant.end, true));
        }
    }

    /** Checks that a former holder is refused, and that the holder is not while its lease lasts. Returns {@code accepted}. */
    private boolean checkHolder(Action action, String lock, long token, boolean accepted) {
        Grant current = grants.get(lock);
        boolean isHolder = current != null && current.token == token;
        boolean isValid = isHolder && current != null && time < current.end;
        monitor.require(
                accepted ? isHolder : !isValid,
                "[Q29]",
                () -> action + " was " + (accepted ? "accepted" : "refused") + " at " + time + ", during " + current);
        return accepted;
    }

    /** Checks that refused writes had no effect. */
    void afterApply(GridState state) {
        ReadOnlyQueue ledger = state.queues().get(LEDGER).getOrNull();
        long offered = ledger == null ? 0 : ledger.offered();
        monitor.require(
                offered == writes, "[Q29]", () -> offered + " writes took effect, but " + writes + " were accepted");
    }
}
