package io.ngrid.outbox;

import io.ngrid.api.Printable;

/**
 * Where a connection leads. Connections with the same location have the same tables. The reverse does not hold, because a server can have several
 * URLs.
 *
 * @param name the database, and its schema if it has several
 */
record Location(String url, String name) {
    /** The URL can contain a password. */
    @Override
    public String toString() {
        return Printable.value(name);
    }
}
