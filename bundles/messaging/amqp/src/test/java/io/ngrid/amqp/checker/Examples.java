package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Scenario.Consuming;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Sending;
import io.ngrid.amqp.checker.Scenario.Source;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import java.util.List;

/** Short scenarios on a queue, which tests write by hand. */
final class Examples {
    /** The name of the first consuming process. */
    static final String CONSUMER = "a1";

    static final Job IN_GROUP = new Job(1, true, 0, 0, 0, 0);

    private static final int MAX_DELIVERIES = 3;

    private Examples() {}

    /** The cuts hit the producer. */
    static Scenario sending(List<Cut> cuts, Job... jobs) {
        Consuming consuming = new Consuming(Mode.AUTO, Style.LISTENER, 1, 1, 10, 1, false, 1, List.of());
        return scenario("sending " + cuts, new Sending(0, false, true, 1, cuts), consuming, Target.NONE, jobs);
    }

    /** The cuts hit the only consumer, which starts when the jobs are in the queue. */
    static Scenario consuming(Mode mode, Style style, Target target, List<Cut> cuts, Job... jobs) {
        Consuming consuming = new Consuming(mode, style, 1, 1, 10, 1, false, 1, cuts);
        return scenario(mode + " " + cuts, new Sending(0, false, true, 1, List.of()), consuming, target, jobs);
    }

    /** A transaction of two messages loses its connection after the first. A single attempt that counts makes a dead letter. */
    static Scenario interruptedTransaction() {
        List<Cut> cuts = List.of(new Cut(Frame.Filter.SERVER_TRANSFER, 2, Cut.Kind.BEFORE));
        Consuming consuming = new Consuming(Mode.TRANSACTED, Style.RECEIVE, 1, 1, 0, 2, false, 1, cuts);
        Sending sending = new Sending(0, false, true, 1, List.of());
        List<Job> jobs = List.of(Job.PLAIN, Job.PLAIN);
        return new Scenario("interrupted transaction", Source.QUEUE, 1, jobs, sending, consuming, Target.NONE, false);
    }

    /** Two processes, which must both get work. */
    static Scenario sharing() {
        Consuming consuming = new Consuming(Mode.AUTO, Style.LISTENER, 2, 1, 10, 1, false, 1, List.of());
        Sending sending = new Sending(0, false, false, 1, List.of());
        List<Job> jobs = List.of(Job.PLAIN, Job.PLAIN, Job.PLAIN, Job.PLAIN);
        return new Scenario("sharing", Source.QUEUE, MAX_DELIVERIES, jobs, sending, consuming, Target.NONE, true);
    }

    private static Scenario scenario(String name, Sending sending, Consuming consuming, Target target, Job... jobs) {
        return new Scenario(name, Source.QUEUE, MAX_DELIVERIES, List.of(jobs), sending, consuming, target, false);
    }
}
