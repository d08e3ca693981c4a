package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ngrid.api.DistributedQueue;
import io.ngrid.json.JsonCodecs;
import io.ngrid.testing.NGridExtension;
import io.ngrid.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class OrderWorkerTest {
    private DistributedQueue<Order> orders;

    @BeforeEach
    void openQueue(TestNode node) {
        orders = node.queue(Path.of("src/main/etc/io.ngrid.queue-orders.cfg"), JsonCodecs.of(Order.class));
    }

    @Test
    void shipsTheLargestOrder(TestNode node) {
        orders.add(new Order(1, "tea", 100));

        node.runUntilEmpty(orders, new OrderWorker());

        assertEquals(List.of(), orders.deadLetters(0, 10));
    }

    @Test
    void givesUpOnAnOversizedOrder(TestNode node) {
        orders.add(new Order(2, "tea", 5000));

        node.runUntilEmpty(orders, new OrderWorker());

        assertEquals(3, orders.deadLetters(0, 10).get(0).attempts());
    }
}
