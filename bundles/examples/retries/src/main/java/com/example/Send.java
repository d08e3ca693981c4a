package com.example;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;
import java.util.List;

public class Send {
    public static void main(String[] args) throws InterruptedException {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            QueueSettings settings =
                    QueueSettings.of("mails", "string").with(DeliverySettings.UNSET.withMaxDeliveries(3));
            DistributedQueue<String> mails = node.queue(settings, Codecs.string());
            mails.addAll(List.of("ann@up.example", "bob", "eve@down.example"));

            mails.consume(ConsumerSettings.DEFAULT, new Mailer());
            while (mails.deadLetters(0, 10).size() < 2) {
                Thread.sleep(100); // the worker has its own thread, and stops with the node
            }
            for (DeadLetter dead : mails.deadLetters(0, 10)) {
                System.out.println("Dead after attempt " + dead.attempts() + ": " + dead.reason());
            }
        }
    }
}
