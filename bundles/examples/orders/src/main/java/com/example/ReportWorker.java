package com.example;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.Grid;
import io.ngrid.api.HeldLock;
import io.ngrid.api.QueueListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Writes a report whenever the schedule offers an element. */
@Component
public class ReportWorker implements QueueListener<String> {
    private final DistributedLock lock;
    private final JdbcTemplate database;

    ReportWorker(Grid grid, JdbcTemplate database) {
        this.lock = grid.lock("sales-report");
        this.database = database;
    }

    @Override
    public void onElement(String schedule) throws InterruptedException {
        // After a slow run, two instances can each have an element. The tokens of the lock order their reports.
        try (HeldLock held = lock.acquire()) {
            database.update(
                    "insert into reports select ?, count(price), coalesce(sum(price), 0) from orders", held.token());
        }
    }
}
