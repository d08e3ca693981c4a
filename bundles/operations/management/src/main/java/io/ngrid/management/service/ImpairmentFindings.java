package io.ngrid.management.service;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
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
        return warning(
                "link-broken",
                one,
                "The link between " + one + " and " + other + " is broken, although both nodes are running.",
                "Check the routes, firewalls and certificates between them, in both directions. While one of them leads,"
                        + " the other cannot serve calls.");
    }

    private static Finding throttling(String voter) {
        return warning(
                "writes-throttled",
                voter,
                voter + " slows all writes down, because its lag has reached replication.lag.max.",
                "This is normal while it catches up after an absence. Otherwise, check its network, disk and CPU. With"
                        + " replication.lag.max = unlimited, writes do not wait for it, but it adds no fault tolerance while it lags.");
    }

    private static Finding behind(String voter) {
        return warning(
                "voter-behind",
                voter,
                voter + " is far behind, so it lacks recent writes and adds no fault tolerance.",
                "Let it catch up before you stop another voter. Writes can be slower meanwhile. If it does not catch up, write less, or"
                        + " check its network, disk and CPU.");
    }

    private static Optional<Finding> endangeredLeases(String node, long delayMillis) {
        List<String> endangered = LEASES.stream()
                .filter(lease -> lease.isEndangeredBy(delayMillis))
                .map(lease -> lease.holders + " (" + lease.length.toSeconds() + " s)")
                .toList();
        if (endangered.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(warning(
                "leases-endangered",
                node,
                node + " needs up to " + Units.rounded(delayMillis)
                        + " to renew a lease, which can end leases of up to " + Units.rounded(5 * delayMillis / 3)
                        + ", and endangers these: " + String.join(", ", endangered) + ".",
                "A lease holds only while this delay is below three fifths of it. Write fewer or smaller elements, or use a"
                        + " faster network or disk. You can lengthen the leases of locks, singletons, held entries and workers,"
                        + " but not those of AMQP clients and temporary queues."));
    }

    private static Finding warning(String code, String node, String summary, String advice) {
        return new Finding(Finding.Severity.WARNING, code, Finding.Subject.NODE, node, summary, advice);
    }
}
