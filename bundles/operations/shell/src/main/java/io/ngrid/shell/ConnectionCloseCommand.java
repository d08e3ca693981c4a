package io.ngrid.shell;

import io.ngrid.spi.admin.ConnectionSummary;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "connection-close",
        description =
                "Closes a remote client's connection, which rolls back its transactions and redelivers its unsettled messages")
public final class ConnectionCloseCommand extends ConfirmedCommand {
    @Argument(
            index = 0,
            name = "connection",
            required = true,
            description = "ID of the connection, such as amqp-17@node-1")
    @Completion(ConnectionCompleter.class)
    private String id;

    @Override
    void run(Output out) {
        ConnectionSummary connection = connections().detail(id).connection();
        confirm(
                "Close connection " + id + " of user " + connection.user() + " from " + connection.remoteAddress(),
                () -> out.print(connections().close(id)),
                out);
    }
}
