package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.SendBuffer;
import io.ngrid.spi.callback.LogLimiter;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of a pipeline's or transaction's uncommitted messages. While they wait, they count in the {@link SendBuffer},
 * and move to temporary files if that is full. Use it only on the connection's loop.
 */
public final class UncommittedMessages {
    /** Bounds the number of waiting messages, whose objects stay in memory. */
    private static final int WEIGHT_PER_MESSAGE = 2 << 10;

    /** A smaller amount stays in memory, because it does not justify a file descriptor. */
    private static final int MIN_SPILL_BYTES = 64 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(UncommittedMessages.class);
    private static final LogLimiter FAILURES = new LogLimiter(1);

    private final Client client;
    private final Grid grid;
    private final Runnable onExceeded;
    private final SendBuffer.Hold hold;
    private final Set<HeldMessage> inMemory = new LinkedHashSet<>();
    private long memoryBytes;
    private long weight;
    private long fileBytes;

    /** The destination for which the messages wait, or null if they do not wait. */
    private @Nullable String destination;

    /** The file that takes further messages. It counts one message more than it has, so that it stays open. */
    private @Nullable SpillFile current;

    private boolean spilling;
    private boolean spillFailed;

    /** @param onExceeded runs if {@link #isExceeded} may have become true because a file could not be written */
    public UncommittedMessages(Client client, Grid grid, Runnable onExceeded) {
        this.client = client;
        this.grid = grid;
        this.onExceeded = onExceeded;
        this.hold = client.budget().newHold();
    }

    /** Explains why a message or commit is not allowed to wait. */
    public static String refusal(String obstacle) {
        return "It cannot wait, because too many messages are waiting for the server's buffer.max: " + obstacle
                + ". Send again later, consume faster, or raise buffer.max.";
    }

    /** Counts a message that is in memory. */
    public void add(HeldMessage message) {
        inMemory.add(message);
        memoryBytes += message.size();
        weight += message.size() + WEIGHT_PER_MESSAGE;
        client.budget().add(message.size());
        update();
    }

    /** Moves an open transaction to files if memory is short, because its commit could not be read otherwise. */
    void relieveConnection() {
        if (memoryBytes >= MIN_SPILL_BYTES && causesShortage()) {
            var _ = trySpill();
        }
    }

    /** Returns whether its messages occupy memory that its connection lacks. */
    boolean causesShortage() {
        return memoryBytes > 0 && !client.budget().hasRoom() && !client.budget().holdsLittle();
    }

    /** Begins to move its messages to a file, however small they are. Returns false if no file can take them. */
    boolean trySpill() {
        if (!spilling && !spillFailed && hold.hasSpareFiles()) {
            spill();
        }
        return spilling;
    }

    private boolean maySpill() {
        return !spilling && !spillFailed && memoryBytes >= MIN_SPILL_BYTES;
    }

    /** Forgets a message, which no step may read afterwards. */
    public void remove(HeldMessage message) {
        weight -= message.size() + WEIGHT_PER_MESSAGE;
        if (!release(message)) {
            fileBytes -= message.size();
            leave(message.file());
        }
        update();
    }

    private boolean release(HeldMessage message) {
        boolean removed = inMemory.remove(message);
        if (removed) {
            memoryBytes -= message.size();
            client.budget().release(message.size());
        }
        return removed;
    }

    /** Sets the destination for which the messages wait, or null if they no longer do. */
    public void waitFor(@Nullable String full) {
        destination = full;
        spillFailed &= full != null;
        update();
    }

    /** See {@link SendBuffer.Hold#isExceeded}. */
    public boolean isExceeded(boolean withoutCredit) {
        return destination != null && hold.isExceeded(withoutCredit);
    }

    private void update() {
        count();
        if (destination != null && maySpill() && hold.shouldSpill()) {
            spill();
        } else if (current != null && !spilling && current.messages == 1) {
            leave(current);
            current = null;
        }
    }

    private void leave(SpillFile file) {
        if (--file.messages == 0) {
            grid.files().execute(file::close);
        }
    }

    /** Messages count against their connection's budget while their file is being written or has failed. This slows the sender. */
    private void count() {
        boolean waits = destination != null;
        hold.set(
                destination == null ? "" : destination,
                waits && !spilling ? memoryBytes : 0,
                !spillFailed,
                waits ? weight : fileBytes);
    }

    private void spill() {
        spilling = true;
        count();
        if (current != null && current.isFull()) {
            leave(current);
            current = null;
        }
        if (current == null) {
            current = new SpillFile();
            current.messages = 1;
        }
        SpillFile file = current;
        List<HeldMessage> messages = List.copyOf(inMemory);
        var _ = CompletableFuture.runAsync(() -> write(messages, file), grid.files())
                .whenCompleteAsync((written, failure) -> spilled(messages, file, failure), client.loop());
    }

    private static void write(List<HeldMessage> messages, SpillFile file) {
        try {
            for (HeldMessage message : messages) {
                message.appendTo(file);
            }
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private void spilled(List<HeldMessage> messages, SpillFile file, @Nullable Throwable failure) {
        spilling = false;
        if (failure != null) {
            spillFailed = true;
            FAILURES.warn(
                    LOG,
                    "Waiting messages cannot move to a temporary file, so some may be rejected: " + Grid.cause(failure),
                    null);
            update();
            onExceeded.run();
            return;
        }

        for (HeldMessage message : messages) {
            if (release(message)) {
                message.dropFromMemory();
                file.messages++;
                fileBytes += message.size();
            }
        }
        update();
    }
}
