package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Recovers from a permanent loss of quorum. Its confirmation prompts cannot be skipped. */
@Service
@Command(
        scope = "ngrid",
        name = "force-recover",
        description =
                "After a permanent loss of quorum, reports the surviving logs and can turn this node into a new cluster")
public final class ForceRecoverCommand extends NodeCommand {
    private static final String CONFIRM_OPTION = "--yes-lose-what-only-missing-nodes-have";
    private static final String TERMINAL_HINT = "run it in the shell of bin/client, without -b";

    @Option(
            name = CONFIRM_OPTION,
            description = "Turn this node into a new cluster after two confirmations; otherwise only report")
    private boolean confirmed;

    @Override
    void run(Output out) {
        cluster().forceRecover(false).lines().forEach(out::print);
        if (!confirmed) {
            out.print("Nothing was changed. To make this node a new cluster: ngrid:force-recover " + CONFIRM_OPTION);
        } else if (askYesNo("Are the nodes that cannot be reached gone for good? (yes/no): ", TERMINAL_HINT)
                && askYesNo("Make this node a new cluster, and lose what only they have? (yes/no): ", TERMINAL_HINT)) {
            cluster().forceRecover(true).lines().forEach(out::print);
        } else {
            out.print("nothing was changed");
        }
    }
}
