package io.ngrid.node.loop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When a follower reports a corrupt snapshot, the sender verifies its own copy, which may take long [D2]. */
class SnapshotSenderTest {
    private static final Duration TIMEOUT = Timeouts.HANG;
    private static final Member FOLLOWER = new Member(new NodeId("node-1"), new StorageId(new UUID(1, 1)));

    private final CountDownLatch sent = new CountDownLatch(1);
    private final CountDownLatch verifying = new CountDownLatch(1);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final GroupLanes lanes = lanes();
    private final SnapshotSender sender = new SnapshotSender(
            2,
            SizeLimits.DEFAULT,
            checkpoints(),
            lanes,
            TIMEOUT.toNanos(),
            new RateLimiter(0, System.nanoTime()),
            (to, chunk) -> sent.countDown(),
            event -> {});

    /** A snapshot whose verification never finishes. */
    private final class EndlessSnapshot implements Snapshot {
        @Override
        public long index() {
            return 7;
        }

        @Override
        public long epoch() {
            return 2;
        }

        @Override
        public long checkpointLength() {
            return 10;
        }

        @Override
        public long length() {
            return 10;
        }

        @Override
        public byte[] read(long position, int max) {
            return new byte[10];
        }

        @Override
        public void verify(Consumer<String> reading) {
            while (true) {
                reading.accept("a file");
                verifying.countDown();
                Thread.onSpinWait();
            }
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    private static GroupLanes lanes() {
        ThreadLanes threads = new ThreadLanes(new NodeId("node-2"));
        return new GroupLanes(
                lane(threads, "loop"),
                lane(threads, "log"),
                lane(threads, "apply"),
                lane(threads, "checkpoint"),
                lane(threads, "reader"),
                threads);
    }

    private static Lane lane(Lanes lanes, String role) {
        return lanes.start(role, now -> Long.MAX_VALUE, e -> {});
    }

    private Checkpoints checkpoints() {
        return (Checkpoints) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Checkpoints.class},
                (self, method, args) -> new EndlessSnapshot());
    }

    private void reportCorruption() throws InterruptedException {
        lanes.loop().execute(() -> sender.needed(FOLLOWER, 1, System.nanoTime()));
        sent.await();
        SnapshotAck damaged = new SnapshotAck(2, new LogPosition(2, 7), 0, SnapshotAck.Outcome.DAMAGED);
        lanes.loop().execute(() -> sender.acked(FOLLOWER, damaged, System.nanoTime()));
        verifying.await();
    }

    @Test
    void verificationDoesNotBlockCheckpointsAndStopsOnStepDown() throws InterruptedException {
        reportCorruption();
        CompletableFuture<Void> next = new CompletableFuture<>();
        lanes.checkpoint().execute(() -> next.complete(null));
        assertThat(next).succeedsWithin(TIMEOUT);
        lanes.loop().execute(sender::stop);
        assertThat(closed).succeedsWithin(TIMEOUT);
        lanes.stop();
        lanes.loop().stop();
    }

    @Test
    void replacesSnapshotOnceLogIsCompactedPastIt() throws InterruptedException {
        lanes.loop().execute(() -> sender.needed(FOLLOWER, 8, System.nanoTime()));
        sent.await();
        lanes.loop().execute(() -> sender.disconnected(FOLLOWER, System.nanoTime()));
        lanes.loop().execute(() -> sender.needed(FOLLOWER, 8, System.nanoTime()));
        CompletableFuture<Boolean> isKept = new CompletableFuture<>();
        lanes.loop().execute(() -> lanes.reader().execute(() -> isKept.complete(!closed.isDone())));
        assertThat(isKept).succeedsWithin(TIMEOUT).isEqualTo(true);
        lanes.loop().execute(() -> sender.needed(FOLLOWER, 9, System.nanoTime()));
        assertThat(closed).succeedsWithin(TIMEOUT);
        lanes.loop().execute(sender::stop);
        lanes.stop();
        lanes.loop().stop();
    }
}
