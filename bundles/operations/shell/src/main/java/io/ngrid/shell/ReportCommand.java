package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Option;

/** A command whose result is also available as JSON. */
abstract class ReportCommand extends NodeCommand {
    @Option(name = "--json", description = "Print one line of JSON")
    private boolean json;

    final boolean isJson() {
        return json;
    }

    /** Prints the value if JSON was requested, and otherwise runs {@code text}. */
    final void report(Output out, Object value, Runnable text) {
        if (json) {
            out.printJson(management().json().write(value));
        } else {
            text.run();
        }
    }
}
