package io.ngrid.shell;

import java.io.PrintStream;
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
    final void confirm(String question, Runnable action, PrintStream out) {
        if (force || askYesNo(question + "? (yes/no): ", "use " + FORCE + " to skip the confirmation")) {
            action.run();
            out.println("done");
        } else {
            out.println("nothing was changed");
        }
    }
}
