package io.ngrid.benchmarks;

import de.erichseifert.vectorgraphics2d.VectorGraphics2D;
import de.erichseifert.vectorgraphics2d.svg.SVGProcessor;
import de.erichseifert.vectorgraphics2d.util.PageSize;
import java.awt.Color;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.VectorGraphicsEncoder;
import org.knowm.xchart.VectorGraphicsEncoder.VectorGraphicsFormat;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;

/** Renders benchmark results as an SVG chart. */
public final class Plot {
    /** The first of two colours that colour-blind readers can distinguish. */
    public static final Color BLUE = new Color(0x0072b2);

    /** The second of those colours. */
    public static final Color ORANGE = new Color(0xb84a00);

    private static final List<Color> COLORS =
            List.of(BLUE, ORANGE, Color.DARK_GRAY, new Color(0x56b4e9), new Color(0x009e73));
    private static final int PANEL_SIZE = 360;

    private Plot() {}

    /**
     * Draws a bar chart with a logarithmic scale.
     *
     * @param title the chart title
     * @param unit the unit of the values
     * @param cases the results by case
     * @param file the output file
     * @throws IOException if the file cannot be written
     */
    public static <C> void write(String title, String unit, Map<String, Rounds<C>> cases, Path file)
            throws IOException {
        CategoryChart chart = new CategoryChartBuilder()
                .width(1500)
                .height(700)
                .title(title + " (logarithmic)")
                .xAxisTitle("")
                .yAxisTitle(unit)
                .build();
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setYAxisDecimalPattern("#,##0.###");
        chart.getStyler().setXAxisLabelRotation(30);
        chart.getStyler().setLegendPosition(LegendPosition.OutsideE);
        chart.getStyler().setAvailableSpaceFill(0.9);
        List<String> names = List.copyOf(cases.keySet());
        // Those that the last case lacks come first, so that their missing bars leave no gap within a group.
        List<C> last = cases.values().stream().map(Rounds::contenders).reduce(List.of(), (earlier, later) -> later);
        List<C> contenders = cases.values().stream()
                .flatMap(r -> r.contenders().stream())
                .distinct()
                .sorted(Comparator.comparing(last::contains))
                .toList();
        double min = cases.values().stream()
                .flatMap(r -> r.contenders().stream().map(r::median))
                .min(Double::compare)
                .orElse(1.0);
        chart.getStyler().setYAxisMin(Math.pow(10, Math.floor(Math.log10(min))));
        for (C contender : contenders) {
            List<@Nullable Double> values = new ArrayList<>();
            cases.values().forEach(rounds -> {
                double median = rounds.median(contender);
                values.add(Double.isNaN(median) ? null : Double.valueOf(median));
            });
            chart.addSeries(contender.toString(), names, values);
        }
        VectorGraphicsEncoder.saveVectorGraphic(chart, file.toString(), VectorGraphicsFormat.SVG);
    }

    /**
     * Draws line charts side by side, with a logarithmic horizontal scale, and percentages on the vertical one.
     *
     * @param panels the points in ascending order, by the title of their chart and the name of their line
     * @throws IOException if the file cannot be written
     */
    public static void writeLines(
            String xTitle, String yTitle, Map<String, Map<String, Map<Double, Double>>> panels, Path file)
            throws IOException {
        List<String> names = panels.values().stream()
                .flatMap(lines -> lines.keySet().stream())
                .distinct()
                .toList();
        double max = panels.values().stream()
                .flatMap(lines -> lines.values().stream())
                .flatMap(points -> points.values().stream())
                .reduce(100.0, Math::max);
        List<XYChart> charts = new ArrayList<>();
        panels.forEach((title, lines) -> {
            XYChart chart = new XYChartBuilder()
                    .title(title)
                    .xAxisTitle(xTitle)
                    .yAxisTitle(yTitle)
                    .build();
            applyStyle(chart);
            chart.getStyler().setXAxisLogarithmic(true);
            chart.getStyler().setXAxisDecimalPattern("0");
            chart.getStyler().setYAxisMin(0.0);
            chart.getStyler().setYAxisMax(max);
            chart.getStyler().setLegendLayout(LegendLayout.Vertical);
            // The legends have equal heights if each lists all lines, so an absent line has a point without a value.
            names.forEach(name -> {
                Map<Double, Double> points = lines.getOrDefault(name, Map.of(100.0, Double.NaN));
                XYSeries line = chart.addSeries(name, List.copyOf(points.keySet()), List.copyOf(points.values()));
                Color color = COLORS.get(names.indexOf(name) % COLORS.size());
                line.setLineColor(color);
                line.setMarkerColor(color);
            });
            charts.add(chart);
        });
        save(charts, PANEL_SIZE, PANEL_SIZE + 22 * names.size(), file);
    }

    /** The SVG file with the name of a data file. */
    public static Path beside(Path data) {
        return data.resolveSibling(String.valueOf(data.getFileName()).replaceFirst("(\\.tsv)?$", ".svg"));
    }

    /** Gives a chart the appearance of those in the manual. */
    public static void applyStyle(XYChart chart) {
        chart.getStyler().setChartBackgroundColor(Color.WHITE);
        chart.getStyler().setPlotBorderVisible(false);
        chart.getStyler().setPlotGridLinesColor(new Color(0xdddddd));
        chart.getStyler().setLegendPosition(LegendPosition.OutsideS);
        chart.getStyler().setLegendLayout(LegendLayout.Horizontal);
        chart.getStyler().setLegendBorderColor(Color.WHITE);
    }

    /**
     * Draws charts side by side.
     *
     * @param width the width of each chart
     * @throws IOException if the file cannot be written
     */
    public static void save(List<XYChart> charts, int width, int height, Path file) throws IOException {
        VectorGraphics2D canvas = new VectorGraphics2D();
        for (XYChart chart : charts) {
            chart.paint(canvas, width, height);
            canvas.translate(width, 0);
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            new SVGProcessor()
                    .getDocument(canvas.getCommands(), new PageSize(width * charts.size(), height))
                    .writeTo(out);
        }
    }
}
