package io.ngrid.node.management;

import io.ngrid.api.NodeState;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proves that this node is a voter with a durable and intact copy of everything that was acknowledged before the check began [D2]. */
final class CopyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);

    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A group that is replaced never completes its requests. */
    private static final long CHECKPOINT_MINUTES = 10;

    /** A verification reads all files, so a node that cannot repair them must not repeat it continuously. */
    private static final long PAUSE_AFTER_DAMAGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeEngine engine;
    private final EventLoopClient client;

    private @Nullable CompletableFuture<StorageReport> attempt;
    private String storageId = "";
    private long notBeforeNanos = System.nanoTime();

    CopyCheck(NodeEngine engine, EventLoopClient client) {
        this.engine = engine;
        this.client = client;
    }

    /**
     * Advances the check without blocking. One thread at a time.
     *
     * @return the cluster's configuration if the check has passed, and the node has found no damage since; otherwise null
     */
    @Nullable
    Configuration poll() {
        NodeStatus status = Objects.requireNonNull(engine.status());
        Configuration configuration = asVoter(status);
        if (configuration == null || !engine.integrity().isIntact()) {
            return null;
        }
        CompletableFuture<StorageReport> current = storageId.equals(status.storageId()) ? attempt : null;
        if (current == null || current.isCompletedExceptionally()) {
            if (System.nanoTime() - notBeforeNanos >= 0) {
                storageId = status.storageId();
                attempt = start(status);
            }
            return null;
        }
        StorageReport report = current.getNow(null);
        if (report != null && report.corrupt() > 0) {
            attempt = null;
            notBeforeNanos = System.nanoTime() + PAUSE_AFTER_DAMAGE_NANOS;
            return null;
        }
        return report == null ? null : configuration;
    }

    /** The applied configuration, if this node is in service and its promotion is complete. */
    private @Nullable Configuration asVoter(NodeStatus status) {
        GridState state = engine.state();
        Configuration applied = state == null ? null : state.configuration();
        boolean votes = applied != null
                && !applied.isJoint()
                && applied.voters().stream()
                        .anyMatch(voter -> voter.storage().toString().equals(status.storageId()))
                && status.role() == MemberRole.VOTER
                && (status.state() == NodeState.LEADER || status.state() == NodeState.FOLLOWER);
        return votes ? applied : null;
    }

    private CompletableFuture<StorageReport> start(NodeStatus status) {
        // The leader's uncommitted entries count too, because a storage that is gone may have acknowledged them.
        long appended = status.log().flushedIndex() + status.log().lagEntries();
        return client.readIndex(CATCH_UP_NANOS)
                .thenCompose(read -> save(Math.max(read.index(), appended)))
                .thenCompose(saved -> requireNoGaps())
                .thenCompose(complete -> engine.operations().verify())
                .thenCompose(report ->
                        requireNoGaps().thenApply(complete -> report)) // a snapshot may have replaced the files
                .whenComplete((report, failure) -> LOG.debug("node={} has checked its copy", status.node(), failure));
    }

    /** The integrity counts a gap only after the peers have been asked for it. */
    private CompletableFuture<Void> requireNoGaps() {
        return engine.operations().repairs().thenAccept(repairs -> {
            if (!repairs.files().isEmpty()) {
                throw new IllegalStateException("some files are damaged or have gaps");
            }
        });
    }

    /** A checkpoint is durable even with {@code durability = os}, and puts all bodies into files that can be verified. */
    private CompletableFuture<Void> save(long index) {
        return engine.operations()
                .status(index, CATCH_UP_NANOS)
                .thenCompose(status -> status.applied().index() < index
                        ? CompletableFuture.failedFuture(
                                new IllegalStateException("entry " + index + " is not applied yet"))
                        : engine.operations().checkpoint(index).orTimeout(CHECKPOINT_MINUTES, TimeUnit.MINUTES));
    }
}
