package com.example;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

public class Redrive {
    public static void main(String[] args) {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<String> mails = node.queue("mails", Codecs.string());
            for (DeadLetter dead : mails.deadLetters(0, 10)) {
                if (dead.reason().equals("not an address")) {
                    mails.admin().delete(dead.sequence());
                }
            }
            System.out.println("Redriven: " + mails.redrive(10));
            System.out.println("Ready: " + mails.browse(0, 10));
            System.out.println("Dead: " + mails.deadLetters(0, 10));
        }
    }
}
