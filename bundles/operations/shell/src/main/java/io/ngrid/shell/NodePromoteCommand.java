package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "node-promote",
        description = "Promotes a learner to a voter, replacing the node's lost storage if it had one")
public final class NodePromoteCommand extends NodeCommand {
    @Argument(index = 0, name = "node", required = true, description = "ID of the node")
    @Completion(ConnectedPeerCompleter.class)
    private String learner;

    @Override
    void run(Output out) {
        out.print(cluster().promote(learner));
    }
}
