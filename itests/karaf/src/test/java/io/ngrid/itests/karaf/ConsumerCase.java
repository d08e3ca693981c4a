package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotSame;
import static org.junit.Assert.assertTrue;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.karaf.itests.KarafTestSupport;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerSuite;
import org.osgi.framework.ServiceRegistration;

/** A bundle with an injected {@code DistributedQueue<Order>}, where {@code Order} is private to that bundle. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerSuite.class)
public class ConsumerCase extends KarafTestSupport {
    {
        retry = new Retry(false); // do not retry a failed test
    }

    @Override
    @Configuration
    public Option[] config() {
        return Containers.assembly(super.config());
    }

    @Test
    public void roundTripsClassOfConsumerBundle() throws Exception {
        Function<String, String> desk = new OrderDesk(bundleContext).component();

        assertEquals("true", desk.apply("offer ann 3"));
        assertEquals("ann:3", desk.apply("poll 20000"));
    }

    @Test
    public void H45_aRefreshedConsumerGetsItsNewClasses() throws Exception {
        OrderDesk orderDesk = new OrderDesk(bundleContext);
        Function<String, String> old = orderDesk.component();
        assertEquals("true", old.apply("offer ben 4"));

        new Ssh(getSshPort()).succeed("bundle:update --refresh desk");

        Function<String, String> refreshed = orderDesk.component();
        assertNotSame(old.getClass(), refreshed.getClass());
        assertEquals("1", refreshed.apply("activations"));
        assertEquals("ben:4", refreshed.apply("poll 20000"));
    }

    @Test
    @SuppressWarnings("unchecked")
    public void listenerSubscribesToTheTopicOfAFile() throws Exception {
        Path file = Path.of(System.getProperty("karaf.etc"), "io.ngrid.topic-news.cfg");
        Files.writeString(file, "name = news\ndedup.window = 1h\n");
        DistributedTopic<String> news =
                getOsgiService(DistributedTopic.class, "(ngrid.topic=news)", Containers.TIMEOUT.toMillis());
        List<String> handled = new CopyOnWriteArrayList<>();
        QueueListener<String> listener = handled::add;
        ServiceRegistration<?> service = bundleContext.registerService(
                QueueListener.class,
                listener,
                new Hashtable<>(
                        Map.of("ngrid.topic", "news", "ngrid.subscription", "eu", "ngrid.filter", "region=eu")));
        await("the subscription")
                .atMost(Containers.TIMEOUT)
                .until(() -> news.subscriptions().size() == 1);

        news.publish("elsewhere");
        news.publish("here", OfferOptions.NONE.withHeader("region", "eu"));

        await("the listener").atMost(Containers.TIMEOUT).until(() -> handled.equals(List.of("here")));
        service.unregister();
        Files.delete(file);
        getOsgiService(NGridNode.class).deleteTopic("news", true);
    }

    @Test
    public void listenerReceivesElementsUntilUnregistered() throws Exception {
        Ssh shell = new Ssh(getSshPort());
        List<String> handled = new CopyOnWriteArrayList<>();
        QueueListener<String> listener = handled::add;
        ServiceRegistration<?> service = bundleContext.registerService(
                QueueListener.class, listener, new Hashtable<>(Map.of("ngrid.queue", "parcels")));
        shell.succeed("ngrid:queue-create parcels");
        shell.succeed("ngrid:queue-offer parcels box");
        await("the listener").atMost(Containers.TIMEOUT).until(() -> handled.equals(List.of("box")));

        service.unregister();
        shell.succeed("ngrid:queue-offer parcels bag");
        assertTrue(shell.succeed("ngrid:queue-browse --no-format parcels")
                .toString()
                .contains("bag"));
        assertEquals(List.of("box"), handled);
    }

    @Test
    public void batchListenerWaitsForAFullBatch() throws Exception {
        Ssh shell = new Ssh(getSshPort());
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        BatchListener<String> listener =
                batch -> batches.add(batch.stream().map(Delivery::element).toList());
        ServiceRegistration<?> service = bundleContext.registerService(
                BatchListener.class,
                listener,
                new Hashtable<>(Map.of("ngrid.queue", "rows", "ngrid.batch.max", "2", "ngrid.batch.wait", "5m")));
        shell.succeed("ngrid:queue-create rows");
        shell.succeed("ngrid:queue-offer rows first");
        shell.succeed("ngrid:queue-offer rows second");

        await("the batch").atMost(Containers.TIMEOUT).until(() -> !batches.isEmpty());
        service.unregister();
        assertEquals(List.of(List.of("first", "second")), batches);
    }
}
