package com.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.ngrid.testing.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DuplicateKeyException;

@SpringBootTest(properties = "ngrid.test-node=true")
class OrderServiceTest {
    @Test
    void reportsAnOrderOnce(@Autowired OrderController desk, @Autowired ShopController shop, @Autowired TestNode node) {
        shop.setPrice("tea", 300);
        desk.order(1, "tea");
        assertThrows(DuplicateKeyException.class, () -> desk.order(1, "tea"));
        await().atMost(Duration.ofMinutes(1)).until(() -> shop.sales().equals(List.of(1L)));

        node.advance(Duration.ofMinutes(1));

        await().atMost(Duration.ofMinutes(1)).until(() -> shop.report().equals("1 orders for 300 cents\n"));
    }
}
