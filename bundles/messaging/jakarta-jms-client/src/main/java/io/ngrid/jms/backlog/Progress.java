package io.ngrid.jms.backlog;

import java.time.Duration;
import java.util.Locale;

/** Prints the line of one queue. On a terminal it is updated in place, and elsewhere repeated occasionally. */
final class Progress {
    private static final boolean TERMINAL = Boolean.getBoolean("ngrid.terminal");
    private static final Duration INTERVAL = TERMINAL ? Duration.ofMillis(200) : Duration.ofSeconds(10);
    private static final String CLEAR_LINE = TERMINAL ? "\r\033[K" : "";

    private final String label;
    private final long startNanos = System.nanoTime();
    private long printedNanos = startNanos;
    private long moved;
    private double perSecond;

    Progress(String label) {
        this.label = label;
    }

    void add(int messages) {
        long now = System.nanoTime();
        moved += messages;
        perSecond = moved * 1e9 / Math.max(1, now - startNanos);
        if (now - printedNanos >= INTERVAL.toNanos()) {
            printedNanos = now;
            print(TERMINAL ? "" : "\n");
        }
    }

    boolean isEmpty() {
        return moved == 0;
    }

    void end(String result) {
        print(", " + result + "\n");
    }

    private void print(String end) {
        System.out.printf(Locale.ROOT, "%s%s: moved %d messages (%.0f/s)%s", CLEAR_LINE, label, moved, perSecond, end);
        System.out.flush();
    }
}
