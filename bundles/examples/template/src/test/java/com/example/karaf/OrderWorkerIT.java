package com.example.karaf;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;

import com.example.orders.Order;
import io.ngrid.api.DistributedQueue;
import javax.inject.Inject;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.util.Filter;

@RunWith(PaxExam.class)
public class OrderWorkerIT {
    @Inject
    @Filter(value = "(ngrid.queue=orders)", timeout = 120_000)
    private DistributedQueue<Order> orders;

    @Configuration
    public Option[] karaf() throws Exception {
        return TestKaraf.options();
    }

    @Test
    public void givesUpOnAnOversizedOrder() {
        orders.add(new Order(1, "tea", 5000));

        await().atMost(2, MINUTES).until(() -> !orders.deadLetters(0, 1).isEmpty());

        String reason = orders.deadLetters(0, 1).get(0).reason();
        assertEquals("IllegalArgumentException: too large for a parcel", reason);
    }
}
