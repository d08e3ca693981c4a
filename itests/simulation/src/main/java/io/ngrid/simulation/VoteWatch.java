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

/** Promises: durable before anything that depends on them, never two votes an epoch, never back [E1]. */
final class VoteWatch {
    private record Ballot(long epoch, Member voter) {}

    private record Asked(long epoch, Member candidate) {}

    private final Watch watch;
    private final Map<Member, Vote> durable = new HashMap<>();
    private final Map<Ballot, Member> given = new HashMap<>();
    private final Map<Asked, LogPosition> asked = new HashMap<>();

    VoteWatch(Watch watch) {
        this.watch = watch;
    }

    /** A node has opened its vote. */
    void opened(Member member, Vote found) {
        Vote before = durable.get(member);
        watch.require(
                before == null
                        || found.epoch() > before.epoch()
                        || found.epoch() == before.epoch() && !before.isContradictedBy(found),
                "[E1]",
                () -> member + " had made " + before + " durable, now it is " + found);
        durable.put(member, found);
    }

    void setBack(NodeId node) {
        durable.keySet().removeIf(member -> member.node().equals(node));
        given.keySet().removeIf(ballot -> ballot.voter().node().equals(node));
    }

    void written(Member member, Vote vote) {
        durable.put(member, vote);
    }

    long epoch(Member member) {
        Vote vote = durable.get(member);
        return vote == null ? 0 : vote.epoch();
    }

    /** A node shows an epoch as its own. */
    void shows(Member member, long epoch) {
        watch.require(
                epoch <= epoch(member),
                "[E1]",
                () -> member + " shows epoch " + epoch + ", durable is " + durable.get(member));
    }

    void asks(Member candidate, long epoch, LogPosition last, boolean preVote) {
        if (!preVote) {
            asked.put(new Asked(epoch, candidate), last);
            votes(candidate, candidate, epoch);
        }
    }

    void grants(Member voter, NodeId to, long epoch, LogPosition own) {
        Vote vote = durable.get(voter);
        Member candidate = asked.keySet().stream()
                .filter(ask -> ask.epoch() == epoch && ask.candidate().node().equals(to))
                .map(Asked::candidate)
                .filter(asking -> vote != null && vote.isFor(asking))
                .findFirst()
                .orElse(null);
        if (candidate == null) {
            watch.fail(
                    "[E1]",
                    voter + " votes for " + to + " in epoch " + epoch + ", which has not asked; durable is " + vote);
            return;
        }
        votes(voter, candidate, epoch);
        LogPosition last = asked.get(new Asked(epoch, candidate));
        watch.require(
                last != null && last.compareTo(own) >= 0,
                "[E1]",
                () -> voter + " votes in epoch " + epoch + " for " + candidate + " whose log ends at " + last
                        + ", its own ends at " + own);
    }

    /** A candidate takes itself for elected: E of the voters that its configuration names gave it their votes [M4]. */
    void elected(Member leader, long epoch, Configuration configuration) {
        List<Member> votes = configuration.allVoters().stream()
                .filter(voter -> voter.equals(leader) // its own is written before anybody hears of this
                        || leader.equals(given.get(new Ballot(epoch, voter))))
                .toList();
        watch.time.elected(
                epoch,
                Stream.concat(Stream.of(leader), votes.stream()).distinct().toList(),
                configuration);
        boolean isElected = configuration.voterSets().stream()
                .allMatch(set -> set.members().stream().filter(votes::contains).count()
                        >= set.quorums().election());
        watch.require(
                isElected,
                "[E1]",
                () -> leader + " leads epoch " + epoch + " with the votes of " + votes + ", by " + configuration);
    }

    private void votes(Member voter, Member candidate, long epoch) {
        watch.require(
                durable.containsKey(voter)
                        && durable.get(voter).epoch() == epoch
                        && durable.get(voter).isFor(candidate),
                "[E1]",
                () -> voter + " votes for " + candidate + " in epoch " + epoch + ", durable is " + durable.get(voter));
        Member other = given.putIfAbsent(new Ballot(epoch, voter), candidate);
        watch.require(
                other == null || other.equals(candidate),
                "[E1]",
                () -> voter + " votes twice in epoch " + epoch + ", for " + other + " and " + candidate);
    }
}
