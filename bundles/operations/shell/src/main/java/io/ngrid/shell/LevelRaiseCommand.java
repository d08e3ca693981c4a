package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "level-raise",
        description = "Raises the feature level to the highest that all nodes support; prevents downgrades")
public final class LevelRaiseCommand extends NodeCommand {
    @Option(
            name = "--without-absent",
            description = "Do not wait for disconnected nodes; they are rejected if they return with an older version")
    private boolean withoutAbsent;

    @Override
    void run(Output out) {
        out.print(cluster().upgrade(withoutAbsent));
    }
}
