package com.example;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;

public record AtomicWorker(DistributedMap<String, String> balances) implements DeliveryListener<String> {
    @Override
    public void onDelivery(Delivery<String> delivery) {
        delivery.addToAck(balances.adding("ann", Long.parseLong(delivery.element())));
    }
}
