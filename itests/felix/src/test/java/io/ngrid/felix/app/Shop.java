package io.ngrid.felix.app;

import io.ngrid.api.DistributedQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A component that expects queues where Declarative Services cannot put them. */
public final class Shop {
    @Nullable
    DistributedQueue<String> orders;

    @Nullable
    List<Runnable> tasks;

    /** Its parameter is a reference. */
    public Shop(DistributedQueue<String> invoices) {}
}
