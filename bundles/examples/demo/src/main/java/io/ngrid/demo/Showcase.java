package io.ngrid.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The second part of {@code ngrid-demo --keep}: runs the example shop on the cluster and prints where to watch it. */
final class Showcase {
    private Showcase() {}

    /** Returns when all nodes have exited, so that the user may kill some of them. */
    static void run(KarafCluster cluster, Screen screen) throws IOException, InterruptedException {
        for (KarafInstance instance : cluster.instances()) {
            startShop(instance);
        }
        screen.line("a shop now takes orders; some become dead letters, and nothing consumes the queue invoices");
        screen.line("each customer's orders have an ordering key, shipments are published to the topic shipped,");
        screen.line("and the singleton sales-report holds a lock; kill its node to see it move");
        for (KarafInstance instance : cluster.instances()) {
            screen.important("console of " + instance.nodeId() + " (pid " + instance.pid() + "): " + address(instance)
                    + "/ngrid/");
        }
        screen.important("log in as " + KarafInstance.USER + " with the password "
                + cluster.instances().get(0).password());
        screen.line("metrics: " + address(cluster.instances().get(0)) + "/ngrid-metrics/metrics");
        screen.line("press Ctrl-C to stop the cluster");
        while (cluster.instances().stream().anyMatch(KarafInstance::isAlive)) {
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    private static void startShop(KarafInstance instance) throws IOException {
        Files.deleteIfExists(instance.base().resolve("etc/io.ngrid.example.producer.cfg"));
        // With the default attempts, a failing order would take an hour to become a dead letter.
        instance.edit(
                "io.ngrid.queue-orders.cfg", Map.of("name", "orders", "capacity", "10000", "max.deliveries", "3"));
        instance.edit("io.ngrid.topic-shipped.cfg", Map.of("name", "shipped"));
        instance.edit("io.ngrid.queue-emails.cfg", Map.of("name", "emails"));
        // These limits let the demo run for days.
        instance.edit(
                "io.ngrid.queue-invoices.cfg",
                Map.of("name", "invoices", "capacity", "100000", "full.policy", "drop-oldest"));
        instance.edit("io.ngrid.map-shipments.cfg", Map.of("name", "shipments", "ttl", "10m"));
        instance.edit("io.ngrid.example.shop.cfg", Map.of());
    }

    private static String address(KarafInstance instance) {
        return "http://127.0.0.1:" + instance.httpPort();
    }
}
