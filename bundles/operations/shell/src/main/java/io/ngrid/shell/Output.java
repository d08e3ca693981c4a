package io.ngrid.shell;

import io.ngrid.api.Printable;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a command's output. Everything is escaped, because it may contain user data.
 *
 * @param err receives hints if there is no terminal; null to omit them
 * @param width the width of the terminal; 0 if the output does not go to one
 */
record Output(PrintStream out, @Nullable PrintStream err, int width) {
    boolean isTerminal() {
        return width > 0;
    }

    void print(Object line) {
        out.println(Printable.of(line));
    }

    void printOr(@Nullable String answer, String fallback) {
        print(answer == null ? fallback : answer);
    }

    /** Prints a remark that is not part of the result. Without a terminal, it goes to standard error. */
    void note(String text) {
        if (isTerminal()) {
            TextWidth.wrap(Printable.of(text), width).forEach(out::println);
        } else if (err != null) {
            out.flush();
            err.println(Printable.of(text));
        }
    }

    /**
     * Prints compact JSON in printable ASCII, so that it is valid in any locale and cannot control a terminal. Other
     * characters occur only in strings, where escaping preserves the value.
     */
    void printJson(String json) {
        printJsonPart(json);
        out.println();
    }

    /** As {@link #printJson}, without ending the line. */
    void printJsonPart(String json) {
        StringBuilder ascii = new StringBuilder(json.length());
        json.chars().forEach(unit -> {
            if (unit >= ' ' && unit <= '~') {
                ascii.append((char) unit);
            } else {
                Printable.escape(unit, ascii);
            }
        });
        out.print(ascii);
    }
}
