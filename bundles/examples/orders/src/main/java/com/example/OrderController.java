package com.example;

import io.ngrid.api.DistributedQueue;
import io.ngrid.spring.TransactionalOutbox;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class OrderController {
    private final DistributedQueue<Order> orders;
    private final TransactionalOutbox outbox;
    private final JdbcTemplate database;

    OrderController(DistributedQueue<Order> orders, TransactionalOutbox outbox, JdbcTemplate database) {
        this.orders = orders;
        this.outbox = outbox;
        this.database = database;
    }

    @PutMapping("/orders/{id}")
    @Transactional
    public void order(@PathVariable long id, @RequestParam String item) {
        outbox.offer(orders, new Order(id, item));
        // If the database refuses this row, the rollback also discards the offer.
        database.update("insert into orders (id, item) values (?, ?)", id, item);
    }
}
