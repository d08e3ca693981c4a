package io.ngrid.shell;

import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.table.ShellTable;

/** A command without arguments that prints a table. */
abstract class TableCommand extends NodeCommand {
    @Option(name = "--no-format", description = "Print without borders and headers, for scripts")
    private boolean noFormat;

    final void printTable(ShellTable table, PrintStream out) {
        table.print(out, !noFormat);
    }
}
