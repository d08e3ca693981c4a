package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "leader-transfer",
        description = "Transfers leadership to another node, for example before maintenance; no call fails")
public final class LeaderTransferCommand extends NodeCommand {
    @Argument(
            index = 0,
            name = "node",
            description = "ID of the new leader; defaults to the ready voter with the highest ID")
    @Completion(VoterCompleter.class)
    private @Nullable String successor;

    @Override
    void run(Output out) {
        out.print(
                cluster().transferLeadership(successor == null ? "" : successor).summary());
    }
}
