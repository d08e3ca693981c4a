package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.StorageFullException;
import io.ngrid.testlog.LogCapture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a consumer logs when its receives fail, and when they succeed again. */
class ReceiveLogTest {
    private static final ConfigurationException MISSING = new ConfigurationException("no such queue");
    private static final StorageFullException FULL = new StorageFullException("not executed: storage full");

    private final FakeQueue orders = new FakeQueue();

    @AutoClose
    private final LogCapture log = LogCapture.start();

    private QueueConsumer start() {
        return QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT, element -> {});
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
    void refusedReceiveIsLoggedOnceAndResumes() {
        orders.failNext(FULL);
        orders.failNext(FULL);
        handleOneElement();
        assertThat(orders.log()).startsWith("ack a");
        assertThat(log.text()).containsOnlyOnce("queue=orders: cannot receive, retrying: not executed: storage full");
    }

    @Test
    void queueThatIsDeclaredJustAfterTheStartIsNotLogged() {
        orders.failNext(MISSING);
        orders.failNext(MISSING);
        handleOneElement();
        assertThat(log.text()).doesNotContain("cannot receive");
    }

    @Test
    @Tag("faults")
    void queueThatStaysMissingIsLogged() {
        for (int i = 0; i <= Receiver.QUIET_FAILURES_AT_START; i++) {
            orders.failNext(MISSING);
        }
        try (QueueConsumer unused = start()) {
            await().forever().until(() -> log.text().contains("cannot receive"));
        }
        assertThat(log.text()).containsOnlyOnce("queue=orders: cannot receive, retrying: no such queue");
    }
}
