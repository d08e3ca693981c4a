package io.ngrid.spi.admin;

/**
 * An element, key or value prepared for display. The text is untrusted.
 *
 * @param sizeBytes the size of its encoded form
 * @param truncated whether the text is incomplete
 * @param note why the content is shown in hexadecimal, and how to change that; otherwise empty
 */
public record Content(Format format, String text, int sizeBytes, boolean truncated, String note) {
    /** The notation of the text. */
    public enum Format {
        TEXT,
        JSON,
        HEX
    }
}
