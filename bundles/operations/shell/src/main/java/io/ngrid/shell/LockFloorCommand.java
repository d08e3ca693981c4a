package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "lock-floor",
        description =
                "Makes all future fencing tokens higher than a floor, as needed after a restore; never lowers them")
public final class LockFloorCommand extends NodeCommand {
    @Argument(
            index = 0,
            name = "floor",
            required = true,
            description = "The highest token that an external system has seen")
    private long floor;

    @Override
    void run(Output out) {
        out.print(cluster().raiseTokens(floor));
    }
}
