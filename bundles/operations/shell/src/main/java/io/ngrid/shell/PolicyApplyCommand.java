package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.PolicyOperations.Change;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Applies this node's policies to existing queues. */
@Service
@Command(
        scope = "ngrid",
        name = "policy-apply",
        description =
                "Applies this node's policies to the existing queues and subscriptions that clients have created, after a preview")
public final class PolicyApplyCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "queues", description = "Name of a queue, with * for any text; by default all")
    @Completion(QueueNameCompleter.class)
    private String queues = "*";

    @Option(name = "--dry-run", description = "Show the preview, and change nothing")
    private boolean dryRun;

    @Override
    void run(Output out) {
        List<Change> preview = policies().preview(queues);
        for (Change change : preview) {
            List<String> lines = change.lines();
            out.print(lines.getFirst());
            lines.stream().skip(1).forEach(line -> out.print("    " + line));
        }
        List<Change> changes = Change.applicable(preview);
        long expiring = changes.stream().mapToLong(Change::expiring).sum();
        if (preview.isEmpty()
                && monitoring().status().queues().stream()
                        .noneMatch(queue -> PolicyOperations.matches(queues, queue.name()))) {
            out.print("nothing to change: no queue matches " + queues
                    + "; ngrid:queue-list shows the names, and 'TOPIC.*' selects the subscriptions of a topic");
        } else if (changes.isEmpty() || dryRun) {
            out.print(
                    preview.isEmpty()
                            ? "nothing to change: each queue that matches " + queues
                                    + " already follows its policy, matches none in ngrid:policy-list, or is declared"
                            : "nothing was changed");
        } else {
            confirm(
                    "Change " + Units.count(changes.size(), "queue")
                            + (expiring == 0
                                    ? ""
                                    : ", so that " + Units.count(expiring, "element") + " will expire now"),
                    () -> apply(changes, preview.size() - changes.size(), out),
                    out);
        }
    }

    private void apply(List<Change> changes, int skipped, Output out) {
        policies()
                .applyAll(
                        changes,
                        change -> out.print("changed " + change.queue()),
                        (change, reason) -> out.print("not changed " + change.queue() + ": " + reason));
        if (skipped > 0) {
            out.print("skipped " + Units.count(skipped, "queue") + "; the preview has the reasons");
        }
    }
}
