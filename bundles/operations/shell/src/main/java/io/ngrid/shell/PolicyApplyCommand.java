package io.ngrid.shell;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.NotFoundException;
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
    String role() {
        return "admin";
    }

    @Override
    void run(Output out) {
        List<Change> preview = policies().preview(queues);
        for (Change change : preview) {
            out.print(change.queue() + ", policy " + change.policy() + ": "
                    + (change.differences().isEmpty() ? "same settings" : change.differences()));
            if (!change.effects().isEmpty()) {
                out.print("    " + (change.skipped() ? "skipped: " : "") + change.effects());
            }
        }
        List<Change> changes =
                preview.stream().filter(change -> !change.skipped()).toList();
        long expiring = changes.stream().mapToLong(Change::expiring).sum();
        if (changes.isEmpty() || dryRun) {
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
        int changed = 0;
        for (Change change : changes) {
            try {
                policies().apply(change);
                out.print("changed " + change.queue());
                changed++;
            } catch (ConfigurationException | NotFoundException e) {
                out.print("not changed " + change.queue() + ": " + e.getMessage());
            } catch (NGridException e) {
                throw new IllegalStateException(
                        "stopped at " + change.queue() + " after " + Units.count(changed, "queue") + ": "
                                + e.getMessage() + "; run the command again",
                        e);
            }
        }
        if (changed < changes.size()) {
            throw new IllegalStateException("only " + changed + " of " + Units.count(changes.size(), "queue")
                    + " were changed; run the command again");
        } else if (skipped > 0) {
            out.print("skipped " + Units.count(skipped, "queue") + "; the preview has the reasons");
        }
    }
}
