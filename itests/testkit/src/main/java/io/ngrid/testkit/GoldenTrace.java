package io.ngrid.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A scenario stored in a text file together with the complete trace that it must produce, so that a change in behaviour
 * shows up in review.
 *
 * <pre>
 * # what the scenario demonstrates
 * &gt; a step
 * the output of the step, line by line
 *
 * &gt; the next step
 * </pre>
 *
 * <p>With {@code -Dngrid.traces=write}, the actual output is written back to the file. The test still fails, because
 * the new trace has not been reviewed yet.
 */
public final class GoldenTrace {
    private static final boolean REWRITE = "write".equals(System.getProperty("ngrid.traces"));

    private final Path file;

    private GoldenTrace(Path file) {
        this.file = file;
    }

    /**
     * Lists the traces of a module.
     *
     * @param directory their directory, relative to the module, such as {@code src/test/traces}
     * @return at least one trace
     */
    public static List<GoldenTrace> in(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            List<GoldenTrace> traces = files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .map(GoldenTrace::new)
                    .toList();
            if (traces.isEmpty()) {
                throw new AssertionError("no trace in " + directory.toAbsolutePath());
            }
            return traces;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The name of the scenario.
     *
     * @return the file name without its extension
     */
    public String name() {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - ".txt".length());
    }

    /**
     * Executes the steps and compares their output with the file.
     *
     * @param step executes one step and returns its output; no line may be empty or start with {@code >} or {@code #}
     * @throws AssertionError with the first line that differs
     */
    public void verify(Function<String, List<String>> step) {
        List<String> expected = read();
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            if (line.startsWith(">")) {
                actual.add(line);
                actual.addAll(step.apply(line.substring(1).strip()));
            } else if (line.isBlank() || line.startsWith("#")) {
                actual.add(line);
            }
        }
        if (!actual.equals(expected)) {
            if (REWRITE) {
                write(actual);
            }
            throw new AssertionError(difference(expected, actual));
        }
    }

    private String difference(List<String> expected, List<String> actual) {
        int first = 0;
        while (first < Math.min(expected.size(), actual.size())
                && expected.get(first).equals(actual.get(first))) {
            first++;
        }
        return file + ":" + (first + 1) + ": expected\n  " + line(expected, first) + "\nbut was\n  "
                + line(actual, first)
                + (REWRITE ? "\nthe file was rewritten; review it" : "\ncomplete trace:\n" + String.join("\n", actual));
    }

    private static String line(List<String> lines, int number) {
        return number < lines.size() ? lines.get(number) : "end of trace";
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(List<String> lines) {
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
