package io.ngrid.management.jmx;

import io.ngrid.api.Printable;
import io.ngrid.management.CauseInfo;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.SearchInfo;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Field;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The search operations of a queue's MXBean. */
record QueueSearches(SearchOperations searches, String queue) {
    private static final long MAX_WAIT_MILLIS = 5_000;

    /** Most searches end within this time, which saves the operator a second click. */
    private static final Duration SHOW_WAIT = Duration.ofSeconds(1);

    String start(String text, String states, String fields) {
        return searches.start(new Query(
                        queue,
                        SearchFormat.choices("states", states, ElementGroup.class),
                        text,
                        SearchFormat.choices("fields", fields, Field.class),
                        ""))
                .id();
    }

    String startWithCause(String id, String cause) {
        Status status = status(id, Duration.ZERO);
        return searches.start(SearchFormat.withCause(status.query(), searches.causes(status.id()), cause))
                .id();
    }

    String show(String id, long offset) {
        Status status = status(id, SHOW_WAIT);
        List<String> entries = heading(status);
        searches.matches(status.id(), offset, QueueBean.PAGE).forEach(match -> entries.add(Lines.of(match)));
        if (status.matches() - QueueBean.PAGE > offset) {
            entries.add("more from offset " + (offset + QueueBean.PAGE));
        }
        return Dialog.of(entries);
    }

    String showCauses(String id) {
        Status status = status(id, SHOW_WAIT);
        List<String> entries = heading(status);
        searches.causes(status.id())
                .forEach(cause ->
                        entries.add("cause " + SearchFormat.id(cause) + ": " + Units.count(cause.count(), "dead letter")
                                + ", such as " + cause.example() + "\n" + Printable.of(cause.cause())));
        return Dialog.of(entries);
    }

    SearchInfo read(String id, long waitMillis) {
        if (waitMillis < 0 || waitMillis > MAX_WAIT_MILLIS) {
            throw new IllegalArgumentException(
                    "waitMillis " + waitMillis + " is not allowed; allowed: 0 to " + MAX_WAIT_MILLIS);
        }
        return OpenData.of(status(id, Duration.ofMillis(waitMillis)));
    }

    List<ElementInfo> readMatches(String id, long offset, int max) {
        return searches.matches(checked(id), offset, max).stream()
                .map(OpenData::of)
                .toList();
    }

    List<CauseInfo> readCauses(String id) {
        return searches.causes(checked(id)).stream().map(OpenData::of).toList();
    }

    String cancel(String id) {
        return Dialog.of(heading(awaitEnd(searches.cancel(checked(id)))));
    }

    String apply(String id, Action action, String target, long confirmed) {
        return SearchFormat.result(action, awaitEnd(searches.apply(checked(id), action, target.strip(), confirmed)));
    }

    private Status awaitEnd(Status started) {
        Status status = started;
        while (status.running()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("the call was interrupted, but the change continues; see showSearch");
            }
            status = searches.status(status.id(), SHOW_WAIT);
        }
        return status;
    }

    private Status status(String id, Duration timeout) {
        return searches.status(checked(id), timeout);
    }

    /** Other queues have their own MBeans, to which other roles may apply. */
    private String checked(String id) {
        Status status = searches.status(id.strip(), Duration.ZERO);
        if (!status.query().queue().equals(queue)) {
            throw new IllegalArgumentException("search " + status.id() + " is not a search of queue " + queue
                    + "; use the MBean on which it was started");
        }
        return status.id();
    }

    private static List<String> heading(Status status) {
        List<String> lines = new ArrayList<>(List.of(status.phase() + ": " + SearchFormat.progress(status)));
        if (!status.message().isEmpty()) {
            lines.add(Printable.of(status.message()));
        }
        return lines;
    }
}
