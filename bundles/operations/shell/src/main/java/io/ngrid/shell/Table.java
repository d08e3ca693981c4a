package io.ngrid.shell;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.karaf.shell.support.table.ShellTable;
import org.jspecify.annotations.Nullable;

/** Columns and rows, independent of how they are printed. */
final class Table {
    private final List<Column> columns;
    private final List<List<Cell>> rows = new ArrayList<>();
    private @Nullable String emptyText;

    Table(Column... columns) {
        this.columns = List.of(columns);
    }

    /** A table of names and values. */
    static Table properties() {
        return new Table(Column.name("Property", 0), Column.text("Value", 0));
    }

    /** Adds a row of {@link Cell}s or plain values. */
    Table row(Object... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException(cells.length + " cells for " + columns.size() + " columns");
        }
        rows.add(Stream.of(cells).map(Cell::of).toList());
        return this;
    }

    /** Sets the line that formatted output has instead of rows. */
    Table whenEmpty(String text) {
        emptyText = text;
        return this;
    }

    List<Column> columns() {
        return columns;
    }

    List<List<Cell>> rows() {
        return rows;
    }

    @Nullable
    String emptyText() {
        return emptyText;
    }

    /** Prints the table for scripts, at any width. */
    void printForScripts(PrintStream out, boolean borders, boolean allColumns) {
        ShellTable table = new ShellTable().forceAscii(); // scripts split at the separator in any locale
        List<Integer> shown = IntStream.range(0, columns.size())
                .filter(index -> allColumns || columns.get(index).scripted())
                .boxed()
                .toList();
        shown.forEach(index -> table.column(columns.get(index).header()));
        for (List<Cell> row : rows) {
            table.addRow()
                    .addContent(
                            shown.stream().map(index -> row.get(index).script()).toArray());
        }
        table.emptyTableText(emptyText).print(out, borders);
    }
}
