package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.Client.Difference;
import io.ngrid.amqp.checker.Scenario.Consuming;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Sending;
import io.ngrid.amqp.checker.Scenario.Source;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Derives a scenario from a seed. */
final class Generator {
    private final String name;
    private final Client client;
    private final Dice dice;

    /** Whether the network also has faults that only a timeout detects. */
    private final boolean hasSilence;

    private Generator(long seed, Client client) {
        this.name = "seed " + seed;
        this.client = client;
        this.dice = new Dice(seed);
        this.hasSilence = dice.percent(40) && !client.has(Difference.LOCAL_SERVER);
    }

    static Scenario scenario(long seed, Client client) {
        Generator generator = new Generator(seed, client);
        return generator.dice.percent(8) ? generator.sharing() : generator.faulty();
    }

    private Scenario sharing() {
        Style style = dice.oneOf(Style.LISTENER, Style.RECEIVE);
        Consuming consuming = new Consuming(
                dice.oneOf(Mode.values()),
                style,
                dice.between(1, 2),
                dice.between(2, 3),
                dice.oneOf(10, 1000),
                1,
                false,
                node(),
                List.of());
        int count = 4 * consuming.consumers();
        boolean backlog = dice.percent(50) && !client.has(Difference.GROWING_PREFETCH);
        Sending sending = new Sending(dice.oneOf(0, count), false, backlog, node(), List.of());
        Source source = dice.oneOf(Source.QUEUE, Source.SHARED_SUBSCRIPTION);
        return new Scenario(
                name, source, 5, Collections.nCopies(count, Job.PLAIN), sending, consuming, Target.NONE, true);
    }

    private Scenario faulty() {
        Consuming consuming = consuming();
        boolean mayHaveClientId = consuming.consumers() == 1 && consuming.style() != Style.POOLED;
        Source source = dice.percent(65)
                ? Source.QUEUE
                : mayHaveClientId && dice.percent(60) ? Source.SUBSCRIPTION : Source.SHARED_SUBSCRIPTION;
        if (consuming.closesEarly() && client.has(Difference.REUSED_LINK)) {
            source = Source.QUEUE;
        }
        Sending sending = new Sending(
                dice.oneOf(0, 0, 1, 4),
                dice.percent(10),
                dice.percent(40),
                node(),
                dice.percent(50) ? cuts() : List.of());
        Target target = consuming.mode() == Mode.TRANSACTED && dice.percent(8)
                ? Target.FULL
                : dice.oneOf(Target.NONE, Target.NONE, Target.OPEN, Target.OPEN, Target.SMALL);
        // With a single delivery, one attempt that is counted wrongly shows as a dead letter.
        int maxDeliveries = target == Target.FULL ? 2 : dice.oneOf(1, 1, 3, 4, 5);
        Scenario scenario =
                new Scenario(name, source, maxDeliveries, jobs(consuming), sending, consuming, target, false);
        return scenario.with(new MishapGenerator(dice, scenario, client).mishaps(hasSilence));
    }

    private Consuming consuming() {
        Mode mode = dice.oneOf(
                Mode.AUTO,
                Mode.AUTO,
                Mode.DUPS_OK,
                Mode.CLIENT,
                Mode.CLIENT,
                Mode.TRANSACTED,
                Mode.TRANSACTED,
                Mode.TRANSACTED);
        Style style = dice.percent(65)
                ? dice.oneOf(Style.LISTENER, Style.RECEIVE)
                : dice.oneOf(
                        Style.CONSUMER_PER_MESSAGE,
                        Style.CONSUMER_PER_MESSAGE,
                        Style.CONNECTION_PER_MESSAGE,
                        Style.POOLED);
        return new Consuming(
                mode,
                style,
                dice.oneOf(1, 1, 2),
                dice.oneOf(1, 1, 2, 3),
                dice.oneOf(0, 1, 5, 100, 1000),
                style == Style.RECEIVE && !mode.isAutomatic() ? dice.oneOf(1, 3) : 1,
                style == Style.CONSUMER_PER_MESSAGE && mode == Mode.TRANSACTED && dice.percent(50),
                node(),
                dice.percent(70) ? cuts() : List.of());
    }

    private List<Job> jobs(Consuming consuming) {
        boolean canFail = !consuming.acknowledgesFirst();
        boolean canEnd = consuming.mode() != Mode.CLIENT || !client.has(Difference.LOCAL_RECOVER);
        int groups = dice.oneOf(0, 0, 1, 3);
        boolean selects = dice.percent(20);
        boolean expires = dice.percent(20);
        boolean slow = dice.percent(30);
        boolean fails = canFail && dice.percent(60);
        int count = dice.between(3, 12);
        int crashing = canFail && dice.percent(15) ? dice.between(0, count - 1) : -1;
        List<Job> jobs = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            boolean selected = !selects || dice.percent(75);
            jobs.add(new Job(
                    groups == 0 || !selected ? 0 : dice.between(1, groups),
                    selected,
                    expires && dice.percent(30) ? dice.oneOf(1, 100, 500, 1500) : 0,
                    slow && dice.percent(30) ? dice.oneOf(20, 80, 300) : 0,
                    fails && dice.percent(25) ? dice.oneOf(1, 1, 2, canEnd ? Job.ALWAYS : 6) : 0,
                    index == crashing ? dice.oneOf(1, 2, Job.ALWAYS) : 0));
        }
        return jobs;
    }

    private List<Cut> cuts() {
        List<Cut> cuts = new ArrayList<>();
        for (int left = dice.oneOf(1, 1, 2, 3); left > 0; left--) {
            Frame.Filter at = dice.oneOf(Frame.Filter.values());
            cuts.add(cut(at, dice.between(1, at == Frame.Filter.ANY ? 50 : 5)));
            if (dice.percent(40)) {
                cuts.add(cut(Frame.Filter.ANY, dice.between(1, 24)));
            }
        }
        return cuts;
    }

    /** The delays stand for 5 to 40 s, because the short idle timeout is a sixth of the default. */
    private Cut cut(Frame.Filter at, int number) {
        if (!hasSilence || dice.percent(35)) {
            return new Cut(at, number, dice.oneOf(Cut.Kind.AFTER, Cut.Kind.BEFORE));
        } else if (dice.percent(15)) {
            return new Cut(at, number, Cut.Kind.OUTAGE, 4000);
        }
        Cut.Kind kind = dice.oneOf(Cut.Kind.LATE, Cut.Kind.LATE, Cut.Kind.LATE_REQUESTS, Cut.Kind.LATE_ANSWERS);
        return new Cut(at, number, kind, dice.oneOf(800, 1500, 2500, 2500, 3500, 6700));
    }

    private int node() {
        return dice.between(1, Cluster.SIZE);
    }
}
