package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.Selection;
import io.ngrid.benchmarks.peers.driver.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The map rows or the queue rows. The parts run in turn, so that fewer idle processes share the machine.
 *
 * @param rows the loads
 * @param contenders the systems, each of which supports some of these rows
 */
record Part(List<Row> rows, List<Contender> contenders) {
    /** Selects the rows and systems whose names contain one of the texts, and always NGrid. */
    static List<Part> select(List<String> only, List<String> skip) {
        List<Object> names = Stream.<Object>concat(Stream.of(Contender.values()), Stream.of(Row.values()))
                .toList();
        Selection.requireMatches(names, only, skip);
        Predicate<Object> kept = Selection.isNamed(skip).negate();
        List<Contender> named = Selection.namedOrAll(List.of(Contender.values()), only).stream()
                .filter(kept)
                .toList();
        List<Part> parts = new ArrayList<>();
        for (boolean usesQueue : List.of(false, true)) {
            List<Row> rows = Selection.namedOrAll(List.of(Row.values()), only).stream()
                    .filter(row -> row.usesQueue() == usesQueue && kept.test(row))
                    .toList();
            List<Contender> able = named.stream()
                    .filter(contender -> rows.stream().anyMatch(contender::supports))
                    .toList();
            if (!able.isEmpty()) {
                parts.add(new Part(
                        rows,
                        Stream.concat(Stream.of(Contender.NGRID), able.stream())
                                .distinct()
                                .toList()));
            }
        }
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("no selected system supports a selected row");
        }
        return parts;
    }

    List<Row> rowsOf(Contender contender) {
        return rows.stream().filter(contender::supports).toList();
    }
}
