package io.ngrid.node.loop.group;

import io.ngrid.api.NGridConfig;
import io.ngrid.node.loop.apply.ApplyScheduler;
import io.ngrid.node.loop.apply.Checkpointer;
import io.ngrid.node.loop.apply.StateAgreement;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.repair.Repairer;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.Group;

/**
 * The collaborators that the components of one {@link ReplicatedGroup} share.
 *
 * @param votes the barrier that both drivers pass through, so that no effect overtakes a vote's fsync [E1]
 */
record GroupContext(
        Member self,
        NGridConfig config,
        SizeLimits limits,
        Group store,
        GroupLanes lanes,
        GroupHost host,
        VoteWriter votes,
        RollbackDetector rollbacks,
        StateAgreement agreement,
        ApplyScheduler applier,
        FsyncMonitor fsyncs,
        ElementReader reader,
        Repairer repairer,
        MemoryBudget memory,
        Checkpointer checkpointer,
        LeaderRequests.Out clients) {}
