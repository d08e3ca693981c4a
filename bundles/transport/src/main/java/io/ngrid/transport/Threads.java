package io.ngrid.transport;

/** Uninterruptible waits for threads. */
final class Threads {
    private Threads() {}

    /** An interruptible wait. */
    interface Wait {
        boolean done() throws InterruptedException;
    }

    /**
     * Repeats a wait until it succeeds or the attempts are used up, and preserves the interrupt flag.
     *
     * @return whether it succeeded
     */
    static boolean uninterruptibly(int attempts, Wait wait) {
        boolean interrupted = false;
        try {
            for (int i = 0; i < attempts; i++) {
                try {
                    if (wait.done()) {
                        return true;
                    }
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for a thread to end, and returns whether it did. */
    static boolean join(Thread thread, int seconds) {
        return uninterruptibly(seconds * 10, () -> {
            thread.join(100);
            return !thread.isAlive();
        });
    }
}
