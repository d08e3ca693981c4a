package com.example;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.QueueListener;

public record NaiveWorker(DistributedMap<String, String> balances) implements QueueListener<String> {
    @Override
    public void onElement(String amount) {
        long before = Long.parseLong(balances.getOrDefault("ann", "0"));
        balances.put("ann", Long.toString(before + Long.parseLong(amount)));
    }
}
