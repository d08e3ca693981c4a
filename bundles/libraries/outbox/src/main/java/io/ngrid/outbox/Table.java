package io.ngrid.outbox;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * One pair of the outbox's tables, as every connection to it sees it.
 *
 * @param identity the random number in {@code ngrid_outbox_id}, under which the cluster records the table
 * @param place tells it from a copy in another database or schema, which has the same identity
 */
record Table(Dialect dialect, long identity, String place) {
    /** Returns the two columns that {@link #read} expects. */
    static String columns(Dialect dialect) {
        return "(SELECT " + dialect.place() + " FROM ngrid_outbox_id), (SELECT id FROM ngrid_outbox_id)";
    }

    /** Returns null if the table has no identity. */
    static @Nullable Table read(Dialect dialect, ResultSet row, int column) throws SQLException {
        String place = row.getString(column);
        return place == null ? null : new Table(dialect, row.getLong(column + 1), place);
    }
}
