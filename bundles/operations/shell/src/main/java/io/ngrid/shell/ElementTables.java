package io.ngrid.shell;

import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.preview;
import static io.ngrid.shell.Column.text;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.orDash;
import static io.ngrid.shell.Formats.word;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.ElementState;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.view.HeldElement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The tables of a queue's elements. */
final class ElementTables {
    /** The rank of a column without values, which a terminal omits first. */
    private static final int EMPTY = 9;

    private ElementTables() {}

    /** The in-flight elements, ordered by lease expiry. */
    static Table held(List<HeldElement> held) {
        Table table =
                new Table(number("Sequence", 0), name("Node", 0), number("Attempt", 0), number("Lease ends in", 0));
        for (HeldElement element : held) {
            table.row(element.sequence(), orDash(element.node()), element.attempt(), duration(element.leftMillis()));
        }
        return table.whenEmpty("nothing is in flight");
    }

    static Table deadLetters(List<DeadLetter> letters) {
        Table table = new Table(
                number("Sequence", 0),
                number("Attempts", 0),
                name("Node", 0),
                number("Dead for", 0),
                text("Reason", 0));
        for (DeadLetter letter : letters) {
            table.row(
                    letter.sequence(),
                    letter.attempts(),
                    orDash(letter.node()),
                    duration(letter.age().toMillis()),
                    letter.reason());
        }
        return table.whenEmpty("no dead letters");
    }

    /** Truncates long elements in a bordered table, because the border is as wide as the longest one. */
    static Table byPosition(long offset, List<String> elements, boolean hasBorders) {
        Table table = new Table(number("Position", 0), preview("Element", 0));
        for (int i = 0; i < elements.size(); i++) {
            table.row(offset + i, hasBorders ? Printable.message(elements.get(i)) : elements.get(i));
        }
        return table.whenEmpty("no elements");
    }

    /** Has the columns for options, blockers and holders only if an element has a value for them. */
    static Table list(List<ElementView> elements) {
        boolean hasOptions = elements.stream()
                .anyMatch(element ->
                        !element.orderingKey().isEmpty() || !element.headers().isEmpty());
        boolean hasJobs = elements.stream().anyMatch(element -> !element.jobId().isEmpty());
        boolean hasTypes =
                elements.stream().anyMatch(element -> !element.messageType().isEmpty());
        boolean hasPriorities = elements.stream().anyMatch(ElementView::hasPriority);
        boolean hasTtls = elements.stream().anyMatch(element -> element.ttlMillis() >= 0);
        boolean hasBlockers = elements.stream().anyMatch(element -> element.blockedBy() >= 0);
        boolean hasHolders = elements.stream().anyMatch(element -> element.heldMillis() >= 0);
        // On a narrow terminal, the columns that explain the listed states take precedence.
        boolean anyDead = elements.stream().anyMatch(element -> element.state() == ElementState.DEAD);
        boolean allHeld =
                hasHolders && elements.stream().allMatch(element -> element.state() == ElementState.IN_FLIGHT);
        boolean anyReason =
                elements.stream().anyMatch(element -> !element.reason().isEmpty());
        boolean anyRemaining =
                elements.stream().anyMatch(element -> element.remainingMillis() >= 0 || element.waitsForKey());
        List<Column> columns = new ArrayList<>(List.of(
                number("Sequence", 0),
                name("State", 0),
                number("Attempts", 0),
                number("Age", allHeld ? 3 : 0),
                number("Remaining", anyRemaining ? 1 : EMPTY),
                name("Node", 3),
                number("Bytes", 4),
                preview("Reason", anyDead ? 0 : anyReason ? 2 : EMPTY),
                preview("Content", 0)));
        if (hasOptions) {
            columns.add(preview("Ordering key", 1).notScripted());
            columns.add(preview("Headers", 5).notScripted());
        }
        if (hasJobs) {
            columns.add(preview("Job ID", 1).notScripted());
        }
        if (hasPriorities) {
            columns.add(number("Priority", 1).notScripted());
        }
        if (hasTtls) {
            columns.add(number("TTL", 2).notScripted());
        }
        if (hasBlockers) {
            columns.add(number("Blocked by", Column.WIDE_ONLY).notScripted());
        }
        if (hasHolders) {
            columns.add(preview("Holder", allHeld ? 0 : 4).notScripted());
            columns.add(number("Held for", allHeld ? 0 : 4).notScripted());
        }
        if (hasTypes) {
            columns.add(name("Type", 2).notScripted());
        }
        Table table = new Table(columns.toArray(Column[]::new));
        for (ElementView element : elements) {
            Content content = element.content();
            List<Object> row = new ArrayList<>(List.of(
                    element.sequence(),
                    state(element),
                    element.attempts(),
                    duration(element.ageMillis()),
                    remaining(element),
                    orDash(element.node()),
                    content.sizeBytes(),
                    orDash(element.reason()),
                    content.text() + (content.truncated() ? "..." : "")));
            if (hasOptions) {
                row.add(orDash(element.orderingKey()));
                row.add(orDash(Formats.join(headers(element))));
            }
            if (hasJobs) {
                row.add(orDash(element.jobId()));
            }
            if (hasPriorities) {
                row.add(element.priority());
            }
            if (hasTtls) {
                row.add(ttl(element));
            }
            if (hasBlockers) {
                row.add(orDash(element.blockedBy()));
            }
            if (hasHolders) {
                row.add(orDash(element.holder()));
                row.add(duration(element.heldMillis()));
            }
            if (hasTypes) {
                row.add(orDash(element.messageType()));
            }
            table.row(row.toArray());
        }
        return table.whenEmpty("no elements");
    }

    /** Everything but the content. */
    static Table details(ElementView element) {
        Content content = element.content();
        Table table = Table.properties()
                .row("Sequence", element.sequence())
                .row("State", state(element))
                .row("Attempts", element.attempts())
                .row("Age", duration(element.ageMillis()))
                .row("Remaining", remaining(element))
                .row("Node", orDash(element.node()))
                .row("Reason", orDash(element.reason()))
                .row("Bytes", content.sizeBytes())
                .row("Format", word(content.format()) + (content.truncated() ? ", truncated" : ""));
        if (element.hasPriority()) {
            table.row("Priority", element.priority());
        }
        if (element.ttlMillis() >= 0) {
            table.row("Time to live", ttl(element));
        }
        if (!element.orderingKey().isEmpty()) {
            table.row("Ordering key", element.orderingKey());
        }
        if (!element.jobId().isEmpty()) {
            table.row("Job ID", element.jobId());
        }
        if (element.blockedBy() >= 0) {
            table.row("Blocked by", element.blockedBy());
        }
        if (element.heldMillis() >= 0) {
            table.row("Holder", orDash(element.holder())).row("Held for", duration(element.heldMillis()));
        }
        if (!element.messageType().isEmpty()) {
            table.row("Message type", element.messageType());
        }
        new TreeMap<>(element.headers())
                .forEach((name, value) ->
                        table.row("Header", new Cell(name + "=" + value, element.typed(name) + "=" + value)));
        return content.note().isEmpty() ? table : table.row("Note", content.note());
    }

    /** Scripts expect {@code delayed} for both blocked and scheduled elements. */
    static Cell state(ElementView element) {
        String state = word(element.state());
        return element.state() == ElementState.DELAYED
                ? new Cell(state, word(element.waitsForKey() ? ElementGroup.BLOCKED : ElementGroup.SCHEDULED))
                : Cell.of(state);
    }

    private static String ttl(ElementView element) {
        return Formats.ttl(Duration.ofMillis(Math.max(0, element.ttlMillis()))).terminal();
    }

    private static Cell remaining(ElementView element) {
        String remaining = duration(element.remainingMillis());
        if (!element.waitsForKey()) {
            return Cell.of(remaining);
        }
        return new Cell(remaining, "waits for " + (element.blockedBy() < 0 ? "its key" : element.blockedBy()));
    }

    static List<String> headers(ElementView element) {
        return new TreeMap<>(element.headers())
                .entrySet().stream()
                        .map(header -> header.getKey() + "=" + header.getValue())
                        .toList();
    }
}
