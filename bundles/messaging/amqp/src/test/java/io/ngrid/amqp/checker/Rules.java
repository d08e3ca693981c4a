package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Client.Difference;
import io.ngrid.amqp.checker.History.End;
import io.ngrid.amqp.checker.History.Handling;
import io.ngrid.amqp.checker.History.Outcome;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.History.Transfer;
import io.ngrid.amqp.checker.History.Violation;
import io.ngrid.amqp.checker.History.Wire;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.spi.gateway.GatewayDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a history against the rules. {@link Run} notices standstills (6) and idle consumers (7),
 * {@link Disturber} checks interrupts (8), and {@link Closer} closes (9).
 *
 * <ol>
 *   <li>An acknowledged message never returns, unless the acknowledgement was lost with its connection. A repeat is marked.
 *   <li>Only its own failures make a message a dead letter.
 *   <li>Every repeat backs off and ends.
 *   <li>A group keeps its order, and so does a queue with one undisturbed consumer.
 *   <li>Sends and commits take effect once, and tell the truth.
 *   <li>Nothing stands still, and a reconnection does not cause another.
 *   <li>Idle consumers get work first.
 *   <li>A call keeps the interrupt flag, and an interrupted thread sends nothing.
 *   <li>A close waits for a running listener.
 * </ol>
 */
final class Rules {
    private final Scenario scenario;
    private final Client client;
    private final History history;
    private final Mode mode;
    private final List<Violation> violations = new ArrayList<>();

    Rules(Scenario scenario, Client client, History history) {
        this.scenario = scenario;
        this.client = client;
        this.history = history;
        this.mode = scenario.consuming().mode();
    }

    /** @param isComplete whether the source is drained, and the dead letters and forwarded messages have been read */
    List<Violation> check(boolean isComplete) {
        List<Send> single = history.sends.stream()
                .filter(send -> !send.isForward && !mayBeDoubled(send))
                .toList();
        for (Send send : single) {
            checkRepeats(send);
            checkDeadLetter(send);
            checkBackoff(send);
        }
        checkOrder(single);
        if (isComplete) {
            history.sends.forEach(this::checkEffect);
        }
        checkReconnections();
        return violations;
    }

    private boolean mayBeDoubled(Send send) {
        return client.has(Difference.DOUBLED_SEND) && send.transmissions.get() > 1;
    }

    private void checkRepeats(Send send) {
        for (Handling first : send.handlings) {
            for (Handling repeat : send.handlings) {
                if (follows(repeat, first) && isFinal(first) && !isLateOriginal(repeat, first)) {
                    violated(1, send + " has returned after its acknowledgement", send);
                } else if (follows(repeat, first) && !repeat.isRedelivered && !mayBeOriginal(repeat, first)) {
                    violated(1, send + " is repeated without being marked as redelivered", send);
                }
            }
            if (isFinal(first) && send.isDead) {
                violated(1, send + " has become a dead letter although it was acknowledged", send);
            }
        }
    }

    /** After its pause, a server can send the first delivery of a message after its repeat has gone to another consumer. */
    private static boolean mayBeOriginal(Handling handling, Handling other) {
        return handling.transfer.wire.mayLoseLeases && handling.transfer != other.transfer && other.isRedelivered;
    }

    /** Such a delivery is unmarked, and no transaction can commit it. */
    private boolean isLateOriginal(Handling handling, Handling other) {
        return mayBeOriginal(handling, other) && !handling.isRedelivered && !isFinal(handling);
    }

    /** A client can still handle a transfer of a lost connection after a later one, so the order of the transfers decides. */
    private static boolean follows(Handling later, Handling earlier) {
        return later.transfer == earlier.transfer
                ? later.start > earlier.start
                : later.transfer.number > earlier.transfer.number;
    }

    /** Whether it was acknowledged, and no lost connection can have undone that. A cut delivers the frames before it. */
    private boolean isFinal(Handling handling) {
        Wire wire = handling.transfer.wire;
        if (wire.mayLoseLeases && mode != Mode.TRANSACTED) {
            return false;
        }
        return handling.outcome == Outcome.DONE
                && (mode == Mode.TRANSACTED
                        || !wire.isLost()
                        || (handling.transfer.isAccepted && (wire.end == End.CUT || wire.end == End.CRASH)));
    }

    private void checkDeadLetter(Send send) {
        if (!send.isDead || send.job.ttlMillis() > 0 || scenario.mishaps().isUnreadable(send.job)) {
            return;
        }
        long failures = send.handlings.stream()
                .filter(handling -> handling.outcome == Outcome.FAILED
                        || mayHaveTimedOut(handling)
                        || isRolledBackByClient(handling))
                .count();
        // The first losses are free. They can include deliveries that have not reached the proxy, so connections are
        // counted too.
        // A delivery that was interrupted without a loss takes the place of the first.
        boolean wasInterrupted = send.transfers.size()
                > send.transfers.stream()
                                .map(transfer -> transfer.wire)
                                .filter(Wire::isLost)
                                .distinct()
                                .count()
                        + failures;
        // A lease that ends in a pause never counts, but it can use up a free loss.
        long free = history.wires.stream().anyMatch(wire -> wire.mayLoseLeases)
                ? 0
                : GatewayDelivery.SUSPECT_LOSSES - (wasInterrupted ? 1 : 0);
        long losses = Math.min(
                send.transfers.stream().filter(this::mayCountAsLoss).count(), Math.max(0, lostConnections() - free));
        if (failures + losses + history.abortedUnits.get() < scenario.maxDeliveries()) {
            violated(
                    2,
                    send + " is a dead letter after " + failures + " failures and " + losses + " losses that count",
                    send);
        }
    }

    /** A transaction that holds a sent message for too long has failed, even if a lost connection keeps the application from learning it. */
    private boolean mayHaveTimedOut(Handling handling) {
        Wire wire = handling.transfer.wire;
        return mode == Mode.TRANSACTED
                && scenario.target() != Scenario.Target.NONE
                && wire.isLost()
                && wire.endedAt - handling.unit.get(0).start > Cluster.TRANSACTION_TIMEOUT.toNanos() / 2;
    }

    /** The server returns the messages of a transaction at its timeout, before the application decides on them. */
    private boolean isOverdue(Handling handling) {
        return mode == Mode.TRANSACTED
                && scenario.target() != Scenario.Target.NONE
                && handling.outcome != Outcome.DONE
                && handling.decided - handling.unit.get(0).start > Cluster.TRANSACTION_TIMEOUT.toNanos() / 2;
    }

    private boolean isRolledBackByClient(Handling handling) {
        return client.has(Difference.COUNTED_FAILOVER)
                && mode == Mode.TRANSACTED
                && handling.outcome == Outcome.UNKNOWN
                && handling.unit.stream()
                        .takeWhile(earlier -> earlier != handling)
                        .anyMatch(earlier ->
                                earlier.transfer.wire != handling.transfer.wire && earlier.transfer.wire.isLost());
    }

    private boolean mayCountAsLoss(Transfer transfer) {
        return transfer.wire.isLost()
                && (transfer.isAlone || transfer.send.handlings.stream().anyMatch(each -> each.transfer == transfer));
    }

    private long lostConnections() {
        return history.wires.stream().filter(Wire::isLost).count();
    }

    private void checkBackoff(Send send) {
        if (mode == Mode.CLIENT && client.has(Difference.LOCAL_RECOVER)) {
            return;
        }
        int attempt = isReleasedOnFailure() ? -1 : 0;
        for (Handling failure : send.handlings) {
            // A failure can be lost with its connection, or with the lease that a node held.
            // Nor does it count in a transaction that a failover has already interrupted.
            if (!failure.isCulprit
                    || failure.unit.stream().anyMatch(each -> each.transfer.wire.isUnreliable())
                    || failure.transfer.wire.isUnreliable()
                    || history.hasNodeFault
                    || isOverdue(failure)) {
                continue;
            }
            attempt++;
            Duration backoff =
                    attempt < 2 ? Duration.ZERO : Cluster.REDELIVERY_DELAY.multipliedBy(1L << Math.min(attempt - 2, 8));
            for (Handling repeat : send.handlings) {
                if (!follows(repeat, failure)) {
                    continue;
                }
                Duration pause = Duration.ofNanos(repeat.start - failure.decided);
                if (attempt >= scenario.maxDeliveries()) {
                    violated(3, send + " is repeated after " + attempt + " failures", send);
                } else if (attempt >= 2 && pause.compareTo(backoff.dividedBy(2)) < 0) { // the cluster's clock is coarse
                    violated(3, send + " is repeated " + pause.toMillis() + " ms after failure " + attempt, send);
                }
            }
        }
    }

    private boolean isReleasedOnFailure() {
        return mode.isAutomatic() && client.has(Difference.RELEASING_LISTENER);
    }

    private void checkOrder(List<Send> sends) {
        if (scenario.consuming().acknowledgesFirst() && scenario.consuming().consumers() > 1) {
            return; // JMS lets the next message of a group go to another consumer while the handler runs
        }
        boolean isOneSequence = scenario.consuming().consumers() == 1
                && !history.isDisturbed()
                && !scenario.mishaps().shortTimeouts() // a close that times out returns its messages late
                && sends.stream().allMatch(send -> send.job.group() == 0);
        for (Send earlier : sends) {
            for (Send later : sends) {
                boolean isOrdered =
                        isOneSequence || (earlier.job.group() != 0 && earlier.job.group() == later.job.group());
                if (isOrdered && earlier.message < later.message && earlier.outcome == Outcome.DONE) {
                    checkOrder(earlier, later);
                }
            }
        }
    }

    private void checkOrder(Send earlier, Send later) {
        if (isReleasedOnFailure() && history.sends.stream().anyMatch(send -> send.job.failures() > 0)) {
            return;
        }
        for (Handling overtaking : later.handlings) {
            if (mayBeStale(overtaking) || earlier.handlings.stream().noneMatch(each -> isOvertaken(each, overtaking))) {
                continue;
            }
            if (earlier.handlings.stream().noneMatch(each -> clearsWay(each, overtaking))) {
                violated(4, later + " is handled before " + earlier + " is done", earlier, later);
            } else if (isFinal(overtaking) && later.handlings.stream().noneMatch(each -> follows(each, overtaking))) {
                violated(4, earlier + " is handled again after " + later + " has taken effect", earlier, later);
            }
        }
    }

    private boolean mayBeStale(Handling handling) {
        return client.has(Difference.STALE_PREFETCH)
                && mode == Mode.TRANSACTED
                && (handling.transfer.wire.end == End.UNPROVOKED || history.hasRefusedCommit)
                && handling.outcome != Outcome.DONE;
    }

    private boolean isOvertaken(Handling handling, Handling by) {
        boolean isLeftOver = (handling.transfer.wire.isUnreliable() || mayBeStale(handling) || isOverdue(handling))
                && handling.transfer.number < by.transfer.number;
        return !isReturnedByClose(handling, by)
                && handling.decided > by.start
                && handling.unit != by.unit
                && !isLeftOver;
    }

    /** A close from another thread returns a message while the thread that has received it is still working on it. */
    private boolean isReturnedByClose(Handling handling, Handling before) {
        return history.abortedUnits.get() > 0
                && handling.outcome != Outcome.DONE
                && handling.transfer.number < before.transfer.number;
    }

    /** Whether the application has finished a message, as far as it knows, or holds it in the same unit as the next one. */
    private static boolean clearsWay(Handling handling, Handling next) {
        return handling.unit == next.unit
                ? handling.start < next.start
                : handling.decided < next.start
                        && (handling.outcome == Outcome.DONE || handling.outcome == Outcome.UNKNOWN);
    }

    private void checkEffect(Send send) {
        boolean isStored = send.arrivals.get() > 0 || !send.transfers.isEmpty() || send.isDead || send.isLeft;
        if (send.outcome == Outcome.FAILED || send.outcome == Outcome.REFUSED) {
            if (isStored) {
                violated(5, send + " is stored although its send or transaction was reported as failed", send);
            }
        } else if (send.arrivals.get() > 1 && !mayBeDoubled(send)) {
            violated(5, send + " is stored " + send.arrivals + " times", send);
        } else if (!send.job.selected()) {
            if (isStored) {
                violated(5, send + " is delivered although the selector does not match it", send);
            }
        } else if (send.isForward ? send.outcome == Outcome.DONE && !isStored : isLost(send, isStored)) {
            violated(5, send + " is lost", send);
        }
    }

    private boolean isLost(Send send, boolean isStored) {
        if (scenario.consuming().acknowledgesFirst() && !send.handlings.isEmpty()) {
            return false; // JMS has acknowledged it, whatever the handler has made of it
        }
        return (send.outcome == Outcome.DONE || (isStored && !send.isLeft))
                && send.job.ttlMillis() == 0
                && !send.isDead
                && send.handlings.stream()
                        .noneMatch(each -> each.decided != Long.MAX_VALUE
                                && (each.outcome == Outcome.DONE || each.outcome == Outcome.UNKNOWN));
    }

    private void checkReconnections() {
        long unprovoked = history.wires.stream()
                .filter(wire -> wire.end == End.UNPROVOKED)
                .count();
        long repairs = client.has(Difference.REPAIR) && mode == Mode.TRANSACTED ? lostConnections() - unprovoked : 0;
        // A server ends a connection if a change of the leader leaves it in doubt about a send.
        long doubts = history.hasNodeFault ? scenario.consuming().consumers() + 1 : 0;
        if (unprovoked > repairs + doubts) {
            violated(6, unprovoked + " connections were lost without a fault");
        }
    }

    private void violated(int rule, String text, Send... messages) {
        violations.add(new Violation(rule, text, messages));
    }
}
