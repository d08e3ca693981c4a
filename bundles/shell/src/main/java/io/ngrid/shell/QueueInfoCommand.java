package io.ngrid.shell;

import io.ngrid.api.Codecs;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-info",
        description = "Shows the settings, statistics, in-flight elements and dead letters of a queue")
public final class QueueInfoCommand extends QueueCommand {

    @Option(name = "--max", description = "Maximum number of dead letters to show, 1 to 10,000")
    private int max = 20;

    @Option(name = "--no-format", description = "Print without borders and headers, for scripts")
    private boolean noFormat;

    @Override
    void run(NodeView node, PrintStream out) {
        NodeStatus status = node.statusNow();
        NodeStatus.QueueView view = findQueue(status, queue);
        Tables.queue(view).print(out, !noFormat);
        if (status.featureLevel() >= FeatureLevel.DELIVERIES) {
            Tables.held(node.held(queue)).print(out, !noFormat);
            QueueSettings settings = findQueueSettings(node, queue);
            Tables.deadLetterTable(node.node().queue(settings, Codecs.bytes()).deadLetters(0, max))
                    .print(out, !noFormat);
        }
    }
}
