package io.ngrid.benchmarks;

import de.erichseifert.vectorgraphics2d.VectorGraphics2D;
import de.erichseifert.vectorgraphics2d.svg.SVGProcessor;
import de.erichseifert.vectorgraphics2d.util.PageSize;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.VectorGraphicsEncoder;
import org.knowm.xchart.VectorGraphicsEncoder.VectorGraphicsFormat;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;

/** Renders benchmark results as an SVG chart. */
public final class Plot {
    private static final int PANEL_SIZE = 560;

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
        write(title, unit, cases, Object::toString, file);
    }

    /** Draws the same chart with other texts in the legend. */
    public static <C> void write(
            String title, String unit, Map<String, Rounds<C>> cases, Function<C, String> legend, Path file)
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
            chart.addSeries(legend.apply(contender), names, values);
        }
        VectorGraphicsEncoder.saveVectorGraphic(chart, file.toString(), VectorGraphicsFormat.SVG);
    }

    /**
     * Draws line charts of percentages side by side, with a logarithmic horizontal scale.
     *
     * @param panels the points in ascending order, by the title of their chart and the name of their line
     * @throws IOException if the file cannot be written
     */
    public static void writeLines(
            String xTitle, String yTitle, Map<String, Map<String, Map<Double, Double>>> panels, Path file)
            throws IOException {
        VectorGraphics2D canvas = new VectorGraphics2D();
        panels.forEach((title, lines) -> {
            XYChart chart = new XYChartBuilder()
                    .title(title)
                    .xAxisTitle(xTitle)
                    .yAxisTitle(yTitle)
                    .build();
            chart.getStyler().setXAxisLogarithmic(true);
            chart.getStyler().setXAxisLogarithmicDecadeOnly(false);
            chart.getStyler().setXAxisDecimalPattern("0");
            chart.getStyler().setXAxisLabelRotation(90);
            chart.getStyler().setYAxisMin(0.0);
            chart.getStyler()
                    .setYAxisMax(lines.values().stream()
                            .flatMap(points -> points.values().stream())
                            .reduce(100.0, Math::max));
            chart.getStyler().setLegendPosition(LegendPosition.InsideSW);
            lines.forEach((name, points) ->
                    chart.addSeries(name, List.copyOf(points.keySet()), List.copyOf(points.values())));
            chart.paint(canvas, PANEL_SIZE, PANEL_SIZE);
            canvas.translate(PANEL_SIZE, 0);
        });
        try (OutputStream out = Files.newOutputStream(file)) {
            new SVGProcessor()
                    .getDocument(canvas.getCommands(), new PageSize(PANEL_SIZE * panels.size(), PANEL_SIZE))
                    .writeTo(out);
        }
    }
}
