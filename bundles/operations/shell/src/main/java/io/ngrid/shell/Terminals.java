package io.ngrid.shell;

import java.util.Set;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.Process;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.Terminal;
import org.jspecify.annotations.Nullable;

/** Determines whether a command's output goes to a terminal. */
final class Terminals {
    /** The narrowest layout. A narrower terminal wraps the lines itself. */
    private static final int MIN_WIDTH = 80;

    /** Karaf's client reports a dumb terminal if its streams are redirected. */
    private static final Set<String> NOT_TERMINALS = Set.of("", "dumb", "dumb-color");

    private Terminals() {}

    /** Returns the output of the command that runs on this thread, to whose pipe or redirection Karaf binds the streams. */
    static Output output(Session session) {
        // In a pipe, hints on standard error would appear in the middle of the next command's output.
        if (isRedirected(Process.Utils.current())) {
            return new Output(System.out, null, 0);
        }
        // System.out writes to an interruptible channel, so Ctrl-C during a write would close the session's output.
        int width = sessionWidth(session);
        return new Output(width > 0 ? session.getConsole() : System.out, System.err, width);
    }

    /** Gogo does not tell a command in a closure that the closure is piped, so the enclosing jobs are checked too. */
    private static boolean isRedirected(@Nullable Process process) {
        if (process == null || !process.isTty(1)) {
            return true;
        }
        for (Job job = process.job().parent(); job != null; job = job.parent()) {
            if (job.processes().stream().anyMatch(enclosing -> !enclosing.isTty(1))) {
                return true;
            }
        }
        return false;
    }

    private static int sessionWidth(Session session) {
        Terminal terminal = session.getTerminal();
        if (terminal != null) {
            return width(terminal.getType(), terminal.getWidth());
        }
        // A single SSH command has no Terminal. If the client requested a PTY, Karaf sets these variables.
        String columns = String.valueOf(session.get("COLUMNS"));
        return columns.matches("\\d{1,5}") ? width(session.get("TERM"), Integer.parseInt(columns)) : 0;
    }

    private static int width(@Nullable Object type, int columns) {
        return type == null || NOT_TERMINALS.contains(type.toString()) ? 0 : Math.max(MIN_WIDTH, columns);
    }
}
