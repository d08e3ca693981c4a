package com.example;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.spring.TransactionalOutbox;
import java.time.Duration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Notifies the customer once the status of an order has not changed for five minutes. */
@RestController
@PropertySource("classpath:notifications.properties")
public class StatusController {
    static final Duration DELAY = Duration.ofMinutes(5);

    private final DistributedQueue<Notification> notifications;
    private final TransactionalOutbox outbox;
    private final JdbcTemplate database;

    StatusController(DistributedQueue<Notification> notifications, TransactionalOutbox outbox, JdbcTemplate database) {
        this.notifications = notifications;
        this.outbox = outbox;
        this.database = database;
    }

    @PutMapping("/orders/{id}/status")
    @Transactional
    public void setStatus(@PathVariable long id, @RequestParam String status) {
        lock(id);
        OfferOptions debounced = OfferOptions.NONE.withDelay(DELAY).replacing(job(id));
        outbox.offer(notifications, new Notification(id, status), debounced);
    }

    /** A notification that is already due can still be sent. */
    @DeleteMapping("/orders/{id}")
    @Transactional
    public void cancel(@PathVariable long id) {
        lock(id);
        database.update("delete from orders where id = ?", id);
        outbox.cancel(notifications, job(id));
    }

    /** The lock makes concurrent requests for one order reach the outbox in the order of their commits. */
    private void lock(long id) {
        if (database.queryForList("select id from orders where id = ? for update", Long.class, id)
                .isEmpty()) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
    }

    /** With an ordering key, a notification also waits for an earlier one that is still being sent. */
    static JobId job(long order) {
        return JobId.of("order-" + order, "status");
    }
}
