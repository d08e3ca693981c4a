package io.ngrid.shell;

import io.ngrid.api.Printable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Fits a table to a terminal: omits the least important columns, and then wraps or truncates the widest ones. */
final class TerminalLayout {
    /** The width that shows every column in full. */
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final String GAP = "  ";

    /** Text is not narrowed below this to make room for an optional column. */
    private static final int READABLE_WIDTH = 24;

    private final Table table;
    private final int limit;
    private final List<Slot> shown;

    /** A column with its position in the table and its current width. */
    private static final class Slot {
        final int index;
        final Column column;
        int width;

        Slot(int index, Column column, int width) {
            this.index = index;
            this.column = column;
            this.width = width;
        }

        int readableWidth() {
            boolean isText = column.kind() == Column.Kind.TEXT || column.kind() == Column.Kind.PREVIEW;
            return isText ? Math.min(width, READABLE_WIDTH) : width;
        }
    }

    TerminalLayout(Table table, int limit) {
        this.table = table;
        this.limit = limit;
        shown = select();
        narrow();
    }

    boolean omitsColumns() {
        return !table.rows().isEmpty() && shown.size() < table.columns().size();
    }

    List<String> lines() {
        String emptyText = table.emptyText();
        if (table.rows().isEmpty() && emptyText != null) {
            return TextWidth.wrap(Printable.of(emptyText), limit);
        }
        List<String> lines = new ArrayList<>();
        addRow(slot -> slot.column.header(), lines);
        addRow(slot -> "-".repeat(slot.width), lines);
        for (List<Cell> row : table.rows()) {
            addRow(slot -> row.get(slot.index).terminal(), lines);
        }
        return lines;
    }

    private List<Slot> select() {
        List<Slot> byRank = IntStream.range(0, table.columns().size())
                .mapToObj(this::measure)
                .sorted(Comparator.comparingInt(slot -> slot.column.rank()))
                .toList();
        List<Slot> selected = new ArrayList<>();
        long used = -GAP.length();
        for (Slot slot : byRank) {
            used += GAP.length() + slot.readableWidth();
            boolean omitted = slot.column.rank() == Column.WIDE_ONLY || (slot.column.rank() > 0 && used > limit);
            if (omitted && limit != UNLIMITED) {
                break;
            }
            selected.add(slot);
        }
        selected.sort(Comparator.comparingInt(slot -> slot.index));
        return selected;
    }

    private Slot measure(int index) {
        Column column = table.columns().get(index);
        int width = table.rows().stream()
                .mapToInt(row -> TextWidth.of(row.get(index).terminal()))
                .reduce(column.header().length(), Math::max);
        return new Slot(index, column, Math.min(width, limit));
    }

    private void narrow() {
        long excess =
                shown.stream().mapToLong(slot -> slot.width + GAP.length()).sum() - GAP.length() - limit;
        for (; excess > 0; excess--) {
            Collections.max(
                            shown,
                            Comparator.<Slot, Boolean>comparing(slot -> slot.width > slot.readableWidth())
                                    .thenComparingInt(slot -> slot.width))
                    .width--;
        }
    }

    private void addRow(Function<Slot, String> content, List<String> lines) {
        List<List<String>> cells = shown.stream()
                .map(slot -> slot.column.kind() == Column.Kind.PREVIEW
                        ? List.of(TextWidth.truncate(content.apply(slot), slot.width))
                        : TextWidth.wrap(content.apply(slot), slot.width))
                .toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        for (int line = 0; line < height; line++) {
            List<String> parts = new ArrayList<>();
            for (int i = 0; i < shown.size(); i++) {
                parts.add(pad(line < cells.get(i).size() ? cells.get(i).get(line) : "", shown.get(i)));
            }
            lines.add(String.join(GAP, parts).stripTrailing());
        }
    }

    private static String pad(String text, Slot slot) {
        String padding = " ".repeat(Math.max(0, slot.width - TextWidth.of(text)));
        return slot.column.kind() == Column.Kind.NUMBER ? padding + text : text + padding;
    }
}
