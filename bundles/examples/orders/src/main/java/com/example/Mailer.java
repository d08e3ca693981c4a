package com.example;

import io.ngrid.api.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Stands for a call to a mail service. */
@Component
public class Mailer {
    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

    public void send(Notification notification) {
        LOG.info("Mail to the customer: order {} is {}", notification.order(), Printable.value(notification.status()));
    }
}
