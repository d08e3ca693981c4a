package io.ngrid.outbox;

import io.ngrid.api.Printable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The running relays of this process. A {@code DataSource} can route a call to the table of any of them, or to a table that has none. */
final class Relays {
    /** @param isConfirmed the result of {@link Admission#admit} */
    record Target(RelayThread relay, boolean isConfirmed) {}

    private static final List<RelayThread> RUNNING = new CopyOnWriteArrayList<>();

    private Relays() {}

    static void add(RelayThread relay) {
        RUNNING.add(relay);
    }

    static void remove(RelayThread relay) {
        RUNNING.remove(relay);
    }

    /**
     * Finds the relay that will send a row of this connection to the cluster.
     *
     * @param own the relay of the outbox that was called. It also counts after its end, because a restart or another instance replaces it
     * @throws IllegalStateException if there is none
     */
    static Target find(Connection connection, RelayThread own, UUID cluster) throws SQLException {
        List<RelayThread> relays = Stream.concat(
                        Stream.of(own), RUNNING.stream().filter(each -> each.serves(cluster)))
                .distinct()
                .toList();
        Target target = match(connection, relays, cluster);
        if (target != null) {
            return target;
        }
        // Its table may have changed its identity, and other relays may not have seen theirs yet.
        CompletableFuture<@Nullable Throwable> ownCheck = own.admission().checkAsync();
        relays.stream()
                .skip(1)
                .filter(relay -> relay.admission().table() == null)
                .map(relay -> relay.admission().checkAsync())
                .toList()
                .forEach(CompletableFuture::join);
        Throwable failure = ownCheck.join();
        target = match(connection, relays, cluster);
        if (target != null) {
            return target;
        } else if (own.admission().location() != null || failure == null) {
            throw new IllegalStateException(
                    "the connection leads to a table ngrid_outbox in "
                            + Dialect.of(connection).location(connection) + " that no relay of this process"
                            + " reads, so its row would stay there. With several databases or schemas, call Outbox.start for"
                            + " each, with a DataSource that leads only to it",
                    failure);
        }
        // The relay is waiting for its database. It is taken to have this table if the cluster has relayed from it
        // before.
        Table seen = TableIdentity.read(connection, Dialect.of(connection));
        if (seen != null) {
            return new Target(own, own.admission().admit(cluster, seen));
        }
        throw new IllegalStateException(
                "the outbox's relay has not reached its table yet, so it cannot tell whether the connection leads to"
                        + " that table: " + Printable.message(failure.toString()),
                failure);
    }

    /**
     * The location of another relay's table that has the same identity and serves the cluster; null if there is none. Under the same name, it is
     * this table before a restore of the database.
     */
    static @Nullable Location originalOf(Table table, @Nullable Location own, UUID cluster) {
        for (RelayThread relay : RUNNING) {
            Table other = relay.admission().servingTable(cluster);
            Location location = relay.admission().location();
            if (other != null
                    && location != null
                    && other.identity() == table.identity()
                    && !other.equals(table)
                    && (own == null || !own.name().equals(location.name()))) {
                return location;
            }
        }
        return null;
    }

    /** The location decides for a table whose identity is missing or new. */
    private static @Nullable Target match(Connection connection, List<RelayThread> relays, UUID cluster)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        Table seen = TableIdentity.read(connection, dialect);
        RelayThread relay = seen == null ? null : first(relays, each -> seen.equals(each.table()));
        if (relay == null) {
            Location location = dialect.location(connection);
            relay = first(relays, each -> location.equals(each.location()));
        }
        return relay == null ? null : new Target(relay, relay.admission().admit(cluster, seen));
    }

    private static @Nullable RelayThread first(List<RelayThread> relays, Predicate<Admission> test) {
        return relays.stream()
                .filter(relay -> test.test(relay.admission()))
                .findFirst()
                .orElse(null);
    }
}
