package io.ngrid.itests.kryo;

import io.ngrid.api.DistributedQueue;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Provides the shell command {@code test:elements}, which decodes every element of the queue {@code stored}. */
@Component(
        service = Reader.class,
        property = {"osgi.command.scope=test", "osgi.command.function=elements"})
public final class Reader {
    private DistributedQueue<Object> queue;

    @Reference(target = "(ngrid.queue=stored)")
    void setQueue(DistributedQueue<Object> queue) {
        this.queue = queue;
    }

    public String elements() {
        List<Object> elements = new ArrayList<>();
        queue.forEach(elements::add);
        return elements.toString();
    }
}
