package io.ngrid.shell;

/**
 * A column of a {@link Table}.
 *
 * @param rank 0 if a terminal always shows it; other columns are added in order of rank while they fit
 * @param scripted whether piped output has it without {@code --wide}
 */
record Column(String header, Kind kind, int rank, boolean scripted) {
    /** The rank of a column that a terminal shows only with {@code --wide}. */
    static final int WIDE_ONLY = Integer.MAX_VALUE;

    /** How a terminal lays out the cells. */
    enum Kind {
        /** Aligned left, and wrapped only as a last resort, because operators copy it. */
        NAME,
        /** Aligned right. */
        NUMBER,
        /** Wrapped. */
        TEXT,
        /** Truncated to one line. */
        PREVIEW
    }

    static Column name(String header, int rank) {
        return new Column(header, Kind.NAME, rank, true);
    }

    static Column number(String header, int rank) {
        return new Column(header, Kind.NUMBER, rank, true);
    }

    static Column text(String header, int rank) {
        return new Column(header, Kind.TEXT, rank, true);
    }

    static Column preview(String header, int rank) {
        return new Column(header, Kind.PREVIEW, rank, true);
    }

    /** Omits the column from piped output without {@code --wide}, because scripts depend on the existing columns. */
    Column notScripted() {
        return new Column(header, kind, rank, false);
    }
}
