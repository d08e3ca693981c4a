package io.ngrid.management.operations;

import io.ngrid.api.Printable;
import io.ngrid.management.content.NameHints;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.ScheduleOperations;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The schedule operations of one actor. */
public record ScheduleService(NodeAdmin view, Audit audit) implements ScheduleOperations {
    private static final long JUST_STARTED_MILLIS = 30_000;
    private static final long LEADER_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    @Override
    public List<ScheduleView> list() {
        awaitLeaderAfterStart();
        view.statusNow();
        return view.schedules().list();
    }

    /** A node that has just started may have an empty replica, and cannot catch up until it knows the leader. */
    private void awaitLeaderAfterStart() {
        long start = System.nanoTime();
        while (view.status().leader() == null
                && view.status().activity().uptimeMillis() < JUST_STARTED_MILLIS
                && System.nanoTime() - start < LEADER_WAIT_NANOS
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    @Override
    public ScheduleView get(String schedule) {
        List<ScheduleView> all = list();
        return all.stream()
                .filter(each -> each.name().equals(schedule))
                .findAny()
                .orElseThrow(() -> notFound(schedule, all));
    }

    @Override
    public ChangeResult pause(String schedule) {
        return audit.run(
                "schedule-pause",
                schedule,
                () -> change(schedule, all -> all.setPaused(schedule, true))
                        ? new ChangeResult.Paused(0)
                        : Simple.UNCHANGED,
                ChangeResult::auditText);
    }

    @Override
    public ChangeResult resume(String schedule) {
        return audit.run(
                "schedule-resume",
                schedule,
                () -> change(schedule, all -> all.setPaused(schedule, false)) ? Simple.RESUMED : Simple.UNCHANGED,
                ChangeResult::auditText);
    }

    @Override
    public String run(String schedule) {
        return audit.run(
                "schedule-run",
                schedule,
                () -> "offered with the due time " + change(schedule, all -> all.runNow(schedule)));
    }

    @Override
    public ChangeResult delete(String schedule) {
        return audit.run(
                "schedule-delete",
                schedule,
                () -> change(schedule, all -> {
                    all.delete(schedule);
                    return Simple.SCHEDULE_DELETED;
                }),
                ChangeResult::auditText);
    }

    private <T> T change(String schedule, Function<Schedules, T> change) {
        try {
            T result = change.apply(view.schedules());
            view.statusNow(); // the next request may read this node's replica
            return result;
        } catch (NoSuchElementException e) {
            NotFoundException hinted = notFound(schedule, view.schedules().list());
            hinted.initCause(e);
            throw hinted;
        }
    }

    private static NotFoundException notFound(String schedule, List<ScheduleView> all) {
        return new NotFoundException("there is no schedule " + Printable.value(schedule)
                + NameHints.of(schedule, all.stream().map(ScheduleView::name).toList(), "there are"));
    }
}
