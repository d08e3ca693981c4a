package io.ngrid.simulation;

import static io.ngrid.simulation.ConsumerLoad.TIMEOUT;
import static io.ngrid.simulation.SimulatedCluster.SECOND;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs of {@link ConsumerLoad} with each kind of consumer [R8].
 *
 * <p>Polls and receives saturate a follower's link, and no small call of that node may fail. All bodies cross the link, as they do
 * for a node whose replica lags.
 */
@Tag("slow")
class ConsumerLoadTest {
    private static final long LEASE = 600 * SECOND;

    private static CompletableFuture<WriteResult> receive(GridClient client, int max) {
        return client.receiveWaiting(new DeliveryAction.Receive("documents", max, LEASE), SECOND, TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"2, 50, 100", "2, 500, 1000", "16, 50, 1000", "100, 200, 10"})
    void receivesFailNoSmallCalls(int consumers, int callers, int max) {
        new ConsumerLoad().run(consumers, callers, client -> receive(client, max));
    }

    @Test
    void receivesOfAGatewayFailNoSmallCalls() {
        new ConsumerLoad()
                .run(
                        16,
                        50,
                        client -> client.write(new DeliveryAction.Receive("documents", 1000, LEASE, true), TIMEOUT));
    }

    @Test
    void pollsFailNoSmallCalls() {
        new ConsumerLoad()
                .run(16, 50, client -> client.writeBlocking(new QueueAction.Poll("documents", 50), TIMEOUT))
                .assertSmallCallsWaitedForAtMost(3 * 50);
    }

    @Test
    void manyConsumersShareTheLink() {
        new ConsumerLoad().run(8, 50, client -> receive(client, 50)).assertConsumersUsedTheLink();
    }
}
