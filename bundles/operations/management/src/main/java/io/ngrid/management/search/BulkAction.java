package io.ngrid.management.search;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.management.content.Catalog;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.ElementStore.Change;
import io.ngrid.spi.view.ElementStore.Stamped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Retries, moves or deletes the matches of a search in batches, and records the outcome as one event. */
final class BulkAction {
    private final Search search;
    private final Action action;
    private final Change change;
    private final String target;
    private final Audit audit;

    BulkAction(Search search, Action action, String target, Audit audit) {
        this.search = search;
        this.action = action;
        this.change = Change.valueOf(action.name());
        this.target = target;
        this.audit = audit;
    }

    /** Enters the phase {@link Phase#APPLYING}. After a refusal the operator can correct the request without searching again. */
    void begin(long confirmed, Catalog catalog) {
        try {
            if (target.isEmpty() == (action == Action.MOVE)) {
                throw new IllegalArgumentException(
                        target.isEmpty() ? "a move needs a target queue" : "only a move has a target queue");
            }
            search.checkAction(action, confirmed);
            checkWithCluster(catalog);
            search.beginAction(action, confirmed, audit.actor().user());
        } catch (RuntimeException e) {
            record(false, Searches.describe(e));
            throw e;
        }
    }

    private void checkWithCluster(Catalog catalog) {
        try {
            search.store.change(change, target, List.of());
        } catch (OutcomeUnknownException e) {
            throw new NotExecutedException("not executed: the cluster did not respond in time", e);
        } catch (ConfigurationException | IllegalArgumentException e) {
            if (action == Action.MOVE) {
                catalog.queue(target); // reports a missing target as not found, with similar names
            }
            // The request is valid, but the queue has been deleted or the target is unsuitable.
            throw new IllegalStateException("nothing was changed: " + e.getMessage(), e);
        }
    }

    void run() {
        long size = search.size();
        long done = 0;
        List<Stamped> batch = List.of();
        try {
            while (done < size && !search.isCancelling()) {
                batch = batch(done, size);
                ElementStore.Progress progress = search.store.change(change, target, batch);
                search.applied(progress);
                done += progress.examined();
            }
        } catch (OutcomeUnknownException e) {
            end(
                    Phase.FAILED,
                    size - done - batch.size(),
                    "The outcome for " + Units.count(batch.size(), "further element") + " is unknown: " + reason(e)
                            + ". Search again to see which remain.");
            return;
        } catch (RuntimeException | Error e) { // or the action would appear to run forever
            end(Phase.FAILED, size - done, "The action stopped: " + reason(e) + ".");
            return;
        }
        end(done < size ? Phase.CANCELLED : Phase.APPLIED, size - done, done < size ? "The action was cancelled." : "");
    }

    /** Omits the outcome that starts a message, because it applies only to the last batch. */
    private static String reason(Throwable failure) {
        return Searches.describe(failure).replaceFirst("^(not executed|outcome unknown): ", "");
    }

    /** Deletes run backwards, or each batch would release the next element of an ordering key to the consumers. */
    private List<Stamped> batch(long done, long size) {
        int count = (int) Math.min(ElementStore.MAX_PAGE, size - done);
        if (action != Action.DELETE) {
            return search.matches(done, count);
        }
        return search.matches(size - done - count, count).reversed();
    }

    private void end(Phase phase, long untouched, String reason) {
        Status status = search.status();
        List<String> notes = new ArrayList<>();
        if (!reason.isEmpty()) {
            notes.add(reason);
        }
        if (untouched > 0) {
            notes.add("It did not reach " + Units.count(untouched, "element") + ".");
        }
        if (action == Action.RETRY && search.deadLetters() < status.matches()) {
            notes.add("A retry skips all matches that are not dead letters.");
        }
        if (status.truncated()) {
            notes.add("The search had stopped at its limit, so more elements may match.");
        }
        long held = action == Action.RETRY ? 0 : Math.min(search.inFlight(), status.changed());
        if (held > 0) {
            notes.add("Consumers already hold " + (status.changed() < status.matches() ? "up to " : "")
                    + Units.count(held, "element") + ", which they may still handle.");
        }
        String message = String.join(" ", notes);
        String verb = switch (action) {
            case RETRY -> "requeued";
            case MOVE -> "moved";
            case DELETE -> "deleted";
        };
        try {
            record(
                    phase == Phase.APPLIED,
                    String.format(
                            Locale.ROOT,
                            "%s %,d of %s%s and skipped %,d; %s%s",
                            verb,
                            status.changed(),
                            Units.count(status.matches(), "element"),
                            action == Action.MOVE ? " to " + target : "",
                            status.skipped(),
                            kind(status.query()),
                            message.isEmpty() ? "" : ". " + message));
        } finally {
            search.end(phase, message);
        }
    }

    /** Describes a query without its text and its cause, which can be personal data. */
    private static String kind(Query query) {
        return "searched " + (query.groups().isEmpty() ? "all states" : names(query.groups()))
                + (query.text().isEmpty()
                        ? ""
                        : " for a text in " + (query.fields().isEmpty() ? "any field" : names(query.fields())))
                + (query.cause().isEmpty() ? "" : " with one cause");
    }

    private static String names(Set<? extends Enum<?>> constants) {
        return constants.stream()
                .sorted()
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(", "));
    }

    private void record(boolean succeeded, String result) {
        String name = "search-" + action.name().toLowerCase(Locale.ROOT);
        audit.sink().audit(audit.actor(), name, search.query.queue(), succeeded, result);
    }
}
