package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.Plot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Draws completed against offered load. The points pass through a file, so that the series of a partial run can replace earlier ones. */
public final class SharePlot {
    /** The first line of that file. Both loads are percentages of the port. */
    public static final String HEADING = "port\tsystem\toffered\tcompleted";

    private SharePlot() {}

    /**
     * Draws the points of a file that {@code bench shaped} has written.
     *
     * @return the SVG file of the same name
     * @throws IOException if a file cannot be read or written
     */
    public static Path draw(Path file) throws IOException {
        Map<String, Map<String, Map<Double, Double>>> panels = new LinkedHashMap<>();
        List<String> lines = Files.readAllLines(file);
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split("\t", -1);
            if (cells.length != 4) {
                throw new IllegalArgumentException(
                        "expected a port, a system and two percentages, separated by tabs: " + line);
            }
            panels.computeIfAbsent(cells[0], key -> new LinkedHashMap<>())
                    .computeIfAbsent(cells[1], key -> new TreeMap<>())
                    .put(Double.valueOf(cells[2]), Double.valueOf(cells[3]));
        }
        Path plot = Plot.beside(file);
        Plot.writeLines("offered, % of the leader's port", "completed, % of the leader's port", panels, plot);
        return plot;
    }
}
