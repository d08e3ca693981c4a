package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Scenario.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the application and the proxies of one scenario have seen. Times are those of {@link System#nanoTime}. Thread-safe. */
final class History {
    /** What the application has been told about a send or an acknowledgement. */
    enum Outcome {
        /** There was no answer, or one that leaves both possibilities. */
        UNKNOWN,
        DONE,
        /** The application has thrown, recovered or rolled back. */
        FAILED,
        /** Its commit has reported a rollback, or its send that nothing was stored. */
        REFUSED
    }

    /** One call of {@code send}. An application that sends again creates another message. */
    static final class Send {
        final int message;
        final Job job;
        final boolean isForward;
        final AtomicInteger transmissions = new AtomicInteger();

        /** How often it was found in the target queue. */
        final AtomicInteger arrivals = new AtomicInteger();

        final List<Transfer> transfers = new CopyOnWriteArrayList<>();
        final List<Handling> handlings = new CopyOnWriteArrayList<>();
        volatile Outcome outcome = Outcome.UNKNOWN;
        volatile boolean isDead;

        /** Whether the source has it at the end. */
        volatile boolean isLeft;

        private Send(int message, Job job, boolean isForward) {
            this.message = message;
            this.job = job;
            this.isForward = isForward;
        }

        @Override
        public String toString() {
            return "m" + message;
        }
    }

    /** How a physical connection has ended. */
    enum End {
        /** The client has ended it before its first link, as when an attempt to connect times out, or it has short timeouts. */
        ABANDONED,
        CLOSED,
        CUT,
        CRASH,
        NODE_FAULT,
        /** The server or the client has given it up, although the checker has not touched it. */
        UNPROVOKED
    }

    /** A physical connection. */
    static final class Wire {
        final String name;
        final int node;
        volatile @Nullable End end;
        volatile long endedAt;

        volatile boolean hasAttached;

        /** Whether its node pauses, or restarts slowly. Its messages can then go to other consumers, and its acknowledgements come too late. */
        volatile boolean mayLoseLeases;

        Wire(String name, int node, boolean mayLoseLeases) {
            this.name = name;
            this.node = node;
            this.mayLoseLeases = mayLoseLeases;
        }

        boolean isUnreliable() {
            return isLost() || mayLoseLeases;
        }

        boolean isLost() {
            return end != null && end != End.CLOSED;
        }
    }

    /** A message that the server has sent to a consumer. */
    static final class Transfer {
        final int number;
        final Send send;
        final Wire wire;

        /** Whether its link had no other unsettled message. */
        final boolean isAlone;

        /** Whether the server has got the outcome {@code accepted} outside a transaction. */
        volatile boolean isAccepted;

        private Transfer(int number, Send send, Wire wire, boolean isAlone) {
            this.number = number;
            this.send = send;
            this.wire = wire;
            this.isAlone = isAlone;
        }
    }

    /** A message that the application has got. */
    static final class Handling {
        final Transfer transfer;
        final boolean isRedelivered;

        /** The handlings that are acknowledged together with this one, including itself. */
        final List<Handling> unit;

        final long start = System.nanoTime();

        /** Just before the application acknowledged it or gave it back. */
        volatile long decided = Long.MAX_VALUE;

        volatile Outcome outcome = Outcome.UNKNOWN;

        /** Whether its own handler has failed, and not only another one of its unit. */
        volatile boolean isCulprit;

        private Handling(Transfer transfer, boolean isRedelivered, List<Handling> unit) {
            this.transfer = transfer;
            this.isRedelivered = isRedelivered;
            this.unit = unit;
        }
    }

    /** A broken rule, and the messages that show it. */
    record Violation(int rule, String text, List<Send> messages) {
        Violation(int rule, String text, Send... messages) {
            this(rule, text, List.of(messages));
        }
    }

    private record Event(long millis, String actor, String text, List<Send> messages) {}

    final List<Send> sends = new CopyOnWriteArrayList<>();
    final List<Wire> wires = new CopyOnWriteArrayList<>();

    /** Those that are noticed while the scenario runs. */
    final List<Violation> violations = new CopyOnWriteArrayList<>();

    /** Grows with each send, handling and decision. */
    final AtomicInteger progress = new AtomicInteger();

    /** The commits that have failed because of a full queue. */
    final AtomicInteger blockedCommits = new AtomicInteger();

    /** The interrupts and closes that may have ended a consumer's unit. Like a rollback, each can count an attempt. */
    final AtomicInteger abortedUnits = new AtomicInteger();

    volatile boolean hasRefusedCommit;
    volatile boolean hasNodeFault;

    private final long start = System.nanoTime();
    private final List<Transfer> transfers = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    synchronized Send send(Job job, boolean isForward) {
        Send send = new Send(sends.size(), job, isForward);
        sends.add(send);
        return send;
    }

    synchronized Transfer transfer(Label label, Wire wire, boolean isAlone) {
        Transfer transfer = new Transfer(transfers.size(), sends.get(label.message()), wire, isAlone);
        transfers.add(transfer);
        transfer.send.transfers.add(transfer);
        log(wire.name, "<- t" + transfer.number + (isAlone ? " alone" : ""), List.of(transfer.send));
        return transfer;
    }

    synchronized Handling handling(String actor, Label label, boolean isRedelivered, List<Handling> unit) {
        Handling handling = new Handling(transfers.get(label.transfer()), isRedelivered, unit);
        Send send = handling.transfer.send;
        unit.add(handling);
        send.handlings.add(handling);
        progress.incrementAndGet();
        log(actor, "handles t" + label.transfer() + (isRedelivered ? " redelivered" : ""), List.of(send));
        return handling;
    }

    boolean isDisturbed() {
        return hasNodeFault || wires.stream().anyMatch(Wire::isUnreliable);
    }

    void log(String actor, String text) {
        log(actor, text, List.of());
    }

    synchronized void log(String actor, String text, List<Send> messages) {
        events.add(new Event(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start), actor, text, messages));
    }

    /** Lists the events of some messages, or of all if there are none, and those that concern no message. */
    synchronized String describe(List<Send> messages) {
        return events.stream()
                .filter(event -> messages.isEmpty()
                        || event.messages().isEmpty()
                        || event.messages().stream().anyMatch(messages::contains))
                .map(event -> "%7d %-8s %s%s"
                        .formatted(
                                event.millis(),
                                event.actor(),
                                event.messages().isEmpty() ? "" : event.messages() + " ",
                                event.text()))
                .collect(Collectors.joining("\n"));
    }
}
