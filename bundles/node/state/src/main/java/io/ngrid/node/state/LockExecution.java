package io.ngrid.node.state;

import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import org.jspecify.annotations.Nullable;

/** Executes the actions on locks [Q29]. */
final class LockExecution {
    private final Execution execution;
    private final long now;

    LockExecution(Execution execution, long now) {
        this.execution = execution;
        this.now = now;
    }

    Result run(LockAction action) {
        return switch (action) {
            case LockAction.Check check -> execute(check);
            case LockAction.Renew renew -> execute(renew);
            case LockAction.Acquire acquire -> execute(acquire);
            case LockAction.Release release -> execute(release);
            case LockAction.Await await -> execute(await);
            case LockAction.Break breaking -> execute(breaking);
            case LockAction.RaiseTokens raise -> execute(raise);
        };
    }

    private Result execute(LockAction.Acquire action) {
        if (!isValidLease(action.leaseNanos())
                || action.lock().length() > LockAction.MAX_TEXT
                || action.owner().length() > LockAction.MAX_TEXT) {
            return Execution.invalid(
                    "a lock with a lease of " + action.leaseNanos() + " ns, or with a name or owner that is too long");
        }
        Locks locks = execution.heldLocks();
        LockState current = locks.get(action.lock());
        if (current != null && !isExpired(current)) {
            if (current.broken() || !current.holder().equals(action.holder())) {
                return new Result.Locked(0, remainingNanos(current));
            }
            execution.store(locks.with(action.lock(), current.extended(now + action.leaseNanos())));
            return new Result.Locked(current.token(), action.leaseNanos());
        }
        if (current == null && locks.byName().size() >= Locks.MAX_LOCKS) {
            locks = new Locks(locks.byName().filterValues(lock -> !isExpired(lock)), locks.lastToken());
            if (locks.byName().size() >= Locks.MAX_LOCKS) {
                return Execution.rejected(
                        Result.Reason.TOO_MANY,
                        Locks.MAX_LOCKS + " locks are held, which is the limit; release one first");
            }
        }
        long token = locks.lastToken() + 1;
        execution.markUsed();
        execution.store(locks.with(
                action.lock(),
                new LockState(
                        token,
                        action.holder(),
                        execution.caller(),
                        action.owner(),
                        action.leaseNanos(),
                        now + action.leaseNanos(),
                        false,
                        current == null ? LockQueue.EMPTY : current.queue().without(execution.caller()))));
        return new Result.Locked(token, action.leaseNanos());
    }

    private Result execute(LockAction.Await action) {
        String name = action.acquire().lock();
        String node = execution.caller();
        LockState lock = execution.heldLocks().get(name);
        if (lock == null) {
            return execute(action.acquire());
        }
        LockQueue queue =
                action.stays() ? lock.queue().with(node) : lock.queue().without(node);
        if (lock.isReleased() && action.stays()) {
            if (!queue.isTurnOf(node) && now >= queue.reservedUntil()) {
                queue = queue.without(queue.nodes().getFirst()).reservedAt(now);
            }
            execution.store(execution.heldLocks().with(name, lock.with(queue)));
            return queue.isTurnOf(node) ? execute(action.acquire()) : new Result.Locked(0, queue.reservedUntil() - now);
        }
        Result result = execute(action.acquire());
        if (result instanceof Result.Locked refused && refused.token() == 0) {
            execution.store(execution.heldLocks().with(name, lock.with(queue)));
        }
        return result;
    }

    private Result execute(LockAction.Renew action) {
        if (!isValidLease(action.leaseNanos())) {
            return Execution.invalid("a lease of " + action.leaseNanos() + " ns");
        }
        LockState lock = held(action.lock(), action.token());
        if (lock == null || lock.broken()) {
            return new Result.Flag(false);
        }
        execution.store(execution.heldLocks().with(action.lock(), lock.extended(now + action.leaseNanos())));
        return new Result.Flag(true);
    }

    private Result execute(LockAction.Release action) {
        LockState lock = held(action.lock(), action.token());
        if (lock != null) {
            Locks locks = execution.heldLocks();
            execution.store(
                    lock.queue().isEmpty()
                            ? locks.without(action.lock())
                            : locks.with(action.lock(), lock.releasedAt(now)));
        }
        return new Result.Flag(lock != null);
    }

    private Result execute(LockAction.Check action) {
        return new Result.Flag(held(action.lock(), action.token()) != null);
    }

    Result execute(LockAction.RaiseTokens action) {
        if (action.floor() < 0 || action.floor() > LockAction.MAX_TOKEN_FLOOR) {
            return Execution.invalid("a token floor of " + action.floor());
        }
        execution.markUsed();
        execution.store(execution.heldLocks().raised(action.floor()));
        return new Result.Count(execution.heldLocks().lastToken());
    }

    private Result execute(LockAction.Break action) {
        LockState lock = execution.heldLocks().get(action.lock());
        if (lock == null
                || isExpired(lock)
                || (action.token() != LockAction.Break.ANY_HOLDER && action.token() != lock.token())) {
            return new Result.Locked(0, 0);
        }
        execution.store(execution.heldLocks().with(action.lock(), lock.asBroken()));
        return new Result.Locked(lock.token(), remainingNanos(lock));
    }

    /** Removes a client from the queues of all locks. The locks that it holds stay until their leases end. */
    void leaveQueues(String client) {
        execution.heldLocks().byName().forEach((name, lock) -> {
            if (lock.queue().nodes().contains(client)) {
                LockState left = lock.with(lock.queue().without(client));
                Locks locks = execution.heldLocks();
                if (!lock.isReleased()) {
                    execution.store(locks.with(name, left));
                } else {
                    execution.store(
                            left.queue().isEmpty() ? locks.without(name) : locks.with(name, left.releasedAt(now)));
                }
            }
        });
    }

    private long remainingNanos(LockState lock) {
        return Math.max(lock.deadline(), execution.expiry().graceEnd()) - now;
    }

    private @Nullable LockState held(String name, long token) {
        LockState lock = execution.heldLocks().get(name);
        return lock != null && lock.token() == token && !isExpired(lock) ? lock : null;
    }

    private boolean isExpired(LockState lock) {
        return execution.expiry().isExpired(lock.deadline(), now);
    }

    private static boolean isValidLease(long nanos) {
        return nanos >= LockAction.MIN_LEASE_NANOS && nanos <= LockAction.MAX_LEASE_NANOS;
    }
}
