package io.ngrid.shell;

import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Option;

/** A command that prints tables. */
abstract class TableCommand extends ReportCommand {
    @Option(name = "--no-format", description = "Print without borders and headers, for scripts")
    private boolean noFormat;

    @Option(name = "--wide", description = "Print all columns in full, whatever the terminal's width")
    private boolean wide;

    final boolean isFormatted() {
        return !noFormat;
    }

    final boolean isWide() {
        return wide;
    }

    /** Whether the output is laid out for a person. */
    final boolean isForTerminal(Output out) {
        return out.isTerminal() && !noFormat;
    }

    /** Prints the value as JSON, or else the table. */
    final void report(Output out, Object value, Table table) {
        report(out, value, () -> print(out, table));
    }

    /** Prints tables, which a terminal separates by empty lines. */
    final void print(Output out, Table... tables) {
        if (!isForTerminal(out)) {
            Stream.of(tables).forEach(table -> table.printForScripts(out.out(), !noFormat, wide));
            return;
        }
        boolean incomplete = false;
        for (int i = 0; i < tables.length; i++) {
            if (i > 0) {
                out.print("");
            }
            TerminalLayout layout = new TerminalLayout(tables[i], wide ? TerminalLayout.UNLIMITED : out.width());
            layout.lines().forEach(out::print);
            incomplete |= layout.omitsColumns();
        }
        if (incomplete) {
            out.note("(--wide shows more columns)");
        }
    }

    /** Adds a remark to formatted output only, because Karaf's client merges standard error into a script's input. */
    final void note(Output out, String text) {
        if (!noFormat && !isJson()) {
            out.note(text);
        }
    }
}
