package io.ngrid.examples.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.testing.NGridExtension;
import io.ngrid.testing.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.IdempotentRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class PaymentRouteTest {
    private final List<CamelContext> contexts = new ArrayList<>();
    private final List<String> booked = new ArrayList<>();
    private DistributedMap<String, String> ids;
    private ProducerTemplate route;

    @BeforeEach
    void start(TestNode grid) throws Exception {
        ids = grid.map("payment-ids", Codecs.string(), Codecs.string());
        route = startRoute(this::book);
    }

    @AfterEach
    void stop() {
        contexts.forEach(CamelContext::stop);
    }

    @Test
    void allRoutesDropDuplicatesUntilTheRetentionEnds(TestNode grid) throws Exception {
        ProducerTemplate other = startRoute(this::book);
        pay(route, "a");
        grid.advance(PaymentRoute.RETENTION.minusMinutes(1));
        pay(other, "a");
        pay(other, "b");
        assertThat(booked).containsExactly("a", "b");

        grid.advance(Duration.ofMinutes(2));
        pay(route, "a");
        pay(route, "b");
        assertThat(booked).containsExactly("a", "b", "a");
    }

    @Test
    void failedPaymentCanBeRetriedImmediately() throws Exception {
        ProducerTemplate failing = startRoute(exchange -> {
            throw new IOException("no bank");
        });
        assertThatThrownBy(() -> pay(failing, "a")).hasRootCauseMessage("no bank");

        pay(route, "a");
        assertThat(booked).containsExactly("a");
    }

    @Test
    void crashBetweenAddAndConfirmLosesNoPayment(TestNode grid) {
        IdempotentRepository crashed =
                new MapIdempotentRepository(ids, PaymentRoute.CLAIM_TIMEOUT, PaymentRoute.RETENTION);
        assertThat(crashed.add("a")).isTrue();
        assertThatThrownBy(() -> pay(route, "a")).rootCause().hasMessageContaining("is claimed");
        assertThat(ids).containsKey("a");

        grid.advance(PaymentRoute.CLAIM_TIMEOUT.plusSeconds(1));
        pay(route, "a");
        assertThat(booked).containsExactly("a");
    }

    @Test
    void lateFailureKeepsTheConfirmationOfAnotherRoute(TestNode grid) throws Exception {
        ProducerTemplate frozen = startRoute(exchange -> {
            grid.advance(PaymentRoute.CLAIM_TIMEOUT.plusSeconds(1));
            pay(route, "a");
            throw new IOException("no bank");
        });
        assertThatThrownBy(() -> pay(frozen, "a")).hasRootCauseMessage("no bank");

        pay(route, "a");
        assertThat(booked).containsExactly("a");
    }

    private ProducerTemplate startRoute(Processor booking) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        contexts.add(camel);
        camel.addRoutes(new PaymentRoute(ids, booking));
        camel.start();
        return camel.createProducerTemplate();
    }

    private void book(Exchange exchange) {
        booked.add(exchange.getMessage().getHeader("paymentId", String.class));
    }

    private static void pay(ProducerTemplate target, String id) {
        target.sendBodyAndHeader("direct:payments", "10 EUR", "paymentId", id);
    }
}
