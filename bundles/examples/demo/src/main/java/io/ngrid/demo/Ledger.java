package io.ngrid.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The events that a producer or consumer recorded, in order. Each line is {@code <milliseconds> <event> <element>},
 * with the time taken from a monotonic clock. The event is one of:
 *
 * <ul>
 *   <li>{@code ok}: an offer was acknowledged, or an element was received
 *   <li>{@code unknown}: an offer or poll had an unknown outcome; for a poll the element is {@code -}
 *   <li>{@code end}: a producer thread finished
 * </ul>
 *
 * <p>An unterminated last line was being written when the process died, and is ignored.
 *
 * @param lines the lines
 */
public record Ledger(List<Line> lines) {
    /**
     * One event.
     *
     * @param millis the time on the writer's monotonic clock
     * @param event the event type
     * @param element the element
     */
    public record Line(long millis, String event, String element) {}

    /**
     * Reads a ledger.
     *
     * @param file the file; a missing file yields an empty ledger
     * @return the ledger
     * @throws IOException if the file cannot be read or contains a malformed line
     */
    public static Ledger read(Path file) throws IOException {
        List<Line> lines = new ArrayList<>();
        if (Files.exists(file)) {
            String text = Files.readString(file, StandardCharsets.UTF_8);
            int start = 0;
            for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
                lines.add(parse(file, text.substring(start, end)));
                start = end + 1;
            }
        }
        return new Ledger(List.copyOf(lines));
    }

    private static Line parse(Path file, String line) throws IOException {
        String[] parts = line.split(" ", 3);
        try {
            return new Line(Long.parseLong(parts[0]), parts[1], parts[2]);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(file + " has a malformed line: '" + line + "'", e);
        }
    }

    /**
     * Returns the elements recorded with the given event type.
     *
     * @param event the event type
     * @return the elements in order
     */
    public List<String> elements(String event) {
        return lines.stream()
                .filter(line -> line.event().equals(event))
                .map(Line::element)
                .toList();
    }
}
