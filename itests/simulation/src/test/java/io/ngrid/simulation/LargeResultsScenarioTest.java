package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.FeatureLevel;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A burst of writes with large results delays no renewal of a lock [R7]. */
class LargeResultsScenarioTest extends ThreeNodeFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void renewalOvertakesTheBurst(int number) {
        cluster.limits = new SizeLimits(128 << 10);
        start();
        GridClient client = cluster.node(number).client();
        cluster.time().runUntil(() -> client.level() == FeatureLevel.LATEST, 20 * SECOND);
        cluster.await(client.write(new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")), 20 * SECOND));
        cluster.await(client.write(put(32 << 10), 20 * SECOND));
        Result locked = cluster.await(
                        client.write(new LockAction.Acquire("l", new UUID(1, 1), "test", 15 * SECOND), 20 * SECOND))
                .result();
        cluster.time().runFor(SECOND);

        var burst = Stream.generate(() -> client.write(put(1), 20 * SECOND))
                .limit(300)
                .toList();
        cluster.await(burst.get(0));
        cluster.await(
                client.renew(new LockAction.Renew("l", ((Result.Locked) locked).token(), 15 * SECOND), 20 * SECOND));

        assertThat(burst).filteredOn(CompletableFuture::isDone).hasSizeLessThan(20);
        assertThat(burst)
                .allSatisfy(call -> assertThat(
                                ((Result.Previous) cluster.await(call).result()).value())
                        .hasSize(32 << 10));
    }

    private static Action put(int bytes) {
        return new MapAction.Put("m", new byte[1], new byte[bytes], MapAction.Condition.ABSENT, 0);
    }
}
