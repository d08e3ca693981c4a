package com.example;

import io.ngrid.api.QueueListener;
import org.springframework.stereotype.Component;

@Component
public class NotificationWorker implements QueueListener<Notification> {
    private final Mailer mailer;

    NotificationWorker(Mailer mailer) {
        this.mailer = mailer;
    }

    @Override
    public void onElement(Notification notification) {
        mailer.send(notification);
    }
}
