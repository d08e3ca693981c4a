package io.ngrid.shell;

import io.ngrid.spi.admin.SearchOperations.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "element-delete-all", description = "Deletes all matching elements")
public final class ElementDeleteAllCommand extends BulkCommand {
    public ElementDeleteAllCommand() {
        super(Action.DELETE);
    }
}
