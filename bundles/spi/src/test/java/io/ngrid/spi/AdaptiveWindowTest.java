package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Senders that always have data share a link in virtual time. */
class AdaptiveWindowTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final int ITEM_BYTES = 16 << 10;

    private static final class Sender {
        final AdaptiveWindow window = AdaptiveWindow.ofConnection(64 << 10, 8 << 20, SECOND);
        long inFlight;
    }

    private record Item(Sender sender, long mark, long sent, long completes) {}

    private final Deque<Item> link = new ArrayDeque<>();
    private final Sender first = new Sender();
    private long now;
    private long busyUntil;
    private long lastLatency;

    private void run(long seconds, long megabits, long latencyMillis, Sender... senders) {
        for (long end = now + seconds * SECOND; now < end; ) {
            for (Sender sender : senders) {
                for (; sender.inFlight < sender.window.limit(); sender.inFlight += ITEM_BYTES) {
                    busyUntil = Math.max(now, busyUntil) + ITEM_BYTES * 8_000L / megabits;
                    link.add(new Item(sender, sender.window.mark(), now, busyUntil + latencyMillis * MILLI));
                }
            }
            Item item = link.remove();
            now = Math.max(now, item.completes);
            lastLatency = now - item.sent;
            item.sender.inFlight -= ITEM_BYTES;
            item.sender.window.onCompleted(ITEM_BYTES, item.mark, lastLatency);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "100, 1", "1000, 40", "100, 120", "100, 300"})
    void fillsALinkThatHasBecomeSlowerWithoutALongQueue(long megabits, long latencyMillis) {
        run(1, 1_000, 1, first);
        run(60, megabits, latencyMillis, first);
        long before = first.window.mark();

        run(10, megabits, latencyMillis, first);

        assertThat(first.window.mark() - before).isGreaterThan(megabits * 125_000 * 19 / 2);
        assertThat(lastLatency / MILLI).isLessThan(2 * latencyMillis + 150);
    }

    @Test
    void smallFastItemDoesNotShrinkTheWindow() {
        run(60, 100, 300, first);
        long limit = first.window.limit();
        first.window.onCompleted(128, first.window.mark(), MILLI);
        run(2, 100, 300, first);

        assertThat(first.window.limit()).isGreaterThan(limit * 9 / 10);
    }

    @Test
    void laterSenderGetsAnEqualShare() {
        Sender second = new Sender();
        run(10, 100, 1, first);

        run(60, 100, 1, first, second);

        assertThat(second.window.limit()).isBetween(first.window.limit() / 2, first.window.limit() * 2);
        assertThat(lastLatency).isLessThan(SECOND);
    }
}
