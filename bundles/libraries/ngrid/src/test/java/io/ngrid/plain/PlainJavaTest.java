package io.ngrid.plain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node runs with this one artifact on the class path. */
class PlainJavaTest {
    @Test
    void exposesNodeAndQueue(@TempDir Path directory) throws InterruptedException {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .operationTimeout(Duration.ofMinutes(2))
                .dataDirectory(directory)
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<String> queue = node.queue("orders", Codecs.string());
            queue.put("one");

            assertEquals("one", queue.take());
        }
    }
}
