package io.ngrid.outbox;

/**
 * A committed row of the table.
 *
 * @param token a random number, which tells the row from one that gets its ID after the table was emptied or restored
 * @param destination the qualified name of a queue or topic; {@link #NO_DESTINATION} in a {@linkplain TableIdentity#grant grant}
 * @param attempts how often the row itself has been refused
 * @param content see {@link RowContent}
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
record Row(long id, long token, String destination, int attempts, byte[] content) {
    /** No queue has this name. It is not empty, because some modes of H2 and MariaDB store that as null. */
    static final String NO_DESTINATION = "no destination";

    boolean isGrant() {
        return destination.equals(NO_DESTINATION);
    }
}
