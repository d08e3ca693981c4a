package com.example;

import io.ngrid.api.SharedMap;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class ShopController {
    private final SharedMap<String, Long> prices;
    private final JdbcTemplate database;

    ShopController(SharedMap<String, Long> prices, JdbcTemplate database) {
        this.prices = prices;
        this.database = database;
    }

    @PutMapping("/prices/{item}")
    public void setPrice(@PathVariable String item, @RequestParam long cents) {
        prices.put(item, cents);
    }

    @GetMapping("/sales")
    public List<Long> sales() {
        return database.queryForList("select id from orders where price is not null order by id", Long.class);
    }

    @GetMapping("/report")
    public String report() {
        return String.join(
                "",
                database.query(
                        "select orders, cents from reports order by token desc limit 1",
                        (row, index) -> row.getLong(1) + " orders for " + row.getLong(2) + " cents\n"));
    }
}
