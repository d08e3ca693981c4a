package io.ngrid.management.findings;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.NodeReport;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The findings about broken links, slow voters and delayed renewals. */
final class ImpairmentFindings {
    private record Lease(String holders, Duration length) {
        /** A lease holds while the delay is below three fifths of it. The warning begins at half of that, while there is time to react. */
        boolean isEndangeredBy(long delayMillis) {
            return 10 * delayMillis >= 3 * length.toMillis();
        }
    }

    /** The leases whose lengths the application does not choose, shortest first. */
    private static final List<Lease> LEASES = List.of(
            new Lease("AMQP client IDs", Duration.ofSeconds(8)),
            new Lease("AMQP deliveries", Duration.ofSeconds(10)),
            new Lease("locks and singletons with the default lease", DistributedLock.DEFAULT_LEASE),
            new Lease("temporary queues", TemporaryQueue.LEASE));

    private ImpairmentFindings() {}

    static Set<Finding> of(Collection<NodeReport> reports) {
        Set<Finding> found = new LinkedHashSet<>(); // both ends report a link
        for (NodeReport report : reports) {
            Impairments impairments = report.impairments();
            impairments.brokenLinks().forEach(peer -> found.add(brokenLink(report.node(), peer)));
            if (report.state() == NodeState.LEADER) {
                impairments.throttlingVoters().forEach(voter -> found.add(throttling(voter)));
                impairments.votersBehind().forEach(voter -> found.add(behind(voter)));
            }
            // Without a leader, all calls wait, and other findings name the cause.
            if (report.state() == NodeState.LEADER || report.state() == NodeState.FOLLOWER) {
                endangeredLeases(report.node(), impairments.renewalDelayMillis())
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static Finding brokenLink(String one, String other) {
        if (new NodeId(one).compareTo(new NodeId(other)) > 0) {
            return brokenLink(other, one);
        }
        return Finding.of(
                FindingType.LINK_BROKEN,
                Subject.NODE,
                one,
                "The link between " + one + " and " + other + " is broken, although both nodes are running.");
    }

    private static Finding throttling(String voter) {
        return Finding.of(
                FindingType.WRITES_THROTTLED,
                Subject.NODE,
                voter,
                voter + " slows all writes down, because its lag has reached replication.lag.max.");
    }

    private static Finding behind(String voter) {
        return Finding.of(
                FindingType.VOTER_BEHIND,
                Subject.NODE,
                voter,
                voter + " is far behind, so it lacks recent writes and adds no fault tolerance.");
    }

    private static Optional<Finding> endangeredLeases(String node, long delayMillis) {
        List<String> endangered = LEASES.stream()
                .filter(lease -> lease.isEndangeredBy(delayMillis))
                .map(lease -> lease.holders + " (" + lease.length.toSeconds() + " s)")
                .toList();
        if (endangered.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                FindingType.LEASES_ENDANGERED,
                Subject.NODE,
                node,
                node + " needs up to " + Units.rounded(delayMillis)
                        + " to renew a lease, which can end leases of up to " + Units.rounded(5 * delayMillis / 3)
                        + ", and endangers these: " + String.join(", ", endangered) + "."));
    }
}
