package io.ngrid.outbox;

import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("database")
class PostgresqlOutboxTest extends ServerContract {
    PostgresqlOutboxTest() throws IOException {
        super(DatabaseServer.postgresql(), "postgresql.sql");
    }
}
