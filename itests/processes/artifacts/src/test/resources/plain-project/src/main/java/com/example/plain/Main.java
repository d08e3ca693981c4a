package com.example.plain;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

public final class Main {
    record Order(String item) {}

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<Order> queue = node.queue("orders", Codecs.kryo(Main.class.getClassLoader(), Order.class));
            queue.put(new Order("one"));
            System.out.println(queue.take());
        }
    }
}
