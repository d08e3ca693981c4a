package io.ngrid.shell;

import java.nio.file.Path;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "import",
        description = "Imports queues and maps into the running cluster from a file written by bin/ngrid-export")
public final class ImportCommand extends NodeCommand {
    @Argument(index = 0, name = "file", required = true, description = "A JSON Lines file in UTF-8")
    private String file;

    @Option(name = "--append", description = "Add to queues and maps that are not empty")
    private boolean append;

    @Override
    void run(Output out) {
        out.print(cluster().importLines(Path.of(file), append, out::print));
    }
}
