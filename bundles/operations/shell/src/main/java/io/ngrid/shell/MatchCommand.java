package io.ngrid.shell;

import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations.Query;
import java.util.Set;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that selects elements by text, state and cause. */
abstract class MatchCommand extends SearchCommand {
    @Option(
            name = "--state",
            description =
                    "States to search: ready, delayed, scheduled, blocked, in-flight or dead, separated by commas")
    @Completion(
            value = StringsCompleter.class,
            values = {"ready", "delayed", "scheduled", "blocked", "in-flight", "dead"})
    private String states = "";

    @Option(name = "--cause", description = "Select the dead letters with this cause ID, from cause-list")
    private @Nullable String cause;

    /** Whether the user has restricted the selection. */
    final boolean hasCondition() {
        return !text.isEmpty() || !states.isBlank() || cause != null;
    }

    /** Whether the command applies only to dead letters. */
    boolean isForDeadLetters() {
        return false;
    }

    /** Returns the user's conditions. Finding the text of a cause takes a search of the dead letters. */
    final Query conditions(SearchRun run) {
        Set<ElementGroup> groups = SearchFormat.choices("--state", states, ElementGroup.class);
        if (cause == null && !isForDeadLetters()) {
            return query(groups);
        }
        if (groups.stream().anyMatch(group -> group != ElementGroup.DEAD)) {
            throw new IllegalArgumentException("--state " + states + " is not allowed: "
                    + (cause == null ? "this command" : "--cause") + " applies only to dead letters");
        }
        Query dead = query(Set.of(ElementGroup.DEAD));
        return cause == null
                ? dead
                : SearchFormat.withCause(
                        dead, searches().causes(search(run, dead).id()), cause);
    }
}
