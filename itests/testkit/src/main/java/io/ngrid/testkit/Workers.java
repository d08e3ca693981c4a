package io.ngrid.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs a task on several threads and reports progress, for commands that may run for hours. */
public final class Workers {
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private Workers() {}

    /**
     * Starts the threads and waits for all of them, printing the progress every ten seconds.
     *
     * @param name prefix of the thread names and of the progress lines
     * @param count number of threads
     * @param work the task that each thread runs
     * @param progress supplies the progress text
     * @throws InterruptedException if the calling thread is interrupted
     */
    public static void run(String name, int count, Runnable work, Supplier<String> progress)
            throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Thread worker = new Thread(work, name + "-" + i);
            worker.start();
            workers.add(worker);
        }
        long lastReport = System.nanoTime();
        for (Thread worker : workers) {
            while (worker.isAlive()) {
                worker.join(1_000);
                if (System.nanoTime() - lastReport > PROGRESS_NANOS) {
                    lastReport = System.nanoTime();
                    System.out.println(name + ": " + progress.get());
                }
            }
        }
    }
}
