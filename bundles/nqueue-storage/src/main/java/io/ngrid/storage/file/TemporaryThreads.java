package io.ngrid.storage.file;

/** Runs a worker on the calling thread and on further threads that end before the call returns. */
final class TemporaryThreads {
    private TemporaryThreads() {}

    static void run(int count, Runnable worker) {
        Thread[] threads = new Thread[count - 1];
        int started = 0;
        try {
            for (; started < threads.length; started++) {
                threads[started] = new Thread(worker, Thread.currentThread().getName() + "-io-" + (started + 1));
                threads[started].setDaemon(true);
                threads[started].start();
            }
        } catch (OutOfMemoryError e) {
            // The process has reached its thread limit. Fewer threads only take longer.
        }
        try {
            worker.run();
        } finally {
            join(threads, started);
        }
    }

    /** Ignores interrupts, because the caller must not close or roll back files that a thread still uses. */
    private static void join(Thread[] threads, int count) {
        boolean interrupted = false;
        int joined = 0;
        while (joined < count) {
            try {
                threads[joined].join();
                joined++;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
