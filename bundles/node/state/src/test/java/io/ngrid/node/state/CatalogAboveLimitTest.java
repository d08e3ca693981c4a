package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** An earlier release, or creations in flight, can leave more queues and maps than the limit [Q35]. */
class CatalogAboveLimitTest {
    @Test
    void storedDataOpensAndRemainsUsable() throws IOException {
        DryRun grid = new DryRun(TestGrid.withSession().state);
        for (int i = 0; i <= CatalogLimit.MAX; i++) {
            assertThat(grid.execute(open("queue-" + i))).isEqualTo(new Result.Done());
        }
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        StateCodec.write(grid.state(), new DataOutputStream(stored));
        GridState state = StateCodec.read(new DataInputStream(new ByteArrayInputStream(stored.toByteArray())));

        assertThat(state.queues().size()).isGreaterThan(CatalogLimit.MAX);
        assertThat(CatalogLimit.rejection(state, open("queue-7"))).isNull();
        assertThat(CatalogLimit.rejection(state, TestGrid.offer("queue-7", "element")))
                .isNull();
        assertThat(CatalogLimit.rejection(state, open("new"))).startsWith("queue new cannot be created");
        assertThat(CatalogLimit.rejection(state, new CatalogAction.CreateMap(MapSettings.of("new", "bytes", "bytes"))))
                .startsWith("map new cannot be created");
    }

    @Test
    void temporaryQueuesLeaveAReserveAndTopicsCountOnce() {
        TestGrid upgraded = TestGrid.withSession();
        upgraded.upgradeTo(FeatureLevel.LATEST);
        DryRun grid = new DryRun(upgraded.state);
        for (int i = 0; CatalogLimit.rejection(grid.state(), temporary(i)) == null; i++) {
            assertThat(grid.execute(temporary(i))).isEqualTo(new Result.Done());
        }
        assertThat(grid.state().queues().size()).isEqualTo(24_000);
        assertThat(CatalogLimit.rejection(grid.state(), temporary(-1))).contains("the limit is 24000 for temporary");

        for (int i = 0; i < 1_000; i++) {
            assertThat(CatalogLimit.rejection(grid.state(), open("topic:t" + i)))
                    .isNull();
            grid.execute(open("topic:t" + i));
        }
        assertThat(CatalogLimit.rejection(grid.state(), open("topic:new"))).startsWith("topic new cannot be created");
    }

    private static Action temporary(int id) {
        return new CatalogAction.CreateTemporary(
                QueueSettings.of("temporary:" + id, "bytes")
                        .withCapacity(1)
                        .with(DeliverySettings.UNSET.withCapacityBytes(1L)),
                1_000_000_000L);
    }

    private static Action open(String queue) {
        return new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes"));
    }
}
