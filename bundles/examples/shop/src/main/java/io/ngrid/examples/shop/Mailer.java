package io.ngrid.examples.shop;

import io.ngrid.api.QueueListener;
import java.util.concurrent.ThreadLocalRandom;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;

/** Simulates a slow mail server. */
@Component(
        property = {"ngrid.queue=emails", "ngrid.concurrency=2"},
        configurationPid = Customers.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class Mailer implements QueueListener<String> {
    @Override
    public void onElement(String email) throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextLong(100, 600));
    }
}
