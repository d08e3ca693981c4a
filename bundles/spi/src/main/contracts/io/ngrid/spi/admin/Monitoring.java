package io.ngrid.spi.admin;

import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.ScheduleView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Observations of the cluster from this node. Only {@link #statusNow} and {@link #mayStop} block. */
public interface Monitoring {
    /** The latest published status. */
    NodeStatus status();
    /** See {@link NodeAdmin#statusNow}. Later calls of the other methods are at least as recent. */
    NodeStatus statusNow();
    /**
     * See {@link io.ngrid.spi.view.NodeView#figures}.
     *
     * @since 1.11
     */
    Map<Figure, Long> figures();

    /** The health checks, always in the same order. That of the gateways exists only if the node has one. */
    List<HealthCheck> checks();
    /** The checks that determine whether this node can serve calls. Dead letters are not among them. */
    List<HealthCheck> readiness();
    /**
     * Passes if the cluster keeps serving without this node.
     *
     * @since 1.11
     */
    HealthCheck mayStop();

    /**
     * See {@link NodeAdmin#olderNodes}.
     *
     * @since 1.11
     */
    String olderNodes();

    /** Fails only if this node does not recover without an operator or a restart. */
    HealthCheck liveness();
    /** Why configuration files and certificates were rejected. */
    List<String> refusedFiles();
    /** What needs attention, the most severe first. Of more than 100, it lists 99 and then one with the code {@code more}. */
    List<Finding> findings();
    /**
     * As {@link #findings}, without a limit. Use it to count or filter them.
     *
     * @since 1.5
     */
    default List<Finding> allFindings() {
        return findings();
    }
    /**
     * The least time until the feature level rises automatically, which ends the possibility of a downgrade. Empty unless all voters and connected learners support
     * a higher level.
     *
     * @since 1.9
     */
    default Optional<Duration> timeToUpgrade() {
        return Optional.empty();
    }

    /** All known nodes, including this one, in order of ID. */
    List<NodeSummary> nodes();
    /** All queues by name, including dead-letter queues but not temporary ones. */
    List<QueueSummary> queues();
    /**
     * The temporary queues by name.
     *
     * @since 1.5
     */
    default List<QueueSummary> temporaryQueues() {
        return List.of();
    }
    /**
     * All topics by name.
     *
     * @since 1.5
     */
    default List<TopicSummary> topics() {
        return List.of();
    }
    /**
     * This node's gateways by protocol.
     *
     * @since 1.5
     */
    default List<GatewaySummary> gateways() {
        return List.of();
    }
    /** All maps by name. */
    List<MapSummary> maps();
    /** The consumers on all connected nodes, by queue. */
    List<ConsumerReport> consumers();
    /** This node's samples of a queue over the last ten minutes, oldest first. Empty for an unknown queue. */
    List<Sample> history(String queue);
    /** As {@link #history(String)}, for all queues except dead-letter queues together. Durations are the maximum. */
    List<Sample> history();
    /** This node's latency distributions. */
    List<LatencyHistogram> histograms();
    /** Up to {@code max} of the cluster's retained events, newest first. */
    List<ClusterEvent> events(int max);

    /** The held locks by name, including those of singletons. */
    List<LockView> locks();

    /**
     * The schedules in this node's replica, by name.
     *
     * @since 1.9
     */
    List<ScheduleView> schedules();
}
