package io.ngrid.benchmarks.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The parts of the cluster benchmark to run.
 *
 * @param peers the products
 * @param works the workloads
 * @param growths the scaling dimensions
 */
public record Selection(List<Peer> peers, List<Workload> works, List<Growth> growths) {
    /**
     * Selects everything that matches, and always NGrid for comparison.
     *
     * @param only substrings of names, or empty for everything
     * @return the selection
     * @throws IllegalArgumentException if a substring matches nothing
     */
    public static Selection of(List<String> only) {
        List<Peer> peers = named(Peer.values(), only);
        List<Workload> works = named(Workload.values(), only);
        List<Growth> growths = named(Growth.values(), only);
        for (String text : only) {
            if (Stream.of(peers, works, growths).flatMap(List::stream).noneMatch(isNamed(List.of(text)))) {
                throw new IllegalArgumentException("nothing matches '" + text + "'; available: "
                        + Stream.of((Object[]) Peer.values(), Workload.values(), Growth.values())
                                .flatMap(Arrays::stream)
                                .map(Object::toString)
                                .toList());
            }
        }
        boolean allRows = works.isEmpty() && growths.isEmpty();
        return new Selection(
                peers.isEmpty() ? products() : withNGrid(peers),
                allRows ? List.of(Workload.values()) : works,
                only.isEmpty() ? List.of(Growth.values()) : growths);
    }

    private static List<Peer> products() {
        return Arrays.stream(Peer.values()).filter(peer -> !peer.isVariant()).toList();
    }

    private static List<Peer> withNGrid(List<Peer> peers) {
        return Stream.concat(Stream.of(Peer.NGRID), peers.stream()).distinct().toList();
    }

    private static <T> List<T> named(T[] all, List<String> only) {
        return Arrays.stream(all).filter(isNamed(only)).toList();
    }

    /** The candidates that match, or all if none does. */
    public static <T> List<T> namedOrAll(List<T> all, List<String> only) {
        List<T> named = all.stream().filter(isNamed(only)).toList();
        return named.isEmpty() ? all : named;
    }

    /** Throws an {@link IllegalArgumentException} that lists the names, if a text matches none of them. */
    public static void requireMatches(List<?> names, List<String> only, List<String> skip) {
        for (String text : Stream.concat(only.stream(), skip.stream()).toList()) {
            if (names.stream().noneMatch(isNamed(List.of(text)))) {
                throw new IllegalArgumentException("nothing matches '" + text + "'; available:\n  "
                        + String.join(
                                "\n  ", names.stream().map(Object::toString).toList()));
            }
        }
    }

    /** Matches whatever has one of the texts in its name, ignoring case. */
    public static Predicate<Object> isNamed(List<String> only) {
        return candidate -> only.stream()
                .anyMatch(
                        text -> candidate.toString().toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)));
    }
}
