package com.example;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Versioned;

public record AtomicWorker(DistributedMap<String, String> balances) implements DeliveryListener<String> {
    @Override
    public void onDelivery(Delivery<String> delivery) {
        AtomicResult result;
        do {
            Versioned<String> balance = balances.getVersioned("ann");
            long before = balance.value() == null ? 0 : Long.parseLong(balance.value());
            result = delivery.ackWith(
                    balances.expecting("ann", balance.version()),
                    balances.putting("ann", Long.toString(before + Long.parseLong(delivery.element()))));
        } while (result.status() == AtomicResult.Status.CHANGED); // another worker updated the balance
    }
}
