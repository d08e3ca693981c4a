package com.example;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

public class Bank {
    public static void main(String[] args) throws InterruptedException {
        String mode = args[0];
        boolean crash = List.of(args).contains("crash");
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(Path.of("data", mode))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            QueueSettings settings = QueueSettings.of("payments", "string")
                    .withCapacity(100)
                    .with(DeliverySettings.UNSET.withDedupWindow(Duration.ofDays(7)));
            DistributedQueue<String> payments = node.queue(settings, Codecs.string());
            DistributedMap<String, String> balances = node.map("balances", Codecs.string(), Codecs.string());

            OfferResult offer = payments.offer("10", OfferOptions.NONE.withDeduplicationKey("payment-1"));
            System.out.println("Offer: " + offer.status());

            QueueListener<String> worker =
                    mode.equals("atomic") ? new AtomicWorker(balances) : new NaiveWorker(balances);
            DeliveryListener<String> crashing = delivery -> {
                worker.onDelivery(delivery);
                System.out.println("Booked " + delivery.element() + " in attempt " + delivery.attempt());
                if (crash) {
                    System.out.println("Crash!");
                    Runtime.getRuntime().halt(0); // no cleanup, as with kill -9
                }
            };
            QueueConsumer consumer =
                    payments.consume(ConsumerSettings.DEFAULT.withLease(Duration.ofSeconds(3)), crashing);
            // Wait until the queue is empty. Unlike size(), the remaining capacity counts leased elements.
            while (payments.remainingCapacity() < 100) {
                Thread.sleep(100);
            }
            consumer.close();
            System.out.println("Balance: " + balances.get("ann"));
        }
    }
}
