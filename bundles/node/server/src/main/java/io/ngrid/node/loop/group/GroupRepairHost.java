package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Command;
import io.ngrid.node.loop.apply.ApplyScheduler;
import io.ngrid.node.loop.repair.RepairHost;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.message.Message;

/** Connects the repair of damaged files with a group's role, state and peers. */
record GroupRepairHost(GroupState group, ApplyScheduler applier, GroupHost node) implements RepairHost {

    @Override
    public GridState state() {
        return applier.state();
    }

    @Override
    public boolean isLeader() {
        return group.role != null && group.role.requests.isReady();
    }

    @Override
    public void propose(Command command) {
        if (group.role != null) {
            group.role.requests.proposeInternal(command);
        }
    }

    @Override
    public void send(NodeId to, Message message) {
        if (!group.degraded) {
            node.send(to, message);
        }
    }
}
