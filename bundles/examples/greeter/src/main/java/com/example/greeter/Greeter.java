package com.example.greeter;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.DistributedQueue;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Puts a greeting into the queue "default", and prints the one that it takes out. */
@Component(
        immediate = true,
        service = {})
public class Greeter {
    /** Delays the activation until the cluster can serve calls. */
    @Reference
    ClusterReady ready;

    private DistributedQueue<String> queue;

    /** Injected through a method, because bnd treats a field of a Collection type as a list of services. */
    @Reference(target = "(ngrid.queue=default)")
    void setQueue(DistributedQueue<String> queue) {
        this.queue = queue;
    }

    @Activate
    void greet() throws InterruptedException {
        queue.offer("Hello from the queue");
        System.out.println(queue.poll(10, TimeUnit.SECONDS));
    }
}
