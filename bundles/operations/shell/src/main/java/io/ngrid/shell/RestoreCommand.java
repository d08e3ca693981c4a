package io.ngrid.shell;

import io.ngrid.spi.view.Selection;
import java.nio.file.Path;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "restore",
        description = "Restores one or all queues and maps of a backup into the running cluster")
public final class RestoreCommand extends NodeCommand {
    @Argument(
            index = 0,
            name = "directory",
            required = true,
            description = "The backup, or the data directory of a node that is not running")
    private String directory;

    @Option(name = "--queue", description = "Restore only this queue, or with topic:NAME a topic and its subscriptions")
    @Destination
    private @Nullable String queue;

    @Option(name = "--map", description = "Restore only this map")
    private @Nullable String map;

    @Option(name = "--as", description = "New name for the selected queue or map")
    @Destination
    private @Nullable String as;

    @Option(name = "--append", description = "Add to queues and maps that are not empty")
    private boolean append;

    @Override
    void run(Output out) {
        out.print(cluster().restore(Path.of(directory), new Selection(queue, map, as), append, out::print));
    }
}
