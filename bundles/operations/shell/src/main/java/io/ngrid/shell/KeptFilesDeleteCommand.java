package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "kept-files-delete",
        description = "Deletes files that this node has kept, for example from before a refill")
public final class KeptFilesDeleteCommand extends ConfirmedCommand {
    @Argument(
            index = 0,
            name = "directory",
            required = true,
            description = "Name of the subdirectory, from ngrid:findings")
    private String directory;

    @Override
    void run(Output out) {
        confirm(
                "Delete " + directory + " on this node, although it may have the last copy of some data",
                () -> cluster().deleteKeptFiles(directory),
                out);
    }
}
