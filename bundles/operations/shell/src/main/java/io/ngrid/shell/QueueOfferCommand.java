package io.ngrid.shell;

import io.ngrid.api.OfferResult;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(scope = "ngrid", name = "queue-offer", description = "Appends a text element to a queue")
public final class QueueOfferCommand extends OfferOptionsCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Argument(index = 1, name = "text", required = true, description = "The element")
    private String text;

    @Option(name = "--job-id", description = "Job ID, by which the element can be replaced, found and cancelled")
    private @Nullable String jobId;

    @Option(
            name = "--job-mode",
            description = "If an element with the job ID is waiting: keep (the default) or replace")
    private @Nullable String jobMode;

    @Option(name = "--sequence", description = "Print the element's sequence after the result, or - if it has none")
    private boolean sequence;

    @Override
    void run(Output out) {
        out.print(options().with("job.id", jobId).with("job.mode", jobMode).applyTo(options -> offer(options, out)));
    }

    private String offer(Map<String, String> options, Output out) {
        OfferResult result = queues().offer(queue, text, options);
        if (result.status() == OfferResult.Status.FULL && options.containsKey("ordering.key")) {
            out.note(queues().explainFull(queue, options));
        }
        return describe(result, out);
    }

    /** Scripts compare the whole output with one word, so they receive the sequence only on request. */
    private String describe(OfferResult result, Output out) {
        String word = switch (result.status()) {
            case ADDED -> "offered";
            case DUPLICATE -> "duplicate";
            case KEPT -> "kept";
            case FULL -> "full";
        };
        if (sequence) {
            return word + " " + Formats.orDash(result.sequence());
        }
        return out.isTerminal() && result.sequence() >= 0 ? word + " (sequence " + result.sequence() + ")" : word;
    }
}
