package io.ngrid.itests.processes.guest.workers;

import io.ngrid.api.QueueListener;
import io.ngrid.itests.processes.guest.Events;
import org.osgi.service.component.annotations.Component;

/** A worker of the queue {@code archive}. */
@Component(name = "archiver", property = "ngrid.queue=archive")
public final class Archiver implements QueueListener<String> {
    public Archiver() {
        Events.add("archiver activated");
    }

    @Override
    public void onElement(String element) {
        Events.add("archiver received " + element);
    }
}
