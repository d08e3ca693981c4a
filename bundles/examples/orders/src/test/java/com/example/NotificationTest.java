package com.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueElement;
import io.ngrid.testing.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.web.server.ResponseStatusException;

@SpringBootTest(properties = "ngrid.test-node=true")
class NotificationTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<Notification> SENT = new CopyOnWriteArrayList<>();

    @TestBean
    @SuppressWarnings("NullAway.Init") // Spring sets the field.
    Mailer mailer;

    @Autowired
    OrderController desk;

    @Autowired
    StatusController statuses;

    @Autowired
    DistributedQueue<Notification> notifications;

    @Autowired
    TestNode node;

    static Mailer mailer() {
        return new Mailer() {
            @Override
            public void send(Notification notification) {
                SENT.add(notification);
            }
        };
    }

    @BeforeEach
    void reset(@Autowired ShopController shop) {
        shop.setPrice("tea", 300);
        SENT.clear();
    }

    @Test
    void fortyUpdatesWithinTheDelayGiveOneCall() {
        desk.order(1, "tea");
        for (int update = 1; update <= 40; update++) {
            statuses.setStatus(1, "step " + update);
        }
        Notification last = new Notification(1, "step 40");
        await().atMost(TIMEOUT).until(() -> waiting(1).equals(Optional.of(last)));
        assertEquals(List.of(), SENT);

        sendAllThatAreWaiting();

        assertEquals(List.of(last), SENT);
    }

    @Test
    void cancellingAnOrderCancelsItsNotification() {
        desk.order(2, "tea");
        desk.order(3, "tea");
        statuses.setStatus(2, "packed");
        statuses.setStatus(3, "packed");
        await().atMost(TIMEOUT).until(() -> waiting(2).isPresent() && waiting(3).isPresent());

        statuses.cancel(2);
        assertThrows(ResponseStatusException.class, () -> statuses.setStatus(2, "shipped"));
        await().atMost(TIMEOUT).until(() -> waiting(2).isEmpty());
        sendAllThatAreWaiting();

        assertEquals(List.of(new Notification(3, "packed")), SENT);
    }

    private Optional<Notification> waiting(long order) {
        return notifications.admin().get(StatusController.job(order)).map(QueueElement::element);
    }

    /** Reads the states in the order in which an element passes through them, so that it cannot miss one. */
    private void sendAllThatAreWaiting() {
        node.advance(StatusController.DELAY);
        await().atMost(TIMEOUT)
                .until(() -> Stream.of(ElementState.DELAYED, ElementState.READY, ElementState.IN_FLIGHT)
                        .allMatch(state -> notifications
                                .admin()
                                .list(state, 0, 1)
                                .elements()
                                .isEmpty()));
    }
}
