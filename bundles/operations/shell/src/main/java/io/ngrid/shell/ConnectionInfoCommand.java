package io.ngrid.shell;

import io.ngrid.spi.admin.ConnectionDetail;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "connection-info",
        description = "Shows a remote client's connection with its producers, consumers and browsers")
public final class ConnectionInfoCommand extends TableCommand {
    @Argument(
            index = 0,
            name = "connection",
            required = true,
            description = "ID of the connection, such as amqp-17@node-1")
    @Completion(ConnectionCompleter.class)
    private String id;

    @Override
    void run(Output out) {
        ConnectionDetail detail = connections().detail(id);
        report(
                out,
                detail,
                () -> print(
                        out, ConnectionTables.details(detail.connection()), ConnectionTables.links(detail.links())));
    }
}
