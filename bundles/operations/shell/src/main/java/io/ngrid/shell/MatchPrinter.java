package io.ngrid.shell;

import io.ngrid.api.Printable;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints matches as they are found. Unlike a {@link Table}, it cannot derive the widths of the columns from the rows. */
final class MatchPrinter {
    private static final String INDENT = " ".repeat(11);
    private static final List<String> COLUMNS = List.of(
            "Sequence",
            "State",
            "Attempts",
            "Age",
            "Remaining",
            "Node",
            "Bytes",
            "Reason",
            "Content",
            "Ordering key",
            "Headers");

    private final Output out;
    private final TableCommand command;
    private boolean started;

    MatchPrinter(Output out, TableCommand command) {
        this.out = out;
        this.command = command;
    }

    void print(ElementView element) {
        if (command.isJson()) {
            out.printJsonPart((started ? "," : "{\"elements\":[") + json(element));
        } else if (command.isForTerminal(out)) {
            printForTerminal(element);
        } else {
            printForScripts(element);
        }
        started = true;
    }

    /** Completes the JSON, even if the search is incomplete. */
    void finish(Status status) {
        if (command.isJson()) {
            out.printJson((started ? "" : "{\"elements\":[") + "],\"search\":" + json(status) + "}");
        }
    }

    private String json(Object value) {
        return command.management().json().write(value);
    }

    /** Every searched field is shown, because any of them may contain the text. */
    private void printForTerminal(ElementView element) {
        if (!started) {
            line(row("Sequence", "State", "Attempts", "Age", "Content"));
            line(row("-".repeat(9), "-".repeat(9), "-".repeat(8), "-".repeat(7), "-".repeat(7)));
        }
        line(row(
                element.sequence(),
                state(element),
                element.attempts(),
                Formats.duration(element.ageMillis()),
                content(element)));
        detail("key: ", element.orderingKey());
        detail("job: ", element.jobId());
        detail("blocked by: ", element.blockedBy() < 0 ? "" : String.valueOf(element.blockedBy()));
        detail("holder: ", element.holder());
        detail("headers: ", Formats.join(ElementTables.headers(element)));
        detail("reason: ", element.reason());
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "%9s  %-9s  %8s  %7s  %s", cells);
    }

    private void detail(String label, String value) {
        if (!value.isEmpty()) {
            line(INDENT + label + value);
        }
    }

    private void line(String text) {
        out.print(command.isWide() ? text : TextWidth.truncate(Printable.of(text), out.width()));
    }

    /** The first columns are those of element-list. Scripts expect a fixed number, so only {@code --wide} appends the job ID. */
    private void printForScripts(ElementView element) {
        if (!started && command.isFormatted()) {
            out.print(String.join(" | ", COLUMNS) + (command.isWide() ? " | Job ID" : ""));
        }
        out.out()
                .println(Stream.of(
                                element.sequence(),
                                state(element),
                                element.attempts(),
                                Formats.duration(element.ageMillis()),
                                Formats.duration(element.remainingMillis()),
                                Formats.orDash(element.node()),
                                element.content().sizeBytes(),
                                Formats.orDash(element.reason()),
                                content(element),
                                Formats.orDash(element.orderingKey()),
                                Formats.orDash(Formats.join(ElementTables.headers(element))),
                                Formats.orDash(element.jobId()))
                        .limit(COLUMNS.size() + (command.isWide() ? 1 : 0))
                        .map(Printable::of)
                        .collect(Collectors.joining(command.isFormatted() ? " | " : "\t")));
    }

    private static String state(ElementView element) {
        return ElementTables.state(element).terminal();
    }

    private static String content(ElementView element) {
        return element.content().text() + (element.content().truncated() ? "..." : "");
    }
}
