package io.ngrid.shell;

import io.ngrid.api.NodeState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sentences with which a node's status begins on a terminal. */
final class StatusVerdict {
    private static final int MAX_FINDINGS = 3;
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private StatusVerdict() {}

    /** @param timeToUpgrade null if the feature level is not about to rise */
    static List<String> lines(NodeStatus status, List<Finding> findings, @Nullable Duration timeToUpgrade) {
        List<String> lines = new ArrayList<>();
        lines.add(service(status)
                + (findings.isEmpty()
                        ? " There are no findings."
                        : " ngrid:findings has advice on " + Units.count(findings.size(), "finding") + ":"));
        findings.stream()
                .limit(MAX_FINDINGS)
                .forEach(finding -> lines.add(finding.severity() + ": " + finding.summary()));
        if (findings.size() > MAX_FINDINGS) {
            lines.add("(and " + (findings.size() - MAX_FINDINGS) + " more)");
        }
        Map<String, List<String>> versions = nodesByVersion(status);
        if (versions.size() > 1) {
            lines.add(versions.entrySet().stream()
                    .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
                    .collect(Collectors.joining("; ", "The versions are mixed: ", ".")));
        }
        if (timeToUpgrade != null) {
            lines.add(
                    timeToUpgrade.isZero()
                            ? "The time to downgrade is over: the feature level rises as soon as all voters are connected and none is installing a release."
                            : "Time left to downgrade: " + Units.rounded(timeToUpgrade.toMillis())
                                    + ". Then the feature level rises.");
        } else if (hasLeader(status) && status.featureLevel() < FeatureLevel.LATEST) {
            lines.add("A downgrade is still possible: the feature level stays at " + status.featureLevel()
                    + " until all voters support a higher one.");
        }
        return lines;
    }

    private static boolean hasLeader(NodeStatus status) {
        return status.leader() != null && (status.state() == NodeState.LEADER || status.state() == NodeState.FOLLOWER);
    }

    /** A node that is cut off cannot know whether the others serve. */
    private static String service(NodeStatus status) {
        if (hasLeader(status) && status.quorums().writesAllowed()) {
            return "The cluster serves.";
        }
        return hasLeader(status) && status.quorums().isEnough()
                ? "The cluster serves, but refuses writes."
                : "The cluster does not serve on this node.";
    }

    private static Map<String, List<String>> nodesByVersion(NodeStatus status) {
        Map<String, List<String>> nodes = new TreeMap<>(Comparator.comparing(StatusVerdict::sortKey));
        nodes.computeIfAbsent(status.version(), version -> new ArrayList<>())
                .add(status.node().value());
        status.peers()
                .forEach(peer -> nodes.computeIfAbsent(peer.version(), version -> new ArrayList<>())
                        .add(peer.node().value()));
        nodes.remove("");
        return nodes;
    }

    /** Pads the numbers, so that 1.9 precedes 1.10. A version cannot be parsed, because a peer may report any text. */
    private static String sortKey(String version) {
        return NUMBER.matcher(version).replaceAll(number -> "%10s".formatted(number.group()));
    }
}
