package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks votes [E1]: a vote is durable before any message depends on it, a node votes at most once per epoch, and its
 * epoch never decreases.
 */
final class VoteMonitor {
    private record Ballot(long epoch, Member voter) {}

    private record Candidacy(long epoch, Member candidate) {}

    private final InvariantMonitor monitor;
    private final Map<Member, Vote> durable = new HashMap<>();
    private final Map<Ballot, Member> granted = new HashMap<>();
    private final Map<Candidacy, LogPosition> candidacies = new HashMap<>();

    VoteMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Checks the vote that a node has recovered from disk. */
    void opened(Member member, Vote recovered) {
        Vote before = durable.get(member);
        monitor.require(
                before == null
                        || recovered.epoch() > before.epoch()
                        || recovered.epoch() == before.epoch() && !before.isContradictedBy(recovered),
                "[E1]",
                () -> member + " had made " + before + " durable, but recovered " + recovered);
        durable.put(member, recovered);
    }

    void rolledBack(NodeId node) {
        durable.keySet().removeIf(member -> member.node().equals(node));
        granted.keySet().removeIf(ballot -> ballot.voter().node().equals(node));
    }

    void written(Member member, Vote vote) {
        durable.put(member, vote);
    }

    long epoch(Member member) {
        Vote vote = durable.get(member);
        return vote == null ? 0 : vote.epoch();
    }

    /** Checks that an epoch in an outgoing message is durable. */
    void announces(Member member, long epoch) {
        monitor.require(
                epoch <= epoch(member),
                "[E1]",
                () -> member + " announces epoch " + epoch + ", but its durable vote is " + durable.get(member));
    }

    void requestsVote(Member candidate, long epoch, LogPosition last, boolean preVote) {
        if (!preVote) {
            candidacies.put(new Candidacy(epoch, candidate), last);
            votes(candidate, candidate, epoch);
        }
    }

    void grants(Member voter, NodeId to, long epoch, LogPosition voterLast) {
        Vote vote = durable.get(voter);
        Member candidate = candidacies.keySet().stream()
                .filter(candidacy -> candidacy.epoch() == epoch
                        && candidacy.candidate().node().equals(to))
                .map(Candidacy::candidate)
                .filter(requester -> vote != null && vote.isFor(requester))
                .findFirst()
                .orElse(null);
        if (candidate == null) {
            monitor.fail(
                    "[E1]",
                    voter + " votes for " + to + " in epoch " + epoch
                            + ", which has not requested it; its durable vote is " + vote);
            return;
        }
        votes(voter, candidate, epoch);
        LogPosition last = candidacies.get(new Candidacy(epoch, candidate));
        monitor.require(
                last != null && last.compareTo(voterLast) >= 0,
                "[E1]",
                () -> voter + " votes in epoch " + epoch + " for " + candidate + " whose log ends at " + last
                        + ", its own ends at " + voterLast);
    }

    /** Checks that a new leader has the votes of an election quorum of its configuration [M4]. */
    void elected(Member leader, long epoch, Configuration configuration) {
        List<Member> votes = configuration.allVoters().stream()
                .filter(voter -> voter.equals(leader) // its own vote is persisted before it announces its leadership
                        || leader.equals(granted.get(new Ballot(epoch, voter))))
                .toList();
        monitor.time.elected(
                epoch,
                Stream.concat(Stream.of(leader), votes.stream()).distinct().toList(),
                configuration);
        boolean isElected = configuration.voterSets().stream()
                .allMatch(set -> set.members().stream().filter(votes::contains).count()
                        >= set.quorums().election());
        monitor.require(
                isElected,
                "[E1]",
                () -> leader + " leads epoch " + epoch + " with the votes of " + votes + ", by " + configuration);
    }

    private void votes(Member voter, Member candidate, long epoch) {
        monitor.require(
                durable.containsKey(voter)
                        && durable.get(voter).epoch() == epoch
                        && durable.get(voter).isFor(candidate),
                "[E1]",
                () -> voter + " votes for " + candidate + " in epoch " + epoch + ", but its durable vote is "
                        + durable.get(voter));
        Member other = granted.putIfAbsent(new Ballot(epoch, voter), candidate);
        monitor.require(
                other == null || other.equals(candidate),
                "[E1]",
                () -> voter + " votes twice in epoch " + epoch + ", for " + other + " and " + candidate);
    }
}
