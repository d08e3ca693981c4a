package io.ngrid.model;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates the events and effects of the nodes' cores, and the operations of their storages, into steps of the
 * specification. It observes what really happens: votes when they are written, flushes when they return, and logs as
 * they are recovered. A crash is recorded when the node restarts. Until then, the node just takes no steps.
 */
final class Recording {
    /** The read being tracked. The specification models one read at a time. */
    private record Read(NodeId at, long epoch, long number, long round, Set<NodeId> echoed) {}

    private final Steps steps;
    private final Map<NodeId, RecordedNode> nodes = new TreeMap<>();
    private @Nullable Read read;

    Recording(Steps steps) {
        this.steps = steps;
    }

    private RecordedNode node(NodeId id) {
        return nodes.computeIfAbsent(id, created -> new RecordedNode());
    }

    // ---- starts and storage

    /**
     * Records a start from the recovered state. The very first start counts as a restart from the result of the
     * formation.
     */
    void started(Member self, Vote vote, LogReader log, long appliedIndex) {
        NodeId id = self.node();
        RecordedNode node = node(id);
        if (node.storage != null && !node.storage.equals(self.storage())) {
            steps.end(id + " has a new storage");
        }
        node.storage = self.storage();
        node.restarted();
        dropReadOf(id);
        if (vote.equals(node.writing)) {
            recordVote(id, vote);
        }
        node.writing = null;
        LogPosition snapshot = node.installing;
        node.installing = null;
        if (snapshot != null && snapshot.index() == appliedIndex) {
            String kept = log.firstIndex() <= appliedIndex ? "kept" : "restarted";
            steps.add("install", id, snapshot.index(), snapshot.epoch(), kept);
        }
        List<Long> found = new ArrayList<>();
        for (long index = log.firstIndex(); index <= log.last().index(); index++) {
            found.add(log.epochAt(index));
        }
        node.log.recovered(log.firstIndex(), found);
        node.commitIndex = appliedIndex;
        steps.add("crash", id, vote.epoch(), name(vote.votedFor()), log.firstIndex(), found, appliedIndex);
    }

    /** Records that a snapshot is about to be installed. The next start shows whether that succeeded [C1]. */
    void installing(NodeId id, long index, long epoch) {
        node(id).installing = new LogPosition(epoch, index);
    }

    void writing(NodeId id, Vote vote) {
        node(id).writing = vote;
    }

    void written(NodeId id, Vote vote) {
        RecordedNode node = node(id);
        if (!node.adoptsEntries) { // otherwise the write is recorded together with the fetched entries
            node.writing = null;
            recordVote(id, vote);
        }
        node.written();
    }

    private void recordVote(NodeId id, Vote vote) {
        RecordedNode node = node(id);
        if (vote.equals(node.vote) || node.degraded) {
            return;
        }
        node.vote = vote;
        steps.epoch(vote.epoch());
        NodeId votedFor = vote.votedFor();
        if (votedFor == null) {
            steps.add("adopt", id, vote.epoch());
        } else if (votedFor.equals(id)) {
            steps.add("stand", id, vote.epoch());
        } else {
            steps.add("grant", id, votedFor, vote.epoch());
        }
        node.leaderEpoch = 0;
        dropReadOf(id);
    }

    void flushed(NodeId id, long ticket) {
        RecordedNode node = node(id);
        if (node.log.disk.flushed(ticket) && !node.degraded) {
            steps.add("flush", id, node.log.disk.index());
        }
    }

    private static String name(@Nullable NodeId node) {
        return node == null ? "none" : node.value();
    }

    // ---- elections

    /** A degraded node steps down, and takes no further steps until it restarts. */
    void degraded(NodeId id) {
        RecordedNode node = node(id);
        if (node.leaderEpoch > 0) {
            steps.add("down", id, node.leaderEpoch);
        }
        node.leaderEpoch = 0;
        dropReadOf(id);
        node.degraded = true;
    }

    void decided(NodeId id, List<ElectionEffect> effects) {
        RecordedNode node = node(id);
        int writes = 0;
        for (ElectionEffect effect : effects) {
            if (effect instanceof ElectionEffect.PersistVote) {
                writes++;
            } else if (effect instanceof ElectionEffect.AppendFetched) {
                node.adoptsEntries = writes > 0;
            } else if (effect instanceof ElectionEffect.Send send && send.message() instanceof Heartbeat heartbeat) {
                Read tracked = read;
                if (tracked != null
                        && tracked.at.equals(send.to())
                        && heartbeat.epoch() == tracked.epoch
                        && heartbeat.echoEpoch() == tracked.epoch
                        && heartbeat.echoRound() >= tracked.round
                        && tracked.echoed.add(id)) {
                    node.after(writes, () -> steps.add("echo", id));
                }
            }
        }
    }

    // ---- replication

    void decided(NodeId id, ReplicationEvent event, List<ReplicationEffect> effects) {
        RecordedNode node = node(id);
        long truncateFrom = 0;
        List<Long> appended = new ArrayList<>();
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Truncate cut) {
                truncateFrom = cut.fromIndex();
                node.log.truncate(cut.ticket(), cut.fromIndex());
            } else if (effect instanceof ReplicationEffect.Append append) {
                List<Long> epochs =
                        append.entries().stream().map(LogEntry::epoch).toList();
                appended.addAll(epochs);
                node.log.append(append.ticket(), epochs);
            } else if (effect instanceof ReplicationEffect.Configured) {
                steps.end("the voters change");
            }
        }
        if (node.degraded) {
            return;
        }
        if (event instanceof ReplicationEvent.Lead lead) {
            node.leaderEpoch = lead.epoch();
            node.noOpIndex = node.log.length();
            steps.add("lead", id, lead.epoch(), node.log.length());
        } else if (event instanceof ReplicationEvent.Follow follow) {
            follows(id, node, follow.epoch());
        } else if (event instanceof ReplicationEvent.Requested requested) {
            requested(id, node, requested.request(), truncateFrom, appended, effects);
        } else if (event instanceof ReplicationEvent.LeaderCommit leaderCommit && node.leaderEpoch == 0) {
            onLeaderCommit(id, node, leaderCommit, effects);
        } else if (event instanceof ReplicationEvent.Flushed flushed) {
            node.log.reported.flushed(flushed.ticket());
            if (node.leaderEpoch > 0) { // the leader's own disk counts like any other [R2]
                steps.add("ack", id, node.leaderEpoch, node.log.reported.index());
            }
        } else if (node.leaderEpoch > 0 && !appended.isEmpty()) { // a proposal or a tick
            steps.add("offer", id, node.leaderEpoch, appended.size());
        } else if (event instanceof ReplicationEvent.FetchReceived fetch) {
            recordFetch(id, fetch.from().node(), effects);
        } else if (event instanceof ReplicationEvent.EntriesFetched fetched) {
            recordAdoption(id, node, fetched.entries().epoch(), truncateFrom, appended);
        } else if (event instanceof ReplicationEvent.ReadRequested requested) {
            trackRead(id, node, requested);
        }
        effects.forEach(effect -> recordEffect(id, node, effect));
    }

    private void follows(NodeId id, RecordedNode node, long epoch) {
        if (node.leaderEpoch == epoch) {
            steps.add("down", id, epoch);
        }
        node.leaderEpoch = 0;
        dropReadOf(id);
    }

    private void recordFetch(NodeId id, NodeId requester, List<ReplicationEffect> effects) {
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Send send
                    && send.message() instanceof LogEntries answer
                    && !answer.entries().isEmpty()) {
                LogPosition last = answer.last();
                steps.add("fetch", requester, id, answer.epoch(), last.epoch(), last.index());
            }
        }
    }

    /**
     * Records fetched entries together with the vote written for them. If the entries were rejected, records only the
     * vote.
     */
    private void recordAdoption(NodeId id, RecordedNode node, long sender, long truncateFrom, List<Long> appended) {
        Vote vote = node.adoptsEntries ? node.writing : null;
        node.adoptsEntries = false;
        node.writing = null;
        if (appended.isEmpty()) {
            if (vote != null) {
                recordVote(id, vote);
            }
            return;
        }
        if (vote != null) {
            node.vote = vote;
            steps.epoch(vote.epoch());
        }
        steps.add("use", id, sender, node.vote.epoch(), truncateFrom, appended);
    }

    private void requested(
            NodeId id,
            RecordedNode node,
            ReplicationRequest request,
            long truncateFrom,
            List<Long> appended,
            List<ReplicationEffect> effects) {
        boolean rejected = effects.stream()
                .anyMatch(effect -> effect instanceof ReplicationEffect.Send send
                        && send.message() instanceof ReplicationAck ack
                        && !ack.accepted());
        if (!rejected) {
            commit(node, effects);
            steps.add(
                    "replicate",
                    id,
                    request.epoch(),
                    request.previous().epoch(),
                    request.previous().index(),
                    request.entries().stream().map(LogEntry::epoch).toList(),
                    request.commitIndex(),
                    truncateFrom,
                    appended,
                    node.commitIndex);
        }
    }

    /** A commit index in a heartbeat is modelled as an empty request at position 0. */
    private void onLeaderCommit(
            NodeId id, RecordedNode node, ReplicationEvent.LeaderCommit leaderCommit, List<ReplicationEffect> effects) {
        if (commit(node, effects)) {
            steps.add(
                    "replicate",
                    id,
                    leaderCommit.epoch(),
                    0,
                    0,
                    List.of(),
                    leaderCommit.commitIndex(),
                    0,
                    List.of(),
                    node.commitIndex);
        }
    }

    private static boolean commit(RecordedNode node, List<ReplicationEffect> effects) {
        boolean advanced = false;
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Committed committed) {
                node.commitIndex = committed.index();
                advanced = true;
            }
        }
        return advanced;
    }

    private void recordEffect(NodeId id, RecordedNode node, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.Send send
                && send.message() instanceof ReplicationAck ack
                && ack.accepted()) {
            steps.add(node.leaderEpoch > 0 ? "show" : "ack", id, ack.epoch(), ack.index());
        } else if (effect instanceof ReplicationEffect.Committed committed && node.leaderEpoch > 0) {
            node.commitIndex = committed.index();
            steps.add("commit", id, node.leaderEpoch, committed.index());
        } else if (effect instanceof ReplicationEffect.Answerable answerable && node.leaderEpoch == 0) {
            node.commitIndex = Math.max(node.commitIndex, answerable.index());
            steps.add("count", id, answerable.index());
        } else if (effect instanceof ReplicationEffect.Answerable answerable) {
            steps.add("answer", id, node.leaderEpoch, answerable.index());
        } else if (effect instanceof ReplicationEffect.ReadConfirmed confirmed
                && read != null
                && read.at.equals(id)
                && read.number == confirmed.read()) {
            read = null;
            steps.add("confirm", id, confirmed.index());
        }
    }

    // ---- reads

    private void trackRead(NodeId id, RecordedNode node, ReplicationEvent.ReadRequested requested) {
        if (read == null && node.leaderEpoch > 0 && node.commitIndex >= node.noOpIndex) {
            read = new Read(id, node.leaderEpoch, requested.read(), requested.round(), new HashSet<>(Set.of(id)));
            steps.add("read", id, node.leaderEpoch);
        }
    }

    private void dropReadOf(NodeId id) {
        if (read != null && read.at.equals(id)) {
            read = null;
            steps.add("drop", id);
        }
    }
}
