package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NotificationListenersTest {
    private final NotificationListeners listeners = new NotificationListeners("test");
    private final BlockingQueue<Long> received = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        listeners.close();
    }

    private void send(long sequence) {
        listeners.send(new Notification("type", "source", sequence));
    }

    @Test
    void blockedListenerDelaysOnlyItselfAndKeepsNewestNotifications() throws Exception {
        long last = NotificationListeners.MAX_PENDING + 5;
        CompletableFuture<Object> otherListener = new CompletableFuture<>();
        listeners.add(
                (event, handback) -> {
                    received.add(event.getSequenceNumber());
                    otherListener.join();
                },
                null,
                null);
        listeners.add(
                (event, handback) -> otherListener.complete(handback),
                event -> event.getSequenceNumber() == last,
                "handback");
        send(0);
        assertThat(received.take()).isZero();
        for (long i = 1; i <= last; i++) {
            send(i);
        }
        assertThat(otherListener.get()).isEqualTo("handback");
        for (long i = 6; i <= last; i++) {
            assertThat(received.take()).isEqualTo(i);
        }
    }

    @Test
    void callsFailingListenerUntilRemoved() throws Exception {
        NotificationListener failing = (event, handback) -> {
            received.add(event.getSequenceNumber());
            Thread.currentThread().interrupt();
            throw new AssertionError("expected");
        };
        listeners.add(failing, null, null);
        for (long i = 0; i < 2; i++) {
            send(i);
            assertThat(received.take()).isEqualTo(i);
        }
        assertThatThrownBy(() -> listeners.remove(failing, null, "other"))
                .isInstanceOf(ListenerNotFoundException.class);
        listeners.remove(failing);
        send(2);
        listeners.close();
        assertThat(received).isEmpty();
    }
}
