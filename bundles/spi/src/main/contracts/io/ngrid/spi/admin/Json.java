package io.ngrid.spi.admin;

import java.util.Map;

/** Converts between JSON and the records of this package, so that the shell and HTTP use the same form. */
public interface Json {
    /** Writes records, lists, maps, enums and scalars. Node IDs are strings, and durations are milliseconds. */
    String write(Object value);
    /**
     * Reads an object whose values are scalars, each as text. Members that are null are omitted.
     *
     * @throws IllegalArgumentException if the input is anything else
     */
    Map<String, String> readFields(byte[] json);
}
