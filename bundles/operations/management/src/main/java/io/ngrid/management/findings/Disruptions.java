package io.ngrid.management.findings;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Stability;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The recent pauses of nodes and unplanned elections, from the totals in successive statuses. Not thread-safe. */
final class Disruptions {
    /** The failure of one leader can take several epochs, if the votes are split. */
    static final int ELECTIONS = 5;

    private static final int SAMPLES_PER_WINDOW = 30;

    private record Totals(long millis, Stability stability) {}

    private final Thresholds thresholds;
    private final long electionWindowMillis;
    private final Deque<Totals> samples = new ArrayDeque<>();
    private final Deque<Long> electionMillis = new ArrayDeque<>();
    private Totals latest = new Totals(0, Stability.UNDISTURBED);
    private String self = "";

    Disruptions(Thresholds thresholds) {
        this.thresholds = thresholds;
        electionWindowMillis = thresholds.electionWindowMillis();
    }

    void observe(NodeStatus status) {
        long now = status.activity().uptimeMillis();
        Stability stability = status.activity().stability();
        if (!samples.isEmpty()) { // the time of earlier elections is unknown
            for (long n = latest.stability.unplannedElections(); n < stability.unplannedElections(); n++) {
                electionMillis.add(now);
            }
        }
        electionMillis.removeIf(millis -> now - millis > electionWindowMillis);
        self = status.node().value();
        latest = new Totals(now, stability);
        long window = thresholds.stallWindowMillis();
        if (samples.isEmpty() || now - samples.getLast().millis >= window / SAMPLES_PER_WINDOW) {
            samples.add(latest);
        }
        while (samples.size() > 1 && now - samples.getFirst().millis > window) {
            samples.removeFirst();
        }
    }

    /** The recent fraction of time in which a node has missed heartbeats. A pause of this node delays those of all others. */
    double stalledFraction(String node) {
        long stalled = stalledMillis(node) - (node.equals(self) ? 0 : stalledMillis(self));
        return Math.min(1, (double) stalled / thresholds.stallWindowMillis());
    }

    private long stalledMillis(String node) {
        return latest.stability.stalledMillis().getOrDefault(node, 0L)
                - samples.getFirst().stability.stalledMillis().getOrDefault(node, 0L);
    }

    Optional<Finding> elections() {
        if (electionMillis.size() < ELECTIONS || latest.millis - electionMillis.getLast() > thresholds.stuckMillis()) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                FindingType.ELECTIONS,
                Subject.CLUSTER,
                "",
                "The cluster has held " + Units.count(electionMillis.size(), "unplanned election") + " in the last "
                        + Units.rounded(electionWindowMillis) + ", and calls wait during each."));
    }
}
