package io.ngrid.examples.consumer;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls messages from a queue and records them in a ledger. */
@Component(
        service = {},
        immediate = true,
        configurationPid = "io.ngrid.example.consumer",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        reference = @Reference(name = "ready", service = ClusterReady.class))
@Designate(ocd = Consumer.Config.class)
public final class Consumer {
    private static final Logger LOG = LoggerFactory.getLogger(Consumer.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    private static final long RETRY_MILLIS = 20;
    private static final long STOP_TIMEOUT_MILLIS = 15_000;

    @ObjectClassDefinition(
            name = "NGrid example consumer",
            description = "Polls messages. To use another queue, set queue.target = (ngrid.queue=orders)")
    @interface Config {
        @AttributeDefinition(
                description = "Number of polling threads. With one thread, the ledger reflects the queue order.")
        int threads() default 1;

        @AttributeDefinition(description = "File in which each message is recorded.")
        String ledger() default "data/example-consumer.ledger";
    }

    private final Config config;

    @SuppressWarnings("NullAway.Init") // set before start
    private DistributedQueue<String> queue;

    private final Ledger ledger;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    /** Injected through a method, because bnd treats a field of a Collection type as a list of services. */
    @Reference(name = "queue", target = "(ngrid.queue=default)")
    void setQueue(DistributedQueue<String> queue) {
        this.queue = queue;
    }

    /** Opens the ledger. */
    @Activate
    public Consumer(Config config) throws IOException {
        this.config = config;
        this.ledger = new Ledger(Path.of(config.ledger()));
    }

    /** Starts the polling threads. */
    @Activate
    public void start() {
        for (int i = 1; i <= config.threads(); i++) {
            threads.add(new Thread(this::run, "ngrid-example-consumer-" + i));
        }
        threads.forEach(Thread::start);
    }

    private void run() {
        try {
            while (!awaitStop(0)) {
                pollOnce();
            }
        } catch (RuntimeException e) {
            LOG.error("consumer thread failed", e);
        }
    }

    private void pollOnce() {
        try {
            String message = queue.poll(POLL_TIMEOUT);
            if (message != null) {
                ledger.write("ok", message);
            }
        } catch (NotExecutedException e) { // no message was removed
            LOG.debug("poll not executed: {}", e.getMessage());
            awaitStop(RETRY_MILLIS);
        } catch (OutcomeUnknownException e) { // a message may have been removed without reaching this thread
            LOG.warn("a message may be lost: {}", e.getMessage());
            ledger.write("unknown", "-");
        } catch (InterruptedException e) { // no message was removed
            stop.countDown();
        }
    }

    private boolean awaitStop(long waitMillis) {
        try {
            return stop.await(waitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            stop.countDown(); // only a container that is forcing a shutdown interrupts this thread
            return true;
        }
    }

    /** Waits for the polls in flight, then closes the ledger. */
    @Deactivate
    public void stop() throws InterruptedException, IOException {
        stop.countDown();
        for (Thread thread : threads) {
            thread.join(STOP_TIMEOUT_MILLIS);
        }
        ledger.close();
    }
}
