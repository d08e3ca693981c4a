package io.ngrid.node.loop.status;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Impairments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * How many voters can vote and acknowledge, as one node sees them [M9].
 *
 * @param disks the disk of each node that is reachable, including this node; {@link DiskHealth#DAMAGED} if it is degraded
 */
record QuorumHealth(Configuration configuration, Map<Member, DiskHealth> disks, Impairments impairments) {
    private enum Condition {
        UNREACHABLE(" is unreachable", " are unreachable"),
        BROKEN_LINK(
                " is unreachable because its link to this node is broken",
                " are unreachable because their links to this node are broken"),
        NEW_DISK(" is a learner with a new disk", " are learners with new disks"),
        DEGRADED(" is degraded", " are degraded"),
        IMPAIRED_DISK(" has a full or slow disk", " have full or slow disks"),
        BEHIND(" is far behind", " are far behind"),
        HEALTHY("", "");

        final String singular;
        final String plural;

        Condition(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }
    }

    /** Voters that are reachable and not degraded. */
    int available() {
        return available(configuration.current());
    }

    /** Whether those voters can elect a leader and acknowledge writes, in both sets of a joint configuration. */
    boolean hasQuorum() {
        return configuration.voterSets().stream().allMatch(voters -> available(voters) >= needed(voters));
    }

    /** A voter that is far behind, or has a full or slow disk, may be unable to acknowledge, so it adds no fault tolerance. */
    int faultTolerance() {
        int margin = Integer.MAX_VALUE;
        for (VoterSet voters : configuration.voterSets()) {
            margin = Math.min(margin, count(voters, Set.of(Condition.HEALTHY)) - needed(voters));
        }
        return Math.max(0, margin);
    }

    /** Names the voters that are not healthy, and the consequence; empty if there are none. */
    String describe() {
        String problems = problems();
        return problems.isEmpty() ? "" : problems + ": " + consequence() + remedy();
    }

    /**
     * Explains why the other voters could not serve without this one; empty if they could.
     *
     * @param reaches whether the first voter hears the second
     */
    String whyNeeded(Member self, BiPredicate<NodeId, NodeId> reaches) {
        for (VoterSet voters : configuration.voterSets()) {
            List<NodeId> healthy = voters.members().stream()
                    .filter(voter -> !voter.equals(self) && condition(voter) == Condition.HEALTHY)
                    .map(Member::node)
                    .toList();
            long linked = healthy.stream()
                    .mapToLong(one -> healthy.stream()
                            .filter(other ->
                                    one.equals(other) || (reaches.test(one, other) && reaches.test(other, one)))
                            .count())
                    .max()
                    .orElse(0);
            int needed = needed(voters);
            if (linked < needed) {
                String cause = healthy.size() >= needed ? "the others do not reach each other" : problems();
                return "writes need " + needed + " of " + voters.members().size() + " voters, and " + linked
                        + " would remain" + (cause.isEmpty() ? "" : ": " + cause + remedy());
            }
        }
        return "";
    }

    private String problems() {
        List<String> problems = new ArrayList<>();
        for (Condition condition : Condition.values()) {
            List<Member> voters = configuration.allVoters().stream()
                    .filter(voter -> condition(voter) == condition)
                    .toList();
            if (condition != Condition.HEALTHY && !voters.isEmpty()) {
                problems.add(voters.stream().map(voter -> voter.node().value()).collect(Collectors.joining(", "))
                        + (voters.size() == 1 ? condition.singular : condition.plural));
            }
        }
        return String.join("; ", problems);
    }

    private String remedy() {
        String commands = configuration.voters().stream()
                .filter(voter -> condition(voter) == Condition.NEW_DISK)
                .map(voter -> "ngrid:node-promote " + voter.node())
                .collect(Collectors.joining("; "));
        return commands.isEmpty() || !hasQuorum() ? "" : ". If the old disk is lost, run: " + commands;
    }

    private String consequence() {
        for (VoterSet voters : configuration.voterSets()) {
            Quorums quorums = voters.quorums();
            int available = available(voters);
            if (available < quorums.replication()) {
                return "writes need " + quorums.replication() + " of " + quorums.voters() + " voters, " + available
                        + (available == 1 ? " is" : " are") + " available";
            }
        }
        return faultTolerance() > 0 ? faultTolerance() + " more may fail" : "no other voter may fail";
    }

    private int available(VoterSet voters) {
        return count(voters, Set.of(Condition.HEALTHY, Condition.IMPAIRED_DISK, Condition.BEHIND));
    }

    private static int needed(VoterSet voters) {
        return Math.max(voters.quorums().replication(), voters.quorums().election());
    }

    private int count(VoterSet voters, Set<Condition> conditions) {
        return (int) voters.members().stream()
                .filter(voter -> conditions.contains(condition(voter)))
                .count();
    }

    private Condition condition(Member voter) {
        DiskHealth disk = disks.get(voter);
        String node = voter.node().value();
        if (disk == null && impairments.brokenLinks().contains(node)) {
            return Condition.BROKEN_LINK;
        }
        if (disk == null) {
            return disks.keySet().stream()
                            .anyMatch(other -> other.node().equals(voter.node()) && !configuration.isVoter(other))
                    ? Condition.NEW_DISK
                    : Condition.UNREACHABLE;
        }
        return switch (disk) {
            case DAMAGED -> Condition.DEGRADED;
            case FULL, SLOW, FULL_OR_SLOW -> Condition.IMPAIRED_DISK;
            case FINE, UNKNOWN -> impairments.votersBehind().contains(node) ? Condition.BEHIND : Condition.HEALTHY;
        };
    }
}
