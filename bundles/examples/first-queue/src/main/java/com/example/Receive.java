package com.example;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

public class Receive {
    public static void main(String[] args) {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<String> queue = node.queue("hello", Codecs.string());
            for (String word = queue.poll(); word != null; word = queue.poll()) {
                System.out.println("Received " + word);
            }
            System.out.println("The queue is empty");
        }
    }
}
