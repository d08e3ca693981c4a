package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Collects the answers to one {@link Notice.CopyQuery}. A refilling node may have no log, so the answers also tell it the quorum. Thread-safe. */
final class CopyQuorum {
    /** Voters repeat their answers, so that one that fails after its verification stops counting. */
    static final long VALID_NANOS = 3_000_000_000L;

    private record Received(Notice.CopyVerified answer, long nanos) {}

    final long id = ThreadLocalRandom.current().nextLong();

    private final String self;
    private final Map<String, Received> answers = new ConcurrentHashMap<>();

    CopyQuorum(NodeId self) {
        this.self = self.value();
    }

    void received(NodeId from, Notice.CopyVerified answer, long now) {
        if (answer.id() == id && answer.voters().contains(from.value())) {
            answers.put(from.value(), new Received(answer, now));
        }
    }

    /** Whether a replication quorum of the other voters, or all of them if they are fewer, has verified its copies of a cluster. */
    boolean isReached(ClusterId cluster, long now) {
        List<Notice.CopyVerified> valid = answers.values().stream()
                .filter(each -> now - each.nanos() < VALID_NANOS)
                .map(Received::answer)
                .filter(answer -> answer.cluster().equals(cluster.toString()))
                .toList();
        if (valid.stream().distinct().count() != 1) { // answers differ while the membership changes
            return false;
        }
        Notice.CopyVerified agreed = valid.getFirst();
        long others =
                agreed.voters().stream().filter(voter -> !voter.equals(self)).count();
        return valid.size() >= Math.min(agreed.replicationQuorum(), others);
    }
}
