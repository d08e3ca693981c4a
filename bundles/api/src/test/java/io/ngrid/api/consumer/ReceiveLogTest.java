package io.ngrid.api.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.QueueConsumer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a consumer logs when its receives fail, and when they succeed again. */
class ReceiveLogTest {
    private static final ConfigurationException MISSING = new ConfigurationException("no such queue");

    private final FakeQueue orders = new FakeQueue();
    private final PrintStream original = System.err;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void captureLog() {
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreLog() {
        System.setErr(original);
    }

    private String log() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private QueueConsumer start() {
        return Consumption.start(orders.queue(), ConsumerSettings.DEFAULT, element -> {});
    }

    private void handleOneElement() {
        try (QueueConsumer unused = start()) {
            orders.offer("a");
            await().forever().until(() -> orders.log().contains("ack a"));
        }
    }

    @Test
    void recoveryIsNoticedWithoutWaitingForAnElement() {
        orders.failNext(new NoQuorumException("not executed: no leader"));
        try (QueueConsumer unused = start()) {
            await().forever().until(() -> !orders.receiveWaits().isEmpty());
            assertThat(orders.receiveWaits().get(0)).isZero();
            await().forever().until(() -> orders.receiveWaits().size() > 1);
            assertThat(orders.receiveWaits().get(1)).isPositive();
        }
    }

    @Test
    void queueThatIsDeclaredJustAfterTheStartIsNotLogged() {
        orders.failNext(MISSING);
        orders.failNext(MISSING);
        handleOneElement();
        assertThat(log()).doesNotContain("cannot receive");
    }

    @Test
    @Tag("slow")
    void queueThatStaysMissingIsLogged() {
        for (int i = 0; i <= Receiver.QUIET_FAILURES_AT_START; i++) {
            orders.failNext(MISSING);
        }
        try (QueueConsumer unused = start()) {
            await().forever().until(() -> log().contains("cannot receive"));
        }
        assertThat(log()).containsOnlyOnce("queue=orders: cannot receive, retrying: no such queue");
    }
}
