package io.ngrid.shell;

import io.ngrid.spi.admin.SearchOperations.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-retry-all",
        description = "Returns all matching dead letters to their queue, with their attempts reset")
public final class ElementRetryAllCommand extends BulkCommand {
    public ElementRetryAllCommand() {
        super(Action.RETRY);
    }

    @Override
    boolean isForDeadLetters() {
        return true;
    }
}
