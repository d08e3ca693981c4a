package io.ngrid.node.loop.repair;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Command;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.message.Message;

/** The group, as the classes of this package see it. Event loop only. */
public interface RepairHost {

    /** The applied state. */
    GridState state();

    boolean isLeader();

    /** Proposes a command if this node leads and accepts writes. Otherwise it has no effect. */
    void propose(Command command);

    void send(NodeId to, Message message);
}
