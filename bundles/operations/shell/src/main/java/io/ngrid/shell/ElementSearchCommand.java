package io.ngrid.shell;

import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Status;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "element-search",
        description = "Finds elements by text in their content, headers, ordering key, job ID or reason")
public final class ElementSearchCommand extends MatchCommand {
    private static final int PAGE = 1_000;

    @Option(name = "--max", description = "Stop after this number of matches; defaults to all")
    private @Nullable Long max;

    private long printed;

    @Override
    void run(Output out) {
        if (limit() < 1) {
            throw new IllegalArgumentException("--max " + max + " is not allowed; allowed: 1 or more");
        }
        SearchRun run = newRun(out);
        MatchPrinter printer = new MatchPrinter(out, this);
        Status status = run.await(searches().start(conditions(run)), current -> printNew(current, printer, out));
        printer.finish(status);
        if (!run.isInterrupted()
                && printed == limit()
                && (status.matches() > printed || status.phase() != Phase.SEARCHED)) {
            note(out, "stopped after " + printed + " (--max); more may exist");
        } else if (out.out().checkError()) {
            return; // the next command of a pipe, such as head, needs no more input
        } else if (run.isInterrupted()
                || status.phase() != Phase.SEARCHED
                || !status.message().isEmpty()) {
            throw run.incomplete(status);
        } else {
            note(out, SearchFormat.progress(status));
        }
    }

    private long limit() {
        return max == null ? Long.MAX_VALUE : max;
    }

    /** Prints the matches that a status adds, and returns whether more are wanted. */
    private boolean printNew(Status status, MatchPrinter printer, Output out) {
        long end = Math.min(status.matches(), limit());
        while (printed < end
                && !Thread.currentThread().isInterrupted()
                && !out.out().checkError()) {
            int count = (int) Math.min(PAGE, end - printed);
            searches().matches(status.id(), printed, count).forEach(printer::print);
            printed += count;
        }
        return printed < limit() && !out.out().checkError();
    }
}
