package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ngrid.testing.NGridExtension;
import io.ngrid.testing.TestNode;
import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jms.core.JmsTemplate;

@ExtendWith(NGridExtension.class)
class OrderListenerTest {
    @EnableAutoConfiguration
    static class Defaults {}

    @Test
    void billsAnOrder(TestNode node) {
        ConnectionFactory ngrid = node.connectionFactory(ConnectionFactory.class);
        SpringApplication application = new SpringApplication(Defaults.class, OrderListener.class);
        application.addInitializers(context -> context.getBeanFactory().registerSingleton("ngrid", ngrid));
        try (ConfigurableApplicationContext context = application.run()) {
            JmsTemplate jms = context.getBean(JmsTemplate.class);
            jms.setReceiveTimeout(60_000);

            jms.convertAndSend("orders", "order-1");

            assertEquals("invoice for order-1", jms.receiveAndConvert("invoices"));
        }
    }
}
