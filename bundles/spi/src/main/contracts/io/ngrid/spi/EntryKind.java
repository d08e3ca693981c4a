package io.ngrid.spi;

/** The type of a log entry. Codes appear on disk and on the wire; never reuse one. */
public enum EntryKind {
    /** First entry of every leader [R2]; its payload is empty or an {@link EpochStart}. */
    NO_OP(1),
    /** A {@link Configuration}. The first one in a log forms the cluster [M1]. */
    CONFIGURATION(2),
    /** A state machine command: an operation, or the opening or closing of a session. */
    COMMAND(3),
    /** Only advances log time [R6]; has no payload. */
    TICK(4);

    private final int code;

    EntryKind(int code) {
        this.code = code;
    }

    /**
     * The stored code.
     *
     * @return the code
     */
    public int code() {
        return code;
    }

    /**
     * Looks up a kind by its code.
     *
     * @param code the stored code
     * @return the kind
     * @throws IllegalArgumentException if the code is unknown
     */
    public static EntryKind of(int code) {
        for (EntryKind kind : values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no entry kind has code " + code);
    }
}
