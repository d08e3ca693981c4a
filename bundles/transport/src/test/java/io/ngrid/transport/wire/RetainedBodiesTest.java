package io.ngrid.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import shaded.io.ngrid.transport.netty.buffer.ByteBuf;
import shaded.io.ngrid.transport.netty.buffer.UnpooledByteBufAllocator;

class RetainedBodiesTest {
    /** One direction of a connection. It checks that each message arrives as it was sent. */
    private record Pipe(RetainedBodies from, RetainedBodies to, Deque<Frame> frames, Deque<Message> messages) {
        Pipe(RetainedBodies from, RetainedBodies to) {
            this(from, to, new ArrayDeque<>(), new ArrayDeque<>());
        }

        Pipe reverse() {
            return new Pipe(to, from);
        }

        Pipe send(Message message, boolean writable) {
            assertThat(from.send(message, frame -> writable && frames.add(copy(frame)) && messages.add(message)))
                    .isEqualTo(writable);
            return this;
        }

        Message deliver() {
            Message message = ((Frame.Payload) to.receive(frames.remove())).message();
            assertThat(message)
                    .usingRecursiveComparison()
                    .withEqualsForType(Arrays::equals, byte[].class)
                    .isEqualTo(messages.remove());
            return message;
        }
    }

    private static Frame copy(Frame frame) {
        ByteBuf bytes = Frames.encode(UnpooledByteBufAllocator.DEFAULT, frame, 16 << 20);
        try {
            return Frames.decode(FrameType.of(bytes.getByte(4)), bytes.skipBytes(Frames.HEADER_BYTES));
        } finally {
            bytes.release();
        }
    }

    private static ReplicationRequest replication(List<byte[]> payloads) {
        List<LogEntry> entries = new ArrayList<>();
        payloads.forEach(payload -> entries.add(new LogEntry(2L + entries.size(), 1, 0, EntryKind.COMMAND, payload)));
        return new ReplicationRequest(1, new LogPosition(1, 1), 1, entries);
    }

    private static void assertThatABatchIsNotSentBack(Pipe requests, Pipe entries) {
        byte[] batch = new byte[RetainedBodies.MAX_BODY_BYTES];
        byte[] atLeader =
                ((ClientRequest) requests.send(new ClientRequest(batch), true).deliver()).body();
        ReplicationRequest echo = (ReplicationRequest)
                entries.send(replication(List.of(atLeader)), true).deliver();
        assertThat(echo.entries().get(0).payload() == batch)
                .as("the follower appends its own array")
                .isTrue();
    }

    /** Requests are rejected, replicated late or twice, and both buffers are sometimes full. */
    @Property(tries = 20)
    void everyMessageArrivesUnchangedAndReferencesResume(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Pipe requests = new Pipe(new RetainedBodies(), new RetainedBodies());
        Pipe entries = requests.reverse();
        List<byte[]> log = new ArrayList<>();
        for (int step = 0; step < 200 || !requests.frames.isEmpty() || !entries.frames.isEmpty(); step++) {
            int choice = random.nextInt(step < 200 ? 0 : 2, 4);
            if (choice == 0) {
                byte[] body = new byte[random.nextInt(random.nextBoolean() ? 8_000 : 1_200_000)];
                random.nextBytes(body);
                requests.send(new ClientRequest(body), random.nextInt(5) > 0);
            } else if (choice == 1) {
                int first = Math.max(0, log.size() - random.nextInt(6));
                entries.send(replication(log.subList(first, Math.min(log.size(), first + 3))), random.nextInt(5) > 0);
            } else if (choice == 2 && !requests.frames.isEmpty()) {
                byte[] body = ((ClientRequest) requests.deliver()).body();
                log.add(random.nextInt(4) == 0 ? new byte[1] : body);
            } else if (choice == 3 && !entries.frames.isEmpty()) {
                entries.deliver();
            }
        }
        entries.send(replication(List.of()), true).deliver();
        assertThatABatchIsNotSentBack(requests, entries);
    }

    @Test
    void requestsThatNeverBecomeEntriesTakeBoundedMemory() {
        Pipe requests = new Pipe(new RetainedBodies(), new RetainedBodies());
        long retained = 0;
        for (int i = 0; i < 20; i++) {
            requests.send(new ClientRequest(new byte[1 << 20]), true);
            retained += requests.frames.element() instanceof RetainedRequest request ? request.body().length : 0;
            requests.deliver();
        }
        assertThat(retained).isEqualTo(RetainedBodies.MAX_SENT_BYTES);

        Pipe entries = requests.reverse();
        entries.send(replication(List.of()), true).deliver();
        assertThatABatchIsNotSentBack(requests, entries);
    }

    @Test
    void rejectsInvalidNumbers() {
        ReplicationRequest one = replication(List.of(new byte[0]));
        for (Frame frame : List.of(
                new AbridgedReplication(0, List.of(1L), one),
                new AbridgedReplication(0, List.of(), one),
                new RetainedRequest(0, new byte[ClientRequest.LARGE_BYTES]),
                new RetainedRequest(1, new byte[0]))) {
            assertThatThrownBy(() -> new RetainedBodies().receive(frame)).isInstanceOf(FrameException.class);
        }
    }
}
