package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.Plot;
import java.awt.BasicStroke;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws NGrid's throughput relative to other products. The ratios pass through a file, so that a plot can be drawn again without a run. */
public final class RatioPlot {
    private static final String HEADING = "row\tsystem\tmedian\tlowest\thighest";

    /** The systems that share a series. A row has at most one of each kind. */
    @SuppressWarnings("ImmutableEnumChecker") // colours and markers are never modified
    private enum Kind {
        SYNCED("etcd, or Kafka with fsync", Plot.BLUE, SeriesMarkers.CIRCLE, 0.22),
        UNSYNCED("Hazelcast, or Kafka without fsync", Plot.ORANGE, SeriesMarkers.SQUARE, 0),
        SHARED("Kafka share group", Color.DARK_GRAY, SeriesMarkers.DIAMOND, -0.22);

        final String legend;
        final Color color;
        final Marker marker;

        /** The distance above the label of the row. */
        final double offset;

        Kind(String legend, Color color, Marker marker, double offset) {
            this.legend = legend;
            this.color = color;
            this.marker = marker;
            this.offset = offset;
        }
    }

    private RatioPlot() {}

    /** NGrid's rate divided by that of another system, over all rounds. */
    record Ratio(String row, Contender system, double median, double lowest, double highest) {
        static Ratio parse(String line) {
            String[] cells = line.split("\t", -1);
            Contender system = Stream.of(Contender.values())
                    .filter(contender ->
                            cells.length == 5 && contender.toString().equals(cells[1]))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "expected a row, a known system and three ratios, separated by tabs: " + line));
            return new Ratio(
                    cells[0],
                    system,
                    Double.parseDouble(cells[2]),
                    Double.parseDouble(cells[3]),
                    Double.parseDouble(cells[4]));
        }

        String line() {
            return String.format(Locale.ROOT, "%s\t%s\t%.3g\t%.3g\t%.3g", row, system, median, lowest, highest);
        }

        private Kind kind() {
            return switch (system) {
                case NGRID, CLIENT, JMS, ETCD, KAFKA_SYNCED -> Kind.SYNCED;
                case HAZELCAST, HAZELCAST_CLIENT, KAFKA -> Kind.UNSYNCED;
                case KAFKA_SHARED -> Kind.SHARED;
            };
        }
    }

    static void save(List<Ratio> ratios, Path file) throws IOException {
        Files.write(
                file,
                Stream.concat(Stream.of(HEADING), ratios.stream().map(Ratio::line))
                        .toList());
    }

    /**
     * Draws the ratios of a file that {@code bench peers} has written.
     *
     * @param file a file whose name ends with {@code .tsv}
     * @return the SVG file of the same name
     * @throws IOException if a file cannot be read or written
     */
    public static Path draw(Path file) throws IOException {
        List<Ratio> ratios = Files.readAllLines(file).stream()
                .filter(line -> !line.equals(HEADING))
                .map(Ratio::parse)
                .toList();
        List<String> rows = ratios.stream().map(Ratio::row).distinct().toList();
        XYChart chart = new XYChartBuilder()
                .title("Throughput of NGrid relative to other systems: median and range")
                .build();
        Plot.applyStyle(chart);
        // The axes have no fixed ticks, so both are linear, and the labels convert their values.
        chart.getStyler().setxAxisTickLabelsFormattingFunction(RatioPlot::factor);
        chart.getStyler().setyAxisTickLabelsFormattingFunction(y -> rowAt(y, rows));
        chart.getStyler().setXAxisTickMarkSpacingHint(60);
        chart.getStyler().setYAxisTickMarkSpacingHint(30);
        chart.getStyler().setPlotGridHorizontalLinesVisible(false);
        line(chart, "equal", List.of(0.0, 0.0), List.of(0.5, 0.5 - rows.size()), Color.BLACK, 1);

        Set<Kind> inLegend = new HashSet<>();
        for (Ratio ratio : ratios) {
            Kind kind = ratio.kind();
            double y = -rows.indexOf(ratio.row) + kind.offset;
            Color color = kind.color;
            line(chart, ratio.line(), List.of(log2(ratio.lowest), log2(ratio.highest)), List.of(y, y), color, 2);

            boolean first = inLegend.add(kind);
            XYSeries median = chart.addSeries(
                    first ? kind.legend : "median " + ratio.line(), List.of(log2(ratio.median)), List.of(y));
            median.setMarker(kind.marker);
            median.setMarkerColor(color);
            median.setLineColor(color);
            median.setShowInLegend(first);
        }
        Path plot = Plot.beside(file);
        Plot.save(List.of(chart), 820, 130 + 40 * rows.size(), plot);
        return plot;
    }

    private static void line(XYChart chart, String name, List<Double> x, List<Double> y, Color color, float width) {
        XYSeries series = chart.addSeries(name, x, y);
        series.setMarker(SeriesMarkers.NONE);
        series.setLineColor(color);
        series.setLineStyle(new BasicStroke(width));
        series.setShowInLegend(false);
    }

    private static double log2(double ratio) {
        return Math.log(ratio) / Math.log(2);
    }

    private static String factor(double log2) {
        return String.format(Locale.ROOT, "%.3f", Math.pow(2, log2)).replaceFirst("\\.?0*$", "×");
    }

    private static String rowAt(double y, List<String> rows) {
        int index = (int) Math.round(-y);
        // XChart removes ticks until their labels differ, so each blank label has another length.
        return index >= 0 && index < rows.size() ? rows.get(index) : " ".repeat(Math.abs(index + 3));
    }
}
