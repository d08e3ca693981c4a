package io.ngrid.replication.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Computes quorum progress for one voter set. The local node counts only if it is in the set [M3]. */
final class Tally {
    final Quorums quorums;
    private final boolean countsSelf;
    final List<Progress> others;

    /** Reused, because each event of the leader needs three results. */
    private final long[] reached;

    /**
     * @param followers the progress of at least all voters other than the local node
     */
    Tally(VoterSet voters, Member self, Map<Member, Progress> followers) {
        quorums = voters.quorums();
        countsSelf = voters.members().contains(self);
        others = voters.members().stream()
                .filter(voter -> !voter.equals(self))
                .map(followers::get)
                .toList();
        reached = new long[others.size() + (countsSelf ? 1 : 0)];
    }

    /** Returns the highest value that {@code count} voters have reached, whether or not they are connected. */
    long reachedBy(int count, long own, ToLongFunction<Progress> value) {
        for (int i = 0; i < others.size(); i++) {
            reached[i] = value.applyAsLong(others.get(i));
        }
        if (countsSelf) {
            reached[others.size()] = own;
        }
        Arrays.sort(reached);
        return reached[reached.length - count];
    }
}
