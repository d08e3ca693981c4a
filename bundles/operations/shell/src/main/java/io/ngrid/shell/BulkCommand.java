package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Status;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/**
 * A command that changes all matches of a search. Each action is a separate command, because Karaf's ACLs match options
 * by their spelling and position, which a user can vary.
 */
abstract class BulkCommand extends MatchCommand {
    private static final int PREVIEW = 5;

    private final Action action;

    @Option(
            name = "--confirm",
            description = "Do not ask, but change nothing unless there is exactly this number of matches")
    private @Nullable Long confirm;

    @Option(name = "--force", description = "Do not ask for confirmation")
    private boolean force;

    BulkCommand(Action action) {
        this.action = action;
    }

    /** The queue to move the matches to; empty for other actions. */
    String target() {
        return "";
    }

    @Override
    final void run(Output out) {
        // An unset variable in a script must not select the whole queue.
        if (!hasCondition() && !isForDeadLetters()) {
            throw new IllegalArgumentException(
                    "nothing was changed: give a text, --state or --cause to select the elements");
        }
        if (action == Action.MOVE) {
            queues().storedSettings(target()); // reports a misspelt name before the search
        }
        SearchRun run = newRun(out);
        Status found = search(run, conditions(run));
        if (isForDeadLetters() && (found.matches() == 0 || (confirm != null && confirm > found.matches()))) {
            note(out, "this command searches only dead letters; ngrid:element-search finds elements in any state");
        }
        if (confirm != null && confirm != found.matches()) {
            throw new IllegalStateException("nothing was changed: --confirm is " + confirm + ", but the search found "
                    + SearchFormat.matches(found));
        }
        if (found.matches() > 0 && confirm == null && !force && !ask(found, out)) {
            report(out, found, () -> out.print("nothing was changed"));
            return;
        }
        Status applied = found.matches() == 0
                ? found
                : run.await(searches().apply(found.id(), action, target(), found.matches()));
        if (isJson()) {
            out.printJson(management().json().write(applied));
        }
        try {
            String result = SearchFormat.result(action, applied);
            if (!isJson()) {
                out.print(result);
            }
        } catch (IllegalStateException partial) {
            throw run.failure(String.valueOf(partial.getMessage()));
        }
    }

    private boolean ask(Status found, Output out) {
        if (isForTerminal(out) && !isJson()) {
            searches().matches(found.id(), 0, PREVIEW).forEach(new MatchPrinter(out, this)::print);
            if (found.matches() > PREVIEW) {
                out.note("and " + (found.matches() - PREVIEW) + " more");
            }
        }
        if (!found.message().isEmpty()) {
            note(out, found.message());
        }
        String selection =
                Units.count(found.matches(), isForDeadLetters() ? "dead letter" : "element") + " of queue " + queue;
        String question = switch (action) {
            case RETRY -> "Retry " + selection;
            case MOVE -> "Move " + selection + " to queue " + target();
            case DELETE -> "Delete " + selection;
        };
        return askYesNo(
                question + "? (yes/no): ",
                "the search found " + SearchFormat.matches(found) + ", so use --confirm " + found.matches()
                        + " or --force");
    }
}
