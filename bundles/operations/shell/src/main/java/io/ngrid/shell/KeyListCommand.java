package io.ngrid.shell;

import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.preview;

import io.ngrid.spi.admin.KeyBacklogs;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "key-list",
        description = "Lists the ordering keys of a queue that have the most elements, and what holds each back")
public final class KeyListCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(name = "--max", description = "Maximum number of keys to show, 1 to " + KeyBacklogs.MAX_KEYS)
    private int max = KeyBacklogs.DEFAULT_KEYS;

    @Override
    void run(Output out) {
        KeyBacklogs keys = queues().keys(queue, max);
        Table table = new Table(
                preview("Key", 0),
                number("Elements", 0),
                number("In flight", 0),
                number("Sequence", 0),
                name("Held back by", 0),
                number("Remaining", 0));
        for (KeyBacklogs.Backlog key : keys.largest()) {
            table.row(
                    key.keyText(),
                    key.elements(),
                    key.inFlight(),
                    key.sequence(),
                    key.causeText(),
                    Formats.duration(key.remainingMillis()));
        }
        report(out, keys, table.whenEmpty("no ordering keys"));
        note(out, keys.summary());
    }
}
