package io.ngrid.shell;

import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations.Field;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.util.Set;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** A command that searches the elements of a queue. */
abstract class SearchCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue, without .dlq")
    @Completion(QueueNameCompleter.class)
    @Destination
    String queue;

    @Argument(index = 1, name = "text", description = "Text that an element must contain, ignoring case")
    String text = "";

    @Option(
            name = "--in",
            description =
                    "Where to look for the text: content, header, key, job or reason, separated by commas; defaults to all")
    @Completion(
            value = StringsCompleter.class,
            values = {"content", "header", "key", "job", "reason"})
    private String fields = "";

    final Query query(Set<ElementGroup> groups) {
        return new Query(queue, groups, text, SearchFormat.choices("--in", fields, Field.class), "");
    }

    final SearchRun newRun(Output out) {
        return new SearchRun(searches(), out, isForTerminal(out) && !isJson());
    }

    /** Searches to the end. The result may still have a caveat in its message. */
    final Status search(SearchRun run, Query query) {
        Status status = run.await(searches().start(query));
        if (status.phase() != Phase.SEARCHED || run.isInterrupted()) {
            throw run.incomplete(status);
        }
        return status;
    }
}
