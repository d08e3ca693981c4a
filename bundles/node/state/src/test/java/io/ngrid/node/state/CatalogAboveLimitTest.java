package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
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

    private static Action open(String queue) {
        return new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes"));
    }
}
