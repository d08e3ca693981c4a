package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Disturbance.Action;
import io.ngrid.amqp.checker.Disturbance.Call;
import io.ngrid.amqp.checker.Disturbance.Network;
import io.ngrid.amqp.checker.Frame.Filter;
import io.ngrid.amqp.checker.Mishaps.Failure;
import io.ngrid.amqp.checker.Scenario.Consuming;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Sending;
import io.ngrid.amqp.checker.Scenario.Source;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import java.util.List;
import java.util.stream.Stream;

/** A short scenario for each kind of fault. Most allow one delivery, so that an attempt that is counted wrongly makes a dead letter. */
enum FaultExample {
    /** The client gives up while it handles a message, and its last frames arrive afterwards. */
    LATE_BYTES(Fault.NONE),
    /** With the default timeouts. */
    BLACK_HOLE(Fault.NONE),
    INTERRUPTS(Fault.NONE),
    CLOSE_DURING_LISTENER(Fault.NONE),
    CLOSE_WITHOUT_SERVER(Fault.NONE),
    /** An outage follows. */
    CLOSE_OF_SIBLINGS(Fault.NONE),
    LISTENER_ERROR(Fault.NONE),
    BODY_ERROR(Fault.NONE),
    SLOW_DISKS(Fault.SLOW_DISKS),
    /** Each pause that ends the lease passes the message to another session. */
    PAUSES(Fault.REPEATED_PAUSES),
    /** The acknowledgement arrives before the server has noticed the outage. */
    LOST_QUORUM(Fault.LOST_QUORUM);

    /** The progress at which the handler of the only job has started. */
    static final int HANDLING = 2;

    final Fault fault;

    FaultExample(Fault fault) {
        this.fault = fault;
    }

    Scenario scenario() {
        return switch (this) {
            case LATE_BYTES ->
                listening(
                                Mode.CLIENT,
                                List.of(new Cut(Filter.CLIENT_DISPOSITION, 1, Cut.Kind.LATE_ANSWERS, 3000)),
                                working(2500))
                        .with(Mishaps.NONE.withShortTimeouts());
            case BLACK_HOLE ->
                listening(Mode.AUTO, List.of(), Job.PLAIN)
                        .with(new Mishaps(List.of(), List.of(), Failure.EXCEPTION, 1, false, false));
            case INTERRUPTS ->
                listening(Mode.TRANSACTED, List.of(), Job.PLAIN, Job.PLAIN)
                        .with(disturbing(
                                List.of(
                                        new Disturbance(Call.SEND, 1, Action.INTERRUPT_BEFORE),
                                        new Disturbance(Call.SEND, 1, Action.INTERRUPT)),
                                Stream.of(Call.SEND, Call.COMMIT, Call.CLOSE)
                                        .map(call -> new Disturbance(call, 1, Action.INTERRUPT))
                                        .toList()));
            case CLOSE_DURING_LISTENER ->
                listening(Mode.AUTO, List.of(), Job.PLAIN, Job.PLAIN)
                        .with(disturbing(List.of(), List.of(new Disturbance(Call.LISTENER, 1, Action.CLOSE_SESSION))));
            case CLOSE_WITHOUT_SERVER ->
                listening(Mode.AUTO, List.of(), Job.PLAIN, Job.PLAIN)
                        .with(disturbing(
                                        List.of(new Disturbance(Call.SEND, 1, Action.CLOSE_CONNECTION, Network.SILENT)),
                                        List.of())
                                .withShortTimeouts());
            case CLOSE_OF_SIBLINGS ->
                listening(
                                Mode.AUTO,
                                List.of(new Cut(Filter.SERVER_DISPOSITION, 2, Cut.Kind.OUTAGE, 15_000)),
                                working(500),
                                Job.PLAIN)
                        .with(new Mishaps(
                                List.of(),
                                List.of(new Disturbance(Call.LISTENER, 1, Action.CLOSE_SIBLINGS)),
                                Failure.EXCEPTION,
                                0,
                                true,
                                true));
            case LISTENER_ERROR -> failing(Failure.LISTENER_ERROR);
            case BODY_ERROR -> failing(Failure.BODY_ERROR);
            case SLOW_DISKS -> listening(Mode.AUTO, List.of(), Examples.IN_GROUP, Examples.IN_GROUP);
            case PAUSES -> listening(Mode.CLIENT, List.of(), working(Job.DURING_FAULT));
            case LOST_QUORUM -> listening(Mode.CLIENT, List.of(), working(300));
        };
    }

    private static Job working(int millis) {
        return new Job(0, true, 0, millis, 0, 0);
    }

    private static Mishaps disturbing(List<Disturbance> producer, List<Disturbance> consumer) {
        return new Mishaps(producer, consumer, Failure.EXCEPTION, 0, false, false);
    }

    private Scenario failing(Failure failure) {
        return listening(Mode.AUTO, List.of(), new Job(1, true, 0, 0, Job.ALWAYS, 0), Examples.IN_GROUP)
                .with(new Mishaps(List.of(), List.of(), failure, 0, false, false));
    }

    /** With {@code CLIENT_ACKNOWLEDGE}, the listener forwards nothing, so that its acknowledgement is the first call to meet the fault. */
    private Scenario listening(Mode mode, List<Cut> cuts, Job... jobs) {
        Sending sending = new Sending(0, false, true, 1, List.of());
        Consuming consuming =
                new Consuming(mode, Style.LISTENER, 1, this == PAUSES ? Cluster.PAUSES : 1, 10, 1, false, 1, cuts);
        return new Scenario(
                name(),
                Source.QUEUE,
                1,
                List.of(jobs),
                sending,
                consuming,
                mode == Mode.CLIENT ? Target.NONE : Target.OPEN,
                false);
    }
}
