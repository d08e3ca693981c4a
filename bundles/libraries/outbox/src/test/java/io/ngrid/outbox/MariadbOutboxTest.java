package io.ngrid.outbox;

import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("database")
class MariadbOutboxTest extends InnodbContract {
    MariadbOutboxTest() throws IOException {
        super(DatabaseServer.mariadb(), "mariadb.sql");
    }
}
