package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The poll of a drain stays unsettled for the cluster while its caller may return elements [S3]. */
class KeptPollsTest {
    private static final int WINDOW = SequenceWindow.MAX_OPERATIONS - SequenceWindow.RESERVED_OPERATIONS;

    private final ProxyScript script = new ProxyScript().connected();
    private final CompletableFuture<Boolean> processed = new CompletableFuture<>();

    @BeforeEach
    void poll() {
        PendingWrite poll = script.poll();
        poll.processed = processed;
        script.polled(1, "element");
        assertThat(poll).isCompleted();
    }

    private void write(int from, int to) {
        for (int sequence = from; sequence <= to; sequence++) {
            script.offer("x");
            script.executed(sequence);
        }
    }

    @Test
    void itIsReportedAsSettledOnlyWhenItIsProcessed() {
        write(2, 3);
        assertThat(script.sent()).last().asString().startsWith("write 3 floor 1 closed [2]");

        processed.complete(true);
        write(4, 4);

        assertThat(script.sent()).last().asString().startsWith("write 4 floor 4");
    }

    @Test
    void aFullWindowWaitsForItButAdmitsARenewal() {
        write(2, WINDOW);
        PendingWrite waiting = script.offer("x");
        assertThat(script.renewLock().isInFlight()).isTrue();
        assertThat(waiting.isInFlight()).isFalse();

        processed.complete(true);
        script.release();

        assertThat(waiting.isInFlight()).isTrue();
    }

    @Test
    void aSlowCallerDelaysOtherWritesOnlyBriefly() {
        write(2, WINDOW);
        PendingWrite waiting = script.offer("x");

        script.advanceNanos(KeptPolls.RESERVED_NANOS);

        assertThat(waiting.isInFlight()).isTrue();
        script.executed(WINDOW + 1);
        int last = SequenceWindow.MAX_OPERATIONS + 1;
        write(WINDOW + 2, last);
        assertThat(script.sent()).last().asString().startsWith("write " + last + " floor " + last);
    }
}
