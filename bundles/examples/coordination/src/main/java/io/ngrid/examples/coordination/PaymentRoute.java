package io.ngrid.examples.coordination;

import io.ngrid.api.DistributedMap;
import java.time.Duration;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;

/** Books payments, and drops those that any node has booked in the last week. */
public final class PaymentRoute extends RouteBuilder {
    static final Duration CLAIM_TIMEOUT = Duration.ofMinutes(1);
    static final Duration RETENTION = Duration.ofDays(7);

    private final DistributedMap<String, String> ids;
    private final Processor booking;

    public PaymentRoute(DistributedMap<String, String> ids, Processor booking) {
        this.ids = ids;
        this.booking = booking;
    }

    @Override
    public void configure() {
        from("direct:payments")
                .idempotentConsumer(header("paymentId"), new MapIdempotentRepository(ids, CLAIM_TIMEOUT, RETENTION))
                .process(booking);
    }
}
