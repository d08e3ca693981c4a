package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** The results, as a Markdown table and a plot. Concurrent series share it. */
final class ShapedReport {
    private final List<Point> points = new ArrayList<>();
    private final Set<String> notes = new TreeSet<>();

    /**
     * The result of one step.
     *
     * @param leads whether the application's node was the leader at the end
     * @param busy the share of the whole machine's processor time that was used during the measurement
     */
    record Point(Series series, Step step, Counts settling, Counts measured, boolean leads, double busy) {
        double percent() {
            return 100 * measured.perSecond() / series.capacity();
        }

        String both(ToLongFunction<Counts> count) {
            return count.applyAsLong(settling) + " + " + count.applyAsLong(measured);
        }

        @Override
        public String toString() {
            return series + ", " + step + ": " + Math.round(percent()) + "% of the port, unknown "
                    + both(Counts::unknown) + ", elections " + both(Counts::epochs);
        }
    }

    synchronized void add(Point point) {
        points.add(point);
    }

    synchronized void note(String text) {
        notes.add("- " + text + "\n");
    }

    /** Writes both files with the results so far, and returns the text. */
    synchronized String save(String header, Path out) throws IOException {
        Table table = new Table(
                "Each sum has the count while the load settled, and then the count during the measurement.",
                "series",
                "offered",
                "completed/s",
                "% of port",
                "refused",
                "unknown",
                "elections",
                "on leader",
                "CPU %");
        List<String> plotted = new ArrayList<>(List.of(SharePlot.HEADING));
        points.sort(Comparator.comparing(
                Point::series, Comparator.comparingInt(Series::megabits).thenComparing(Series::kind)));
        for (Point point : points) {
            table.row(
                    point.series.toString(),
                    point.step.toString(),
                    Table.number(point.measured.perSecond()),
                    String.valueOf(Math.round(point.percent())),
                    point.both(Counts::refused),
                    point.both(Counts::unknown),
                    point.both(Counts::epochs),
                    point.leads ? "yes" : "no",
                    String.valueOf(Math.round(100 * point.busy)));
            if (point.step != Step.SELF_LIMITED) {
                plotted.add(point.series.megabits() + " Mbit/s\t" + point.series.kind().title + "\t"
                        + Math.round(100 * point.step.load) + "\t" + Math.round(point.percent()));
            }
        }
        String text = header + "\n\n" + table + String.join("", notes);
        Files.writeString(out.resolve("shaped.md"), text);
        SharePlot.draw(Files.write(out.resolve("shaped.tsv"), plotted));
        return text;
    }
}
