package io.ngrid.itests.quota;

import io.ngrid.api.QueueListener;
import java.io.IOException;
import org.osgi.service.component.annotations.Component;

/** Calls the test's HTTP server for each element. */
@Component(property = {"ngrid.queue=calls", "ngrid.concurrency=3", "ngrid.prefetch=auto"})
public final class CallingWorker implements QueueListener<String> {
    @Override
    public void onElement(String element) throws IOException {
        Service.call("worker", element);
    }
}
