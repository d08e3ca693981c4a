package io.ngrid.shell;

import io.ngrid.api.Printable;

/**
 * The content of a table cell. Control characters are escaped, so that user data stays in its cell.
 *
 * @param script the text in piped and unformatted output, which must not change between releases
 * @param terminal the text on a terminal
 */
record Cell(String script, String terminal) {
    Cell {
        script = Printable.of(script);
        terminal = Printable.of(terminal);
    }

    static Cell of(Object value) {
        return value instanceof Cell cell ? cell : new Cell(value.toString(), value.toString());
    }
}
