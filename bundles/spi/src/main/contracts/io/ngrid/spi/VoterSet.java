package io.ngrid.spi;

import io.ngrid.api.ConfigurationException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A set of voters and its replication quorum.
 *
 * @param members the voters, sorted by node ID
 * @param replicationQuorum W as configured: 1 to the number of voters, or 0 for a majority
 */
public record VoterSet(List<Member> members, int replicationQuorum) {
    /**
     * Sorts and validates the voters.
     *
     * @throws ConfigurationException if there are none, a node ID occurs twice, or W is out of range
     */
    public VoterSet {
        members = members.stream().sorted(Comparator.comparing(Member::node)).toList();
        if (members.isEmpty()) {
            throw new ConfigurationException("a cluster needs at least one voter");
        }
        if (members.stream().map(Member::node).distinct().count() != members.size()) {
            throw new ConfigurationException("a node ID occurs twice among the voters " + members);
        }
        if (replicationQuorum < 0 || replicationQuorum > members.size()) {
            throw new ConfigurationException("replication.quorum = " + replicationQuorum
                    + " is not allowed: majority, or 1 to " + members.size() + ", the number of voters");
        }
    }

    /**
     * The quorums of these voters.
     *
     * @return N, W, E and C
     */
    public Quorums quorums() {
        return Quorums.of(members.size(), replicationQuorum);
    }

    int count(Predicate<Member> condition) {
        int count = 0;
        for (Member member : members) {
            count += condition.test(member) ? 1 : 0;
        }
        return count;
    }
}
