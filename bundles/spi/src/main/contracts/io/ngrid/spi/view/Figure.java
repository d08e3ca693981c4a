package io.ngrid.spi.view;

import java.util.Locale;

/**
 * The measurements of a node that applications can read. Later releases may add constants.
 *
 * @see NodeView#figures
 * @since 1.11
 */
public enum Figure {
    /** The size of the retained log. */
    LOG_BYTES(
            "Log size",
            Unit.BYTES,
            "Size of the log entries that this node retains, including those for nodes that lag.");

    /** What a figure counts. */
    public enum Unit {
        BYTES,
        COUNT
    }

    private final String label;
    private final Unit unit;
    private final String description;

    Figure(String label, Unit unit, String description) {
        this.label = label;
        this.unit = unit;
        this.description = description;
    }

    /** The name in JMX and JSON. The metric has the same name, after the prefix {@code ngrid_}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name of the row in {@code ngrid:status}. */
    public String label() {
        return label;
    }

    public Unit unit() {
        return unit;
    }

    public String description() {
        return description;
    }
}
