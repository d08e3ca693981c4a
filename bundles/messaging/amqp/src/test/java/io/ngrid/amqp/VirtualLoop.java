package io.ngrid.amqp;

import io.ngrid.amqp.link.Loop;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A loop whose time passes only when a test advances it. */
public final class VirtualLoop implements Loop {
    private record Task(long dueNanos, long number, Runnable work, CompletableFuture<?> handle) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));
    private long now;
    private long scheduled;

    @Override
    public void execute(Runnable task) {
        var _ = schedule(Duration.ZERO, task);
    }

    @Override
    public Future<?> schedule(Duration delay, Runnable task) {
        Task next = new Task(now + delay.toNanos(), scheduled++, task, new CompletableFuture<>());
        tasks.add(next);
        return next.handle();
    }

    @Override
    public long nanoTime() {
        return now;
    }

    /** Runs the tasks that become due, in their order. */
    public void advance(long millis) {
        long end = now + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!tasks.isEmpty() && tasks.peek().dueNanos() <= end) {
            Task task = tasks.remove();
            now = task.dueNanos();
            if (task.handle().complete(null)) {
                task.work().run();
            }
        }
        now = end;
    }
}
