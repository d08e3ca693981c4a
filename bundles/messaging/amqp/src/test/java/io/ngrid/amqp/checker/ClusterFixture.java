package io.ngrid.amqp.checker;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One cluster for a test class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClusterFixture {
    Cluster cluster;

    @BeforeAll
    void startCluster(@TempDir Path directory) {
        cluster = new Cluster(directory);
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }
}
