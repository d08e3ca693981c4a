package io.ngrid.spi.admin;

import io.ngrid.api.Printable;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The arguments and results of searches as text, for the shell and JMX.
 *
 * @since 1.5
 */
public final class SearchFormat {
    private SearchFormat() {}

    /** Parses a constant in either case, with a hyphen or an underscore. The parameter is named in the error. */
    public static <E extends Enum<E>> E choice(String parameter, String text, Class<E> type) {
        String wanted = text.strip().replace('_', '-');
        return Stream.of(type.getEnumConstants())
                .filter(constant -> word(constant).equalsIgnoreCase(wanted))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(parameter + " " + Printable.value(text)
                        + " is not allowed; allowed: "
                        + Stream.of(type.getEnumConstants())
                                .map(SearchFormat::word)
                                .collect(Collectors.joining(", "))));
    }

    /** Parses a comma-separated list, which may be empty. */
    public static <E extends Enum<E>> Set<E> choices(String parameter, String text, Class<E> type) {
        Set<E> chosen = EnumSet.noneOf(type);
        if (!text.isBlank()) {
            Stream.of(text.split(",", -1)).forEach(item -> chosen.add(choice(parameter, item, type)));
        }
        return chosen;
    }

    /** A short ID that depends only on the text of a cause. It starts with a letter, so that no shell reads it as a number. */
    public static String id(Cause cause) {
        return "c"
                + UUID.nameUUIDFromBytes(cause.cause().getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, 7);
    }

    /** Restricts a query to the dead letters with one of the given causes, which is selected by its {@link #id}. */
    public static Query withCause(Query query, List<Cause> causes, String id) {
        List<Cause> found = causes.stream()
                .filter(cause -> id(cause).equalsIgnoreCase(id.strip()))
                .toList();
        if (found.isEmpty()) {
            throw new NotFoundException("no matching dead letter of queue " + query.queue() + " has the cause "
                    + Printable.value(id) + "; list the causes to see their IDs");
        }
        if (found.size() > 1) {
            throw new IllegalStateException(
                    "several causes have the ID " + id + "; search for a part of the reason instead");
        }
        return new Query(
                query.queue(),
                Set.of(ElementGroup.DEAD),
                query.text(),
                query.fields(),
                found.getFirst().cause());
    }

    /** The number of matches, with its noun. */
    public static String matches(Status status) {
        return status.matches() + (status.matches() == 1 ? " match" : " matches");
    }

    /** The counts of a search, or of the change that follows it. */
    public static String progress(Status status) {
        return status.phase() == Phase.APPLYING
                        || status.phase() == Phase.APPLIED
                        || status.changed() + status.skipped() > 0
                ? "changed " + status.changed() + " and skipped " + status.skipped() + " of " + matches(status)
                : matches(status) + " in " + status.scanned()
                        + (status.phase() == Phase.SEARCHED && !status.truncated() ? "" : " of " + status.total())
                        + (Math.max(status.scanned(), status.total()) == 1 ? " element" : " elements");
    }

    /**
     * Describes a change that has ended.
     *
     * @throws IllegalStateException with the exact counts, unless it has changed every element that meets the conditions
     */
    public static String result(Action action, Status status) {
        String verb = switch (action) {
            case RETRY -> "retried ";
            case MOVE -> "moved ";
            case DELETE -> "deleted ";
        };
        boolean complete =
                status.message().isEmpty() || (status.phase() == SearchOperations.Phase.APPLIED && !status.truncated());
        if (status.changed() == status.matches() && complete) {
            return verb + matches(status) + (status.message().isEmpty() ? "" : ". " + status.message());
        }
        String causes = action == Action.DELETE
                ? "gone or in another state"
                : "gone, in another state, or with a job ID that is taken or cancelled";
        String skipped = status.skipped() == 0
                ? ""
                : ", and skipped " + status.skipped() + " (" + causes + "; search again to see what remains)";
        throw new IllegalStateException(("partial result: " + verb + status.changed() + " of " + matches(status)
                        + skipped + ". " + status.message())
                .strip());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
