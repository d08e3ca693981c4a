package com.example;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import java.io.IOException;

public class Mailer implements DeliveryListener<String> {
    @Override
    public void onDelivery(Delivery<String> delivery) throws IOException {
        String address = delivery.element();
        System.out.println("Attempt " + delivery.attempt() + ": " + address);
        if (!address.contains("@")) {
            delivery.reject("not an address"); // a retry would not help
        } else if (address.endsWith("@down.example")) {
            throw new IOException("the server is down");
        } else {
            System.out.println("Sent to " + address);
        }
    }
}
