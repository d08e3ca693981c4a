package io.ngrid.node.loop.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CallersTest {
    private static final long TENTH = 100_000_000L;
    private static final Member ONE = member(1);
    private static final Member TWO = member(2);

    private final Callers tracker = new Callers();

    private static Member member(int number) {
        return new Member(new NodeId("node-" + number), new StorageId(new UUID(0, number)));
    }

    @Test
    void reportsFirstNodeImmediatelyForAnyClockOrigin() {
        tracker.wrote(ONE, 1);
        assertThat(tracker.next(Long.MIN_VALUE / 2)).isEqualTo(ONE);
    }

    @Test
    void switchesToNodeWithMoreThanTwiceTheWrites() {
        tracker.wrote(ONE, 10);
        tracker.wrote(TWO, 11);
        assertThat(tracker.next(TENTH)).isEqualTo(TWO);
        tracker.wrote(ONE, 20);
        tracker.wrote(TWO, 10);
        assertThat(tracker.next(2 * TENTH)).isNull();
        tracker.wrote(ONE, 21);
        tracker.wrote(TWO, 10);
        assertThat(tracker.next(3 * TENTH - 1)).as("too early").isNull();
        assertThat(tracker.next(3 * TENTH)).isEqualTo(ONE);
        assertThat(tracker.next(4 * TENTH)).as("no writes").isNull();
    }
}
