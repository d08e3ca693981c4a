package io.ngrid.demo;

import java.util.List;
import java.util.Locale;

/** Console output: lines, tables and a progress indicator. Uses color and redrawing only on a terminal. */
final class Screen {
    private static final int BAR_WIDTH = 30;

    private final boolean terminal = Boolean.getBoolean("ngrid.terminal");
    private final long startNanos = System.nanoTime();
    private boolean progressShown;
    private int lastTenth = -1;

    void line(String text) {
        clear();
        System.out.printf(Locale.ROOT, "%5.1fs  %s%n", (System.nanoTime() - startNanos) / 1e9, text);
    }

    void important(String text) {
        line(terminal ? "\u001b[33m" + text + "\u001b[0m" : text);
    }

    /** Redraws a progress bar on a terminal. Otherwise prints a line every ten percent. */
    void progress(long done, long delivered, long total, String note) {
        long percent = total == 0 ? 100 : 100 * done / total;
        if (terminal) {
            int full = (int) (BAR_WIDTH * done / Math.max(1, total));
            System.out.printf(
                    Locale.ROOT,
                    "\r\u001b[K        [%s%s] %3d %%  offered %,d  delivered %,d  %s",
                    "#".repeat(Math.min(full, BAR_WIDTH)),
                    ".".repeat(BAR_WIDTH - Math.min(full, BAR_WIDTH)),
                    percent,
                    done,
                    delivered,
                    note);
            System.out.flush();
            progressShown = true;
        } else if (percent / 10 > lastTenth) {
            lastTenth = (int) (percent / 10);
            line(String.format(Locale.ROOT, "%3d %%  offered %,d  delivered %,d  %s", percent, done, delivered, note));
        }
    }

    void table(List<String> header, List<List<String>> rows) {
        clear();
        int[] widths = new int[header.size()];
        for (int column = 0; column < widths.length; column++) {
            widths[column] = header.get(column).length();
            for (List<String> row : rows) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        print(header, widths);
        StringBuilder rule = new StringBuilder("        ");
        for (int width : widths) {
            rule.append("-".repeat(width)).append("  ");
        }
        System.out.println(rule.toString().stripTrailing());
        rows.forEach(row -> print(row, widths));
    }

    private static void print(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder("        ");
        for (int column = 0; column < widths.length; column++) {
            line.append(String.format("%-" + widths[column] + "s  ", row.get(column)));
        }
        System.out.println(line.toString().stripTrailing());
    }

    private void clear() {
        if (progressShown) {
            System.out.print("\r\u001b[K");
            progressShown = false;
        }
    }
}
