package com.example;

import io.ngrid.api.QueueListener;
import io.ngrid.api.SharedMap;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class OrderWorker implements QueueListener<Order> {
    private final SharedMap<String, Long> prices;
    private final JdbcTemplate database;

    OrderWorker(SharedMap<String, Long> prices, JdbcTemplate database) {
        this.prices = prices;
        this.database = database;
    }

    @Override
    public void onElement(Order order) {
        Long price = prices.get(order.item());
        if (price == null) {
            throw new IllegalStateException(order.item() + " has no price");
        }
        // An order can be delivered twice, so the statement must be safe to repeat.
        database.update("update orders set price = ? where id = ?", price, order.id());
    }
}
