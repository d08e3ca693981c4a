package io.ngrid.node.loop.snapshot;

import io.ngrid.api.NodeClosedException;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads files of a node when asked to, one time at a time, on a lane that lives no longer than that. Event loop only. */
public final class Verification {
    private final Lanes lanes;
    private final Lane loop;
    private final String role;
    private final String what;
    private @Nullable Lane lane;
    private volatile boolean closed;

    public Verification(Lanes lanes, Lane loop) {
        this(lanes, loop, "verify", "the files are being verified");
    }

    /**
     * The same for another purpose.
     *
     * @param role name of the lane
     * @param what what happens while there is one, as a sentence without its end
     */
    public Verification(Lanes lanes, Lane loop, String role, String what) {
        this.lanes = lanes;
        this.loop = loop;
        this.role = role;
        this.what = what;
    }

    /**
     * Begins one.
     *
     * @param files reads the files; is given what it has to tell each one to before it reads it
     * @param answer told what was found
     */
    public <T> void begin(Function<Consumer<String>, T> files, CompletableFuture<T> answer) {
        if (lane != null) {
            answer.completeExceptionally(new IllegalStateException(what + " already: try later"));
            return;
        }
        Lane started;
        try {
            started = lanes.start(role, now -> Long.MAX_VALUE, answer::completeExceptionally);
        } catch (UnfinishedException e) {
            answer.completeExceptionally(e);
            return;
        }
        lane = started;
        started.execute(() -> {
            try {
                answer.complete(files.apply(this::reads));
            } finally {
                loop.execute(this::close);
            }
        });
    }

    private void reads(String file) {
        if (closed) {
            throw new NodeClosedException("the node was closed while " + file + " was to be read");
        }
    }

    /** Before the storage is closed: returns when nothing is read any more. */
    public void end() {
        closed = true;
        close();
    }

    private void close() {
        Lane present = lane;
        lane = null;
        if (present != null) {
            present.stop();
        }
    }
}
