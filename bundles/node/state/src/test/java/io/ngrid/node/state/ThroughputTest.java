package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the apply throughput. It is not asserted, because it depends on the machine. */
@Tag("proof")
class ThroughputTest {
    private static final int ENTRIES = 300_000;
    private static final int WINDOW = 64;

    /** Each key has three elements or more, so that every acknowledgement activates another one. */
    @Test
    void deliveriesOfAFairQueueByItsNumberOfKeys() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (DeliverySettings settings : List.of(
                DeliverySettings.UNSET,
                FairGrid.FAIR,
                FairGrid.FAIR.withOption("key.in.flight.max", "4").withOption("key.rate", "1000000000/1s"))) {
            for (int keys : List.of(10, 100_000)) {
                FairGrid grid = new FairGrid(settings);
                for (int i = 0; i < ENTRIES; i++) {
                    grid.offer("key" + i % keys, OfferOptions.NONE, 0);
                }
                long begin = threads.getCurrentThreadCpuTime();
                for (int i = 0; i < ENTRIES / 2; i++) {
                    grid.ack(grid.receive(1));
                }
                long nanos = (threads.getCurrentThreadCpuTime() - begin) / (ENTRIES / 2);
                System.out.printf("%s, %,d keys: %,d ns per delivery%n", settings.options(), keys, nanos);
                assertThat(grid.queue().totalSize()).isEqualTo(ENTRIES / 2);
            }
        }
    }

    @Test
    void smallOffersAndPolls() {
        TestGrid grid = TestGrid.withSession();
        grid.createQueue("q", 1_000_000, FullPolicy.REJECT);
        List<LogEntry> log = new ArrayList<>();
        byte[] body = new byte[100];
        for (int i = 0; i < ENTRIES; i++) {
            long sequence = i + 2L;
            Action action = i % 2 == 0 ? new QueueAction.Offer("q", List.of(body)) : TestGrid.poll("q");
            Command command = new Command.Execute(
                    TestGrid.SESSION, sequence, Math.max(1, sequence - WINDOW), List.of(), List.of(), action);
            log.add(new LogEntry(i + 3L, 1, 1000, EntryKind.COMMAND, CommandCodec.encode(command)));
        }
        for (int round = 0; round < 3; round++) {
            GridState state = grid.state;
            long bodies = 0;
            long begin = System.nanoTime();
            for (LogEntry entry : log) {
                ApplyResult applied = state.apply(entry);
                state = applied.state();
                bodies += applied.bodies().size();
            }
            double seconds = (System.nanoTime() - begin) / 1e9;
            System.out.printf("apply: %,.0f entries a second%n", ENTRIES / seconds);
            assertThat(state.readyCount("q")).isZero();
            assertThat(bodies).isEqualTo(ENTRIES - WINDOW / 2 - 1); // the bodies of the last polls are still retained
        }
    }
}
