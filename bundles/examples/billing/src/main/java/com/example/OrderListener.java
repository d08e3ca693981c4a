package com.example;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Component;

@Component
public class OrderListener {
    private static final Logger LOG = LoggerFactory.getLogger(OrderListener.class);

    @JmsListener(destination = "orders")
    @SendTo("invoices")
    public String bill(String order) {
        LOG.info("Billing {}", order);
        return "invoice for " + order;
    }
}
