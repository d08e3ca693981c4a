package io.ngrid.shell;

import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.view.NodeStatus;
import java.util.function.Supplier;
import org.apache.karaf.shell.api.action.Option;

/** An irreversible command that asks for confirmation. */
abstract class ConfirmedCommand extends NodeCommand {
    private static final String FORCE = "--force";

    @Option(name = FORCE, description = "Do not ask for confirmation")
    private boolean force;

    /**
     * Runs an action if the user confirms it.
     *
     * @param question the prompt, without a question mark
     */
    final void confirm(String question, Runnable action, Output out) {
        confirmAndReport(
                question,
                () -> {
                    action.run();
                    return "done";
                },
                out);
    }

    /** As {@link #confirm}, for an action that describes its own result. */
    final void confirmAndReport(String question, Supplier<String> action, Output out) {
        boolean confirmed = force || askYesNo(question + "? (yes/no): ", "use " + FORCE + " to skip the confirmation");
        out.print(confirmed ? action.get() : "nothing was changed");
    }

    /** Warns if consumers already hold elements that the change has affected. */
    static void noteHeld(Output out, ChangeResult result) {
        if (result.held() > 0) {
            out.note(result.heldRemark());
        }
    }

    /** Counts the ready, delayed and in-flight elements of a queue, for a prompt. */
    final long elementCount(String queue) {
        NodeStatus.QueueView status = queueStatus(queue);
        return status.size()
                + status.deliveries().delayed()
                + status.deliveries().inFlight();
    }

    /** Counts the entries of a map, for a prompt. */
    final long entryCount(String map) {
        maps().settings(map); // catches up, and lists the valid names if the map does not exist
        return find("map", map, monitoring().maps(), MapSummary::name).size();
    }
}
