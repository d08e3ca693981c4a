package io.ngrid.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Test;

class TestNodeServerTest {
    @Test
    void servesATestNodeAcrossItsRestart() {
        try (TestNode test = TestNode.start();
                AmqpServer server =
                        AmqpServers.start(test.node(), AmqpCluster.config().build());
                JMSContext jms = new JmsConnectionFactory(
                                AmqpCluster.USER, AmqpCluster.PASSWORD, "amqp://127.0.0.1:" + server.port())
                        .createContext()) {
            DistributedQueue<String> orders = test.queue("orders", Codecs.string());
            Queue queue = jms.createQueue("orders");
            jms.createProducer().send(queue, "before");
            test.restart();
            jms.createProducer().send(queue, "after");

            assertThat(orders.poll()).isEqualTo("before");
            assertThat(jms.createConsumer(queue).receiveBody(String.class, Timeouts.HANG.toMillis()))
                    .isEqualTo("after");
        }
    }
}
