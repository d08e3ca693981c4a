package com.example;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

public class Send {
    public static void main(String[] args) throws InterruptedException {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<String> queue = node.queue("hello", Codecs.string());
            for (String word : args) {
                queue.put(word);
                System.out.println("Sent " + word);
            }
        }
    }
}
