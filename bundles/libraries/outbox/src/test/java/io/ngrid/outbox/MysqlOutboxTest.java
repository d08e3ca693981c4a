package io.ngrid.outbox;

import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("database")
class MysqlOutboxTest extends InnodbContract {
    MysqlOutboxTest() throws IOException {
        super(DatabaseServer.mysql(), "mysql.sql");
    }
}
