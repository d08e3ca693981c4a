package io.ngrid.itests.processes.guest.workers;

import io.ngrid.api.QueueListener;
import io.ngrid.itests.processes.guest.Events;
import org.osgi.service.component.annotations.Component;

/** A worker of the queue {@code default}. */
@Component(name = "worker", property = "ngrid.queue=default")
public final class Worker implements QueueListener<String> {
    public Worker() {
        Events.add("worker activated");
    }

    @Override
    public void onElement(String element) {
        Events.add("worker received " + element);
    }
}
