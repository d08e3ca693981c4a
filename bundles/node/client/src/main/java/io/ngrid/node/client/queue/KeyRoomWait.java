package io.ngrid.node.client.queue;

import io.ngrid.node.command.Result;
import io.ngrid.spi.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Spaces the attempts of a blocking offer whose ordering key is full, because no wake reports room in a key [Q63]. */
final class KeyRoomWait {
    /** Each attempt writes its element to the log, at no more than 1 MB/s. */
    private static final long NANOS_PER_BYTE = 1_000;

    private final Backoff backoff = new Backoff(Duration.ofMillis(10), Duration.ofMillis(500));
    private final long bytes;

    KeyRoomWait(long bytes) {
        this.bytes = bytes;
    }

    static boolean isNeededAfter(Result result) {
        return result instanceof Result.Offered offered && offered.verdict() == Result.Verdict.KEY_FULL;
    }

    void pause(long maxNanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(Math.min(maxNanos, backoff.nextNanos() + bytes * NANOS_PER_BYTE));
    }
}
