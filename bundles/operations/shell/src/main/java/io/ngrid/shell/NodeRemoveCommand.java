package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "node-remove",
        description = "Removes a node from the cluster; calls on that node fail afterwards")
public final class NodeRemoveCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "node", required = true, description = "ID of the node")
    @Completion(PeerCompleter.class)
    private String member;

    @Override
    void run(Output out) {
        confirm(
                "Remove " + member + " from the cluster",
                () -> out.print(cluster().remove(member)),
                out);
    }
}
