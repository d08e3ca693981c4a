package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-browse", description = "Shows elements of a queue without removing them")
public final class QueueBrowseCommand extends QueueCommand {

    @Option(name = "--offset", description = "Number of elements to skip")
    private long offset;

    @Option(name = "--max", description = "Maximum number of elements to show, 1 to 10,000")
    private int max = 100;

    @Option(name = "--no-format", description = "Print without borders and headers, for scripts")
    private boolean noFormat;

    @Override
    void run(NodeView node, PrintStream out) {
        Tables.elements(offset, text(node).browse(queue, offset, max), !noFormat)
                .print(out, !noFormat);
    }
}
