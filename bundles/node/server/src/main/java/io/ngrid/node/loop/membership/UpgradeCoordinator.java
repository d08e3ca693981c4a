package io.ngrid.node.loop.membership;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeReport;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the feature levels that nodes support, and raises the cluster's level on the leader [U1] once all voters are
 * connected and each has supported the new level for {@code upgrade.settle}. A disconnected voter blocks the upgrade,
 * because it may come back with the older version. An older learner blocks it until it has been upgraded or absent for that time.
 * A log below {@link FeatureLevel#OLDEST_SERVED} is raised to that level without waiting for any of them [U2]. Event loop only.
 */
public final class UpgradeCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeCoordinator.class);
    private static final long CHECK_INTERVAL_NANOS = 100_000_000L;

    private record Advertised(Member member, int level, long sinceNanos) {}

    private final NodeId self;
    private final int knownLevel;
    private final long settleNanos;
    private final Connections connections;
    private final long startedNanos;
    private final Map<NodeId, Advertised> advertised = new HashMap<>();

    /** When a learner that supports at most this level was last connected. A new learner of the current release postpones nothing. */
    private final NavigableMap<Integer, Long> learnerSeenNanos = new TreeMap<>();

    private long checkedNanos;
    private volatile String olderNodes = "";
    private volatile long upgradeMillis = NodeReport.NO_UPGRADE;

    public UpgradeCoordinator(NodeId self, int knownLevel, long settleNanos, Connections connections, long nowNanos) {
        this.connections = connections;
        this.self = self;
        this.knownLevel = knownLevel;
        this.settleNanos = settleNanos;
        this.startedNanos = nowNanos;
        this.checkedNanos = nowNanos;
    }

    /** A reconnect does not restart the settle period; only a different level or storage does. */
    public void connected(Peer peer, long now) {
        Advertised before = advertised.get(peer.info().id());
        if (before == null || before.level != peer.knownLevel() || !before.member.equals(peer.member())) {
            advertised.put(peer.info().id(), new Advertised(peer.member(), peer.knownLevel(), now));
        }
    }

    /**
     * Refreshes {@link #olderNodes}. On the leader, raises the level once all voters have settled on a newer version.
     */
    public void tick(ReplicatedGroup group, long now) {
        Configuration configuration = group.configuration();
        if (configuration.level() >= knownLevel) {
            upgradeMillis = NodeReport.NO_UPGRADE;
            olderNodes = "";
        }
        if (!isDue(configuration.level(), now)) {
            return;
        }
        if (configuration.level() < FeatureLevel.OLDEST_SERVED) {
            if (mayPropose(group) && installer(group).isEmpty()) {
                propose(group, FeatureLevel.OLDEST_SERVED);
            }
            return;
        }
        observeLearners(configuration, now);
        olderNodes = olderNodes(configuration);
        int common = automaticLevel(configuration);
        upgradeMillis = common > configuration.level()
                ? TimeUnit.NANOSECONDS.toMillis(unsettledNanos(configuration, now))
                : NodeReport.NO_UPGRADE;
        if (mayPropose(group)
                && common > configuration.level()
                && isSettled(configuration, now)
                && installer(group).isEmpty()) {
            propose(group, common);
        }
    }

    /** Whether this node leads, and no change of the configuration is in progress. */
    static boolean mayPropose(ReplicatedGroup group) {
        return group.canReconfigure() && !group.configuration().isJoint();
    }

    private void propose(ReplicatedGroup group, int level) {
        LOG.info(
                "state=raising_level node={} from={} to={}",
                self,
                group.configuration().level(),
                level);
        group.proposeConfiguration(group.configuration().atLevel(level));
    }

    void observeLearners(Configuration configuration, long now) {
        learnersBelow(knownLevel, configuration).forEach(learner -> learnerSeenNanos.put(learner.level, now));
    }

    /** Describes the voters and learners that prevent an automatic raise; empty if there are none. */
    String olderNodes(Configuration configuration) {
        return Stream.concat(
                        Stream.of(blockers(configuration)).filter(voters -> !voters.isEmpty()),
                        learnersBelow(knownLevel, configuration).stream()
                                .map(learner -> "the learner " + learner.member.node() + " supports level "
                                        + learner.level + ": upgrade it"))
                .collect(Collectors.joining("; "));
    }

    /** The most recent result of {@link #olderNodes(Configuration)}. Any thread. */
    public String olderNodes() {
        return olderNodes;
    }

    /** See {@link NodeReport#upgradeMillis}. Any thread. */
    public long upgradeMillis() {
        return upgradeMillis;
    }

    /** Rate-limits the check, and skips it if the cluster is at the highest level that this node supports. */
    boolean isDue(int level, long now) {
        if (level >= knownLevel || now - checkedNanos < CHECK_INTERVAL_NANOS) {
            return false;
        }
        checkedNanos = now;
        return true;
    }

    /**
     * Raises the cluster's level without waiting for {@code upgrade.settle}. Leader only.
     *
     * @param withoutAbsent whether to ignore disconnected voters too, since a lost disk never comes back
     * @return a message for the operator
     * @throws IllegalStateException if the level cannot be raised now
     */
    public String raise(ReplicatedGroup group, boolean withoutAbsent) {
        Configuration configuration = group.configuration();
        if (configuration.level() >= knownLevel) {
            return "the cluster is at feature level " + configuration.level()
                    + ", the highest that this version supports";
        }
        // No call can break the lock of an installation here, so this command overrides it.
        boolean migrates = configuration.level() < FeatureLevel.OLDEST_SERVED;
        Configuration considered = withoutAbsent ? connectedOnly(configuration) : configuration;
        String obstacle = migrates
                ? ""
                : installer(group).map(UpgradeCoordinator::describeInstallation).orElseGet(() -> blockers(considered));
        if (!obstacle.isEmpty() || !group.canReconfigure()) {
            throw new IllegalStateException("the cluster stays at feature level " + configuration.level() + ": "
                    + (obstacle.isEmpty() ? "the leader is not accepting writes, try again" : obstacle));
        }
        int common = migrates ? FeatureLevel.OLDEST_SERVED : commonLevel(considered);
        String lockedOut = lockedOut(common, configuration); // the proposal disconnects them
        propose(group, common);
        return "the cluster goes from feature level " + configuration.level() + " to " + common + lockedOut;
    }

    String lockedOut(int level, Configuration configuration) {
        String learners = learnersBelow(level, configuration).stream()
                .map(learner -> learner.member.node().value())
                .collect(Collectors.joining(", "));
        return learners.isEmpty() ? "" : "; these learners are rejected until you upgrade them: " + learners;
    }

    /** The node that is installing a release. It may yet stop, or return to an older release. */
    public static Optional<String> installer(ReplicatedGroup group) {
        GridState state = group.state();
        return Optional.ofNullable(state.locks().get(LockView.INSTALLATION))
                .filter(lock -> !lock.broken() && state.at(group.logTime()).isHeld(lock))
                .map(lock -> lock.node());
    }

    public static String describeInstallation(String node) {
        return node + " is installing a release. Wait until it has finished; if it never will, run ngrid:lock-break "
                + LockView.INSTALLATION;
    }

    /** The configuration, restricted to this node and the connected voters. */
    private Configuration connectedOnly(Configuration configuration) {
        List<Member> connected =
                configuration.voters().stream().filter(this::isReachable).toList();
        return new Configuration(configuration.cluster(), connected, 0, configuration.level());
    }

    /** The connected nodes that do not support the level. */
    public List<Member> peersBelow(int level) {
        return connectedBelow(level).map(Advertised::member).toList();
    }

    private Stream<Advertised> connectedBelow(int level) {
        return advertised.values().stream()
                .filter(other -> other.level < level && connections.isConnected(other.member))
                .sorted(Comparator.comparing(other -> other.member.node()));
    }

    private List<Advertised> learnersBelow(int level, Configuration configuration) {
        return connectedBelow(level)
                .filter(other -> !configuration.isVoter(other.member)
                        && !configuration.removed().contains(other.member))
                .toList();
    }

    /** The highest level that all voters and connected learners support. */
    int automaticLevel(Configuration configuration) {
        return learnersBelow(knownLevel, configuration).stream()
                .mapToInt(Advertised::level)
                .reduce(commonLevel(configuration), Math::min);
    }

    /** The highest level that all voters support. */
    int commonLevel(Configuration configuration) {
        int common = knownLevel;
        for (Member voter : configuration.voters()) {
            common = Math.min(common, supportedLevel(voter));
        }
        return common;
    }

    /** Whether all voters are connected, and no node below {@link #automaticLevel} has been connected for the settle period. */
    boolean isSettled(Configuration configuration, long now) {
        return configuration.voters().stream().allMatch(this::isReachable) && unsettledNanos(configuration, now) == 0;
    }

    private long unsettledNanos(Configuration configuration, long now) {
        long longest = 0;
        for (Member voter : configuration.voters()) {
            Advertised peer = voter.node().equals(self) ? null : advertised.get(voter.node());
            longest = Math.max(longest, settleNanos - (now - (peer == null ? startedNanos : peer.sinceNanos)));
        }
        for (long seenNanos :
                learnerSeenNanos.headMap(automaticLevel(configuration)).values()) {
            longest = Math.max(longest, settleNanos - (now - seenNanos));
        }
        return longest;
    }

    private boolean isReachable(Member voter) {
        return voter.node().equals(self) || connections.isConnected(voter);
    }

    /**
     * Describes the voters that keep the cluster below the highest level that this node supports; empty if there are
     * none.
     */
    String blockers(Configuration configuration) {
        Map<NodeId, String> byNode = new TreeMap<>();
        for (Member voter : configuration.voters()) {
            if (!isReachable(voter)) {
                byNode.put(voter.node(), voter.node() + " is unreachable");
            } else if (supportedLevel(voter) < knownLevel) {
                byNode.put(voter.node(), voter.node() + " supports level " + supportedLevel(voter) + ": upgrade it");
            }
        }
        return String.join("; ", byNode.values());
    }

    private int supportedLevel(Member voter) {
        if (voter.node().equals(self)) {
            return knownLevel;
        }
        Advertised other = advertised.get(voter.node());
        return other == null || !other.member.equals(voter) ? 0 : other.level;
    }
}
