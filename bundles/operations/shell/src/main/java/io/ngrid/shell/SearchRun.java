package io.ngrid.shell;

import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.time.Duration;
import java.util.function.Predicate;

/** Follows a search or its change, shows the progress on a terminal, and cancels it on Ctrl-C. */
final class SearchRun {
    private static final Duration REFRESH = Duration.ofMillis(200);

    private final SearchOperations searches;
    private final Output out;
    private final boolean showsProgress;
    private int progressWidth;
    private boolean interrupted;

    SearchRun(SearchOperations searches, Output out, boolean showsProgress) {
        this.searches = searches;
        this.out = out;
        this.showsProgress = showsProgress;
    }

    /** Waits until a search or change has ended. */
    Status await(Status started) {
        return await(started, status -> true);
    }

    /**
     * Waits until a search or change has ended, which leaves nothing running even if this method fails.
     *
     * @param observer receives each status, and returns false to cancel the search
     */
    Status await(Status started, Predicate<Status> observer) {
        Status status = started;
        try {
            do {
                status = searches.status(started.id(), REFRESH);
                interrupted |= Thread.interrupted();
                clearProgress();
                boolean wanted = !interrupted && observer.test(status);
                interrupted |= Thread.interrupted();
                if (!wanted || interrupted) {
                    break;
                }
                if (status.running()) {
                    showProgress(status);
                }
            } while (status.running());
        } finally {
            clearProgress();
            if (status.running()) {
                status = cancel(started.id());
            }
        }
        return status;
    }

    /** Waits for the batch in progress, so that the counts are final. */
    private Status cancel(String id) {
        Status status = searches.cancel(id);
        while (status.running()) {
            interrupted |= Thread.interrupted();
            status = searches.status(id, REFRESH);
        }
        return status;
    }

    /** Whether the user has pressed Ctrl-C, possibly just after the search ended. */
    boolean isInterrupted() {
        return interrupted;
    }

    /** Returns the exception that fails the command. After Ctrl-C, Karaf discards it, so its message is printed here. */
    IllegalStateException failure(String message) {
        if (interrupted) {
            out.note(message);
        }
        return new IllegalStateException(message);
    }

    /** The failure of a search that may have missed elements. */
    IllegalStateException incomplete(Status status) {
        String kind = interrupted || status.phase() == Phase.CANCELLED ? "cancelled" : "incomplete";
        return failure((kind + " search: " + SearchFormat.progress(status) + ". " + status.message()).strip());
    }

    private void showProgress(Status status) {
        if (showsProgress) {
            String line = TextWidth.truncate(SearchFormat.progress(status) + "; Ctrl-C cancels", out.width() - 1);
            progressWidth = line.length();
            out.out().print(line);
            out.out().flush();
        }
    }

    private void clearProgress() {
        if (progressWidth > 0) {
            out.out().print("\r" + " ".repeat(progressWidth) + "\r");
            progressWidth = 0;
        }
    }
}
