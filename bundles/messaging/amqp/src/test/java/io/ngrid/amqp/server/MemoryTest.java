package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.link.Loop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;

class MemoryTest extends ScriptedServer {
    private static final int MESSAGE = 64 << 10;
    private static final int BUFFER = 4 * MESSAGE;

    @Test
    void aClientThatStopsReadingHoldsLittleAndDelaysNoOther() throws IOException {
        RawClient stalled = connect();
        stalled.send(RawClient.attachFrame(0, "out", Role.RECEIVER), RawClient.flowFrame(0, 1_000_000));
        eventually(() -> backend.stalls.get() > 0);

        for (int i = 0; i < 4; i++) {
            RawClient other = connect();
            other.producer(0, "a");
            other.message(0, 10, true);
            other.expect(Disposition.class);
            assertThat(memory()).isLessThan(2 * Output.HIGH_WATER);
        }

        // This is more than the buffers of the sockets hold.
        for (int i = 0; i < 2_000; i++) {
            stalled.skipTo(Transfer.class);
        }
    }

    @Test
    void endsAClientThatAsksForAnswersWithoutReadingThem() throws IOException {
        RawClient client = connect();
        client.send(RawClient.attachFrame(0, "out", Role.RECEIVER), RawClient.flowFrame(0, 1_000_000));
        Object[] pings = Collections.nCopies(1_000, RawClient.pingFrame()).toArray();
        for (int i = 0; i < 2_000 && !backend.events.contains("close out LOST"); i++) {
            client.send(pings);
            assertThat(memory()).isLessThan(3L * Output.MAX_UNREAD_ANSWERS);
        }
        eventually(() -> backend.events.contains("close out LOST"));
    }

    @Test
    void stopsReadingFromAClientThatHoldsItsShareAndServesOthers() throws Exception {
        start(config -> config.settings(
                Map.of("message.size.max", String.valueOf(MESSAGE), "buffer.max", String.valueOf(BUFFER))));
        RawClient greedy = connect();
        greedy.producer(0, "hold");
        Future<?> sent = sendInBackground(greedy, 50);
        eventually(() -> memory() > BUFFER / 2);

        RawClient other = connect();
        other.producer(0, "a");
        other.message(0, MESSAGE, true);
        other.expect(Disposition.class);
        assertThat(memory()).isLessThan(BUFFER / 2 + MESSAGE);

        backend.hold.complete(null);
        for (int i = 0; i < 50; i++) {
            greedy.expect(Disposition.class);
        }
        sent.get();
    }

    @Test
    void messagesThatTogetherExceedTheBudgetArriveOneAfterAnother() throws IOException {
        start(config -> config.settings(
                Map.of("message.size.max", String.valueOf(MESSAGE), "buffer.max", String.valueOf(BUFFER))));
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            RawClient client = connect();
            client.producer(0, "a");
            client.message(0, 40_000, false);
            clients.add(client);
        }
        eventually(() -> memory() > BUFFER);

        for (RawClient client : clients) {
            client.transfer(new Transfer().setHandle(0).setMore(true), new byte[10_000]);
            client.transfer(new Transfer().setHandle(0), new byte[10_000]);
        }

        for (RawClient client : clients) {
            client.expect(Disposition.class);
        }
        assertThat(backend.events).filteredOn("message 60000"::equals).hasSize(7);
    }

    @Test
    void endsAConnectionThatFindsNoMemoryForTheIdleTimeout() throws IOException {
        start(config -> config.settings(Map.of(
                "message.size.max",
                String.valueOf(MESSAGE),
                "buffer.max",
                String.valueOf(BUFFER),
                "idle.timeout",
                "2s")));
        RawClient greedy = connect();
        greedy.producer(0, "hold");
        var _ = sendInBackground(greedy, 3);
        greedy.expectClose(AmqpError.RESOURCE_LIMIT_EXCEEDED, "buffer.max");
    }

    @Test
    void largeHoldersLeaveRoomForSmallOnes() {
        Memory memory = new Memory(1 << 20);
        Loop none = new Loop() {
            @Override
            public Future<?> schedule(Duration delay, Runnable task) {
                throw new AssertionError("nothing waits");
            }

            @Override
            public void execute(Runnable task) {
                throw new AssertionError("nothing waits");
            }
        };
        Memory.Account large = memory.open(none);
        Memory.Account medium = memory.open(none);
        Memory.Account small = memory.open(none);
        medium.add(Memory.LITTLE);
        large.add(1 << 18);
        assertThat(List.of(large.hasRoom(), medium.hasRoom(), small.hasRoom())).containsExactly(false, true, true);
        large.add(1 << 19);
        assertThat(List.of(medium.hasRoom(), small.hasRoom())).containsExactly(false, true);
        large.add(1 << 18);
        assertThat(small.hasRoom()).isFalse();
        large.close();
        assertThat(memory.used()).isEqualTo(Memory.LITTLE);
    }

    private static Future<?> sendInBackground(RawClient client, int count) {
        FutureTask<Integer> task = new FutureTask<>(() -> {
            for (int i = 0; i < count; i++) {
                client.message(0, MESSAGE, true);
            }
            return count;
        });
        new Thread(task).start();
        return task;
    }
}
