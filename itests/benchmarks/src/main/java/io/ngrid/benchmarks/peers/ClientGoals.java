package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.peers.driver.Row;
import java.util.List;

/** The results of {@code ngrid-client}, compared with its goals. A missed goal is reported, and does not fail the run. */
final class ClientGoals {
    private static final int MAX_IDLE_KIB = 64;

    /** The least ratio of the client's rate to that of another system. */
    private record Goal(Row row, Contender other, double ratio) {}

    private static final List<Goal> RATES = List.of(
            new Goal(Row.GET, Contender.ETCD, 1.5),
            new Goal(Row.GET_16, Contender.ETCD, 3),
            new Goal(Row.PUT, Contender.ETCD, 1.5),
            new Goal(Row.PUT_16, Contender.ETCD, 3),
            new Goal(Row.SEND, Contender.KAFKA_SYNCED, 2),
            new Goal(Row.SEND, Contender.JMS, 1),
            new Goal(Row.SEND_16, Contender.KAFKA_SYNCED, 2),
            new Goal(Row.SEND_16, Contender.JMS, 1));

    private final Table table = new Table(
            "The goals of the client. Above a ratio of 1, it is faster.",
            "measure",
            Contender.CLIENT.toString(),
            "other",
            "ratio (range)",
            "goal",
            "met");

    void addFirstResults(String backlog, Rounds<Contender> millis) {
        String measure = "first result, " + backlog + ": ms";
        Contender other = Contender.HAZELCAST_CLIENT;
        if (millis.contenders().contains(other)) {
            // These are times, so the ratio is the inverse of that of rates.
            addRatio(measure + ", against " + other, millis, other, other, Contender.CLIENT, 1);
        } else {
            addFigure(measure, Table.number(millis.median(Contender.CLIENT)));
        }
    }

    void addRates(Row row, Rounds<Contender> rates) {
        for (Goal goal : RATES) {
            if (goal.row() == row && rates.contenders().contains(goal.other())) {
                addRatio(
                        row + ": per second, against " + goal.other(),
                        rates,
                        goal.other(),
                        Contender.CLIENT,
                        goal.other(),
                        goal.ratio());
            }
        }
    }

    private void addRatio(
            String measure,
            Rounds<Contender> rounds,
            Contender other,
            Contender dividend,
            Contender divisor,
            double goal) {
        table.row(
                measure,
                Table.number(rounds.median(Contender.CLIENT)),
                Table.number(rounds.median(other)),
                rounds.ratioWithRange(dividend, divisor.toString()),
                "at least " + Table.number(goal),
                verdict(rounds.ratio(dividend, divisor.toString()) >= goal));
    }

    void addIdle(IdleClients idle) {
        int count = idle.sizes().idleClients();
        String prefix = count + " idle: ";
        double divisor = 1024.0 * count;
        double heap = idle.leader().heapBytes() / divisor;
        addLimit(
                prefix + "KiB of heap each, on their relay and leader",
                Table.number(heap),
                "under " + MAX_IDLE_KIB,
                heap < MAX_IDLE_KIB);
        addFigure(
                prefix + "KiB of direct memory each, on that node",
                Table.number(idle.leader().directBytes() / divisor));
        addFigure(
                prefix + "KiB of heap each, on a follower",
                Table.number(idle.follower().heapBytes() / divisor));
        addLimit(
                prefix + "log entries for their sessions",
                String.valueOf(idle.sessionEntries()),
                "at most " + count,
                idle.sessionEntries() <= count);
        addLimit(
                prefix + "log entries in " + idle.sizes().idleTime().toSeconds() + " s",
                String.valueOf(idle.idleEntries()),
                "0",
                idle.idleEntries() == 0);
    }

    private void addLimit(String measure, String value, String goal, boolean isMet) {
        table.row(measure, value, "", "", goal, verdict(isMet));
    }

    private void addFigure(String measure, String value) {
        table.row(measure, value, "", "", "", "");
    }

    private static String verdict(boolean isMet) {
        return isMet ? "yes" : "NO";
    }

    @Override
    public String toString() {
        return table.toString();
    }
}
