package io.ngrid.shell;

import java.nio.file.Path;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "backup",
        description = "Writes a point-in-time backup of all queues and maps while the cluster is running")
public final class BackupCommand extends NodeCommand {
    @Argument(
            index = 0,
            name = "directory",
            required = true,
            description = "Target directory on this machine; must not exist")
    private String directory;

    @Override
    void run(Output out) {
        out.print(cluster().backup(Path.of(directory), out::print));
    }
}
