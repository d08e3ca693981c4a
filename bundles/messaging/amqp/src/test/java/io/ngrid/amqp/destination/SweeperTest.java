package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testlog.LogCapture;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweeperTest {
    @Test
    @Tag("jms")
    void releasesItsLockWhenTheNodeStopsBeforeTheServer(@TempDir Path directory) throws Exception {
        try (AmqpCluster cluster = AmqpCluster.start(directory, 1)) {
            try (Connection connection = cluster.jms(1, "jms.clientID=billing")) {
                Session session = connection.createSession();
                session.createDurableSubscriber(session.createTopic("news"), "eu", "region = 'eu'", false);
            }
            NodeAdmin view = (NodeAdmin) cluster.node(1);
            await().until(() ->
                    view.locks().stream().anyMatch(lock -> lock.name().equals("ngrid.amqp.sweeper")));

            try (LogCapture log = LogCapture.start()) {
                cluster.stopNode(1);
                assertThat(log.text()).isEmpty();
            }
        }
    }
}
