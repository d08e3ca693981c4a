package com.example;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

/** A node with an AMQP server. The arguments are its ID, its port, its AMQP port, and the addresses of all nodes. */
public class Node {
    private static final int CAPACITY = 10_000;

    public static void main(String[] args) throws InterruptedException {
        NGridConfig config = NGridConfig.builder()
                .nodeId(args[0])
                .port(Integer.parseInt(args[1]))
                .peers(args[3].split(","))
                .dataDirectory(Path.of("data", args[0]))
                .build();
        AmqpConfig amqp = AmqpConfig.builder()
                .port(Integer.parseInt(args[2]))
                .authenticator(Authenticator.of("shop", "secret", "billing"))
                .role("billing", Permission.SEND, "*")
                .role("billing", Permission.CONSUME, "*")
                .build();
        NGridNode node = NGridNodes.start(config);
        AmqpServers.start(node, amqp);
        printChanges(node);
    }

    private static void printChanges(NGridNode node) throws InterruptedException {
        DistributedQueue<String> orders =
                node.queue(QueueSettings.of("orders", "string").withCapacity(CAPACITY), Codecs.string());
        DistributedQueue<String> invoices = node.queue("invoices", Codecs.string());
        String printed = "";
        while (true) {
            String status;
            try {
                // Unlike size(), the remaining capacity counts the orders that a consumer holds.
                status = "Orders: %s, invoices: %s, leader: %s"
                        .formatted(
                                CAPACITY - orders.remainingCapacity(),
                                invoices.size(),
                                node.leader().map(Object::toString).orElse("none"));
            } catch (NGridException e) {
                status = "Unavailable: " + e.getMessage();
            }
            if (!status.equals(printed)) {
                System.out.println(status);
                printed = status;
            }
            Thread.sleep(200);
        }
    }
}
