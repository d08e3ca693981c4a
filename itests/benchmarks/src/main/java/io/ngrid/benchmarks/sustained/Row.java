package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.sustained.node.Command;
import io.ngrid.benchmarks.sustained.node.Drain;
import io.ngrid.benchmarks.sustained.node.Prefetch;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * One comparison. The first contender is the subject, which is compared with each of the others.
 *
 * @param name the name in the report and for {@code --only}
 * @param phase when it is measured
 * @param isLatency whether it compares the p99 at a fixed rate instead of the throughput
 * @param contenders what is measured in each round
 */
record Row(String name, Phase phase, boolean isLatency, List<Contender> contenders) {
    private static final double NO_GOAL = Double.NaN;

    /** Rows that share clusters are adjacent, so that each cluster is started and warmed up once. */
    static final List<Row> ALL = List.of(
            throughput(
                    "produce, handle and acknowledge, 1 KiB",
                    system(Setup.NGRID, NO_GOAL, Trial::endToEnd),
                    system(Setup.RABBITMQ, 6, Trial::endToEnd),
                    system(Setup.RELEASE, 1, Trial::endToEnd)),
            new Row(
                    "latency at a fixed rate, p99",
                    Phase.WARM,
                    true,
                    List.of(
                            system(Setup.NGRID, NO_GOAL, Trial::atFixedRate),
                            system(Setup.RABBITMQ, 1, Trial::atFixedRate),
                            system(Setup.RELEASE, 1, Trial::atFixedRate))),
            offers("offers: 1 KiB, 1,000 in flight", Command.OFFER_SMALL, Setup.RABBITMQ),
            offers("offers: 64 KiB, 16 threads", Command.OFFER_LARGE, Setup.RABBITMQ_LARGE),
            throughput(
                    "default settings: one worker",
                    new Contender("worker", Setup.NGRID, NO_GOAL, trial -> trial.drainRecent(Drain.WORKER)),
                    new Contender("poll loop", Setup.NGRID, 0.9, trial -> trial.drainRecent(Drain.POLL)),
                    system(Setup.RELEASE, 1, trial -> trial.drainRecent(Drain.WORKER))),
            throughput(
                    "auto: empty handler",
                    new Contender("auto", Setup.NGRID, NO_GOAL, trial -> trial.endToEnd(Prefetch.AUTO)),
                    new Contender("prefetch 1000", Setup.NGRID, 0.8, Trial::endToEnd)),
            throughput(
                    "auto: three processes, 200 ms",
                    new Contender("auto", Setup.NGRID, NO_GOAL, trial -> trial.drainSlowly(Prefetch.AUTO)),
                    new Contender("no prefetch", Setup.NGRID, 0.95, trial -> trial.drainSlowly(Prefetch.NONE))),
            osgi("OSGi: end to end", Trial::endToEnd),
            osgi("OSGi: one worker", trial -> trial.drainRecent(Drain.WORKER)),
            first("after an upgrade: p99 at 1,000/s", Phase.UPGRADED, true, Setup.KARAF),
            first("after an upgrade: throughput", Phase.UPGRADED, false, Setup.KARAF),
            throughput(
                    "JMS: end to end",
                    system(Setup.NGRID_JMS, NO_GOAL, Trial::endToEnd),
                    system(Setup.RABBITMQ_JMS, 2, Trial::endToEnd),
                    system(Setup.ARTEMIS_JMS, 1, Trial::endToEnd),
                    system(Setup.RELEASE_JMS, 1, Trial::endToEnd)),
            throughput(
                    "delay of 1 ms: end to end",
                    system(Setup.NGRID_DELAYED, NO_GOAL, Trial::endToEnd),
                    system(Setup.RABBITMQ_DELAYED, NO_GOAL, Trial::endToEnd),
                    system(Setup.RELEASE_DELAYED, 1, Trial::endToEnd)),
            backlog("backlog: poll, 16 threads", Drain.POLL_16),
            backlog("backlog: poll, 1 thread", Drain.POLL),
            backlog("backlog: batches of 100", Drain.BATCHES),
            backlog("backlog: prefetching worker", Drain.PREFETCHING_WORKER),
            first("after a start: p99 at 1,000/s", Phase.STARTED, true, Setup.NGRID, Setup.SINGLE, Setup.RABBITMQ),
            first("after a start: throughput", Phase.STARTED, false, Setup.NGRID, Setup.SINGLE, Setup.RABBITMQ));

    /** The state of the clusters. Rows that are not warm have a single round. */
    enum Phase {
        WARM,
        STARTED,
        UPGRADED
    }

    /** Runs one round. */
    @FunctionalInterface
    interface Round {
        Sample run(Trial trial) throws Exception;
    }

    /**
     * One side of a comparison.
     *
     * @param name its name in the report
     * @param setup the cluster that it runs on
     * @param goal the ratio that the subject should reach against it, or NaN
     * @param round its load
     */
    record Contender(String name, Setup setup, double goal, Round round) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Row throughput(String name, Contender... contenders) {
        return new Row(name, Phase.WARM, false, List.of(contenders));
    }

    private static Contender system(Setup setup, double goal, Round round) {
        return new Contender(setup.system(), setup, goal, round);
    }

    private static Row offers(String name, Command command, Setup rabbit) {
        Round round = trial -> trial.offer(command);
        return throughput(
                name,
                system(Setup.NGRID, NO_GOAL, round),
                system(Setup.RELEASE, 1, round),
                system(Setup.BARE, NO_GOAL, round),
                system(Setup.BARE_GROWING, NO_GOAL, round),
                system(rabbit, NO_GOAL, round));
    }

    private static Row first(String name, Phase phase, boolean isLatency, Setup... setups) {
        Round round = isLatency ? trial -> trial.atRate(1_000) : Trial::endToEnd;
        return new Row(
                name,
                phase,
                isLatency,
                Arrays.stream(setups)
                        .map(setup -> system(setup, NO_GOAL, round))
                        .toList());
    }

    private static Row osgi(String name, Round round) {
        return throughput(
                name,
                new Contender("Karaf", Setup.KARAF, NO_GOAL, round),
                new Contender("plain Java", Setup.NGRID, 0.9, round));
    }

    private static Row backlog(String name, Drain call) {
        return throughput(
                name,
                new Contender("from disk", Setup.SMALL_HEAP, NO_GOAL, trial -> trial.drainCold(call)),
                new Contender("from memory", Setup.SMALL_HEAP, 0.8, trial -> trial.drainRecent(call)),
                new Contender("from page cache", Setup.SMALL_HEAP, NO_GOAL, trial -> trial.drainCached(call)),
                system(Setup.RELEASE_SMALL_HEAP, 1, trial -> trial.drainCold(call)));
    }

    /** A copy with only some of the clusters. */
    Row with(Predicate<Setup> selected) {
        return new Row(
                name,
                phase,
                isLatency,
                contenders.stream()
                        .filter(contender -> selected.test(contender.setup))
                        .toList());
    }

    List<Setup> setups() {
        return contenders.stream().map(Contender::setup).distinct().toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
