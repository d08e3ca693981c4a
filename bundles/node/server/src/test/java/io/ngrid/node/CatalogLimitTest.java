package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.CatalogLimit;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit on the number of queues and maps [Q35], at its real size. */
@Tag("slow")
class CatalogLimitTest {
    private static final int QUEUES = 10_000;
    private static final String LIMIT = "cannot be created: the cluster has 25000 queues, dead-letter queues and maps,"
            + " and the limit is 25000. Delete unused ones with ngrid:queue-delete or ngrid:map-delete";

    @TempDir
    Path directory;

    @Test
    void refusesOnlyCreationsAtTheLimit() {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("data"))
                .build();
        Path backup = directory.resolve("backup");
        try (RunningNode node = (RunningNode) NGridNodes.start(config)) {
            node.queue("queue-0", Codecs.bytes()).offer(new byte[1]);
            node.createQueue(QueueSettings.of("saved", "bytes"));
            node.backup(backup, line -> {});
            node.deleteQueue("saved", false);
            fill(node.parts.client);

            assertThatThrownBy(() -> node.queue("new", Codecs.bytes()).offer(new byte[1]))
                    .isInstanceOf(StorageFullException.class)
                    .hasMessageEndingWith("queue new " + LIMIT);
            assertThatThrownBy(() -> node.createMap(MapSettings.of("new", "string", "string")))
                    .isInstanceOf(StorageFullException.class)
                    .hasMessageEndingWith("map new " + LIMIT);
            assertThatThrownBy(() -> node.restore(backup, Selection.ALL, true, line -> {}))
                    .hasMessageContaining("queue saved " + LIMIT);
            assertThat(node.queue("queue-0", Codecs.bytes()))
                    .as("the restore changed nothing")
                    .hasSize(1);
        }
        try (RunningNode node = (RunningNode) NGridNodes.start(config)) {
            node.createQueue(QueueSettings.of("queue-1", "bytes")); // exists
            node.changeQueue(QueueSettings.of("queue-1", "string"));
            assertThat(node.queue("queue-1", Codecs.string()).offer("element")).isTrue();

            node.deleteMap("map-" + QUEUES, false);
            assertThatThrownBy(() -> node.createQueue(QueueSettings.of("new", "bytes")))
                    .as("its dead-letter queue does not fit")
                    .isInstanceOf(StorageFullException.class);
            node.createMap(MapSettings.of("new", "string", "string"));
            assertThat(node.queues().size() + node.maps().size()).isEqualTo(CatalogLimit.MAX);
        }
    }

    private static void fill(GridClient client) {
        List<CompletableFuture<GridClient.WriteResult>> calls = IntStream.range(0, CatalogLimit.MAX - QUEUES)
                .mapToObj(i -> i < QUEUES
                        ? new CatalogAction.CreateQueue(QueueSettings.of("queue-" + i, "bytes"))
                        : new CatalogAction.CreateMap(MapSettings.of("map-" + i, "string", "string")))
                .map(action -> client.write(action, Timeouts.HANG.toNanos()))
                .toList();
        calls.forEach(CompletableFuture::join);
    }
}
