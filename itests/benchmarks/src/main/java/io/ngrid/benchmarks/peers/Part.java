package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.Selection;
import io.ngrid.benchmarks.peers.driver.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows of one kind. The parts run in turn, so that fewer idle processes share the machine.
 *
 * @param rows the loads
 * @param contenders the systems, each of which supports some of these rows
 */
record Part(List<Row> rows, List<Contender> contenders) {
    /** Selects the rows and systems whose names contain one of the texts, and always the lineup's subject. */
    static List<Part> select(Lineup lineup, List<String> only, List<String> skip) {
        List<Object> names = Stream.<Object>concat(lineup.contenders().stream(), lineup.rows().stream())
                .toList();
        Selection.requireMatches(names, only, skip);
        Predicate<Object> kept = Selection.isNamed(skip).negate();
        List<Contender> named = Selection.namedOrAll(lineup.contenders(), only).stream()
                .filter(kept)
                .toList();
        List<Part> parts = new ArrayList<>();
        for (Row.Kind kind : Row.Kind.values()) {
            List<Row> rows = Selection.namedOrAll(lineup.rows(), only).stream()
                    .filter(row -> row.kind() == kind && kept.test(row))
                    .toList();
            List<Contender> able = named.stream()
                    .filter(contender -> rows.stream().anyMatch(contender::supports))
                    .toList();
            if (!able.isEmpty()) {
                parts.add(new Part(
                        rows,
                        Stream.concat(Stream.of(lineup.subject()), able.stream())
                                .distinct()
                                .toList()));
            }
        }
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("no selected system supports a selected row");
        }
        return parts;
    }

    Row.Kind kind() {
        return rows.getFirst().kind();
    }

    List<Row> rowsOf(Contender contender) {
        return rows.stream().filter(contender::supports).toList();
    }
}
