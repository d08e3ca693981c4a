package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "quorum-set",
        description = "Sets the number of disks that must hold a write before it is acknowledged")
public final class QuorumSetCommand extends NodeCommand {
    @Argument(index = 0, name = "quorum", required = true, description = "majority, or 1 to the number of voters")
    private String quorum;

    @Override
    void run(Output out) {
        out.print(cluster().setQuorum(quorum));
    }
}
