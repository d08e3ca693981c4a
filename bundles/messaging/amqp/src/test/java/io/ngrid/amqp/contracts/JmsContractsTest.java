package io.ngrid.amqp.contracts;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** All cases are nested in one class, so that they share a node even if Maven distributes test classes among several JVMs. */
@Tag("jms")
class JmsContractsTest {
    static SharedNode node;

    @BeforeAll
    static void startNode(@TempDir Path directory) {
        node = new SharedNode(directory);
    }

    @AfterAll
    static void stopNode() throws Exception {
        node.close();
    }

    @Nested
    class Factories extends FactoryCases {}

    @Nested
    class Connections extends ConnectionCases {}

    @Nested
    class Sessions extends SessionCases {}

    @Nested
    class Contexts extends ContextCases {}

    @Nested
    class Destinations extends DestinationCases {}

    @Nested
    class Subscriptions extends SubscriptionCases {}

    @Nested
    class Messages extends MessageCases {}

    @Nested
    class Producers extends ProducerCases {}

    @Nested
    class JmsProducers extends JmsProducerCases {}

    @Nested
    class Consumers extends ConsumerCases {}

    @Nested
    class ClosedObjects extends ClosedCases {}

    @Nested
    class Listeners extends ListenerCases {}

    @Nested
    class ConnectionConsumers extends ConnectionConsumerCases {}

    @Nested
    class ServerSessions extends ServerSessionCases {}

    @Nested
    class PoolFailures extends PoolFailureCases {}
}
