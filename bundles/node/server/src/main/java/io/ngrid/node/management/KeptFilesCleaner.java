package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.KeptFiles.Awaited;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files from before a refill once they cannot hold a needed copy [D2]: when this node's new copy has passed a {@link CopyCheck} or,
 * without room for both, when a {@link CopyQuorum} has. It stores nothing, so a restart repeats the checks.
 */
final class KeptFilesCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(KeptFilesCleaner.class);

    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Not the whole status, which refers to the node's state at that time. */
    private record Listed(NodeState state, String storageId, long checkpointIndex) {}

    private final NodeId self;
    private final NodeEngine engine;
    private final EventLoopClient client;
    private final FormerData formerData;

    private List<KeptCopy> copies = List.of();
    private @Nullable Listed listedAt;
    private CopyCheck own;
    private volatile CopyQuorum others;
    private volatile boolean lacksSpace;
    private volatile boolean deleting;
    private volatile long notBeforeNanos = System.nanoTime();
    private volatile List<KeptFiles> report = List.of();

    KeptFilesCleaner(NodeId self, NodeEngine engine, EventLoopClient client, FormerData formerData) {
        this.self = self;
        this.engine = engine;
        this.client = client;
        this.formerData = formerData;
        own = new CopyCheck(engine, client);
        others = new CopyQuorum(self);
    }

    /** Any thread. */
    List<KeptFiles> report() {
        return report;
    }

    /** Any thread. */
    void received(NodeId from, Notice.CopyVerified answer) {
        others.received(from, answer, System.nanoTime());
    }

    /** Called regularly by one thread, which may block on the disk. */
    void tick() {
        if (deleting) {
            return;
        }
        NodeStatus status = Objects.requireNonNull(engine.status());
        list(status);
        report = copies.stream()
                .map(copy -> new KeptFiles(copy.directory(), awaited(copy, status)))
                .toList();
        if (report.stream().allMatch(kept -> kept.awaited() == Awaited.OPERATOR)) {
            return;
        }
        Configuration verified = own.poll();
        if (verified != null) {
            delete(verified.cluster()::equals, "the new copy is verified and votes");
        } else if (lacksSpace) {
            status.peers().stream().filter(NodeStatus.PeerView::connected).forEach(peer -> ask(peer.node()));
            delete(
                    cluster -> others.isReached(cluster, System.nanoTime()),
                    "the disk has no room for them, and enough other voters have verified their copies");
        }
        var _ = engine.operations().lacksSpace().thenAccept(lacks -> lacksSpace = lacks);
    }

    /** A refill changes the node's state and its storage ID, and a snapshot changes its checkpoint. So a node without kept files need not read its disk in between. */
    private void list(NodeStatus status) {
        Listed now =
                new Listed(status.state(), status.storageId(), status.applied().checkpointIndex());
        if (copies.isEmpty() && formerData.conditions().isEmpty() && now.equals(listedAt)) {
            return;
        }
        try {
            Map<Boolean, List<KeptCopy>> byRefill = engine.keptCopies().stream()
                    .collect(Collectors.partitioningBy(copy -> copy.origin() == KeptCopy.Origin.REFILL));
            formerData.update(Objects.requireNonNull(byRefill.get(false)));
            List<KeptCopy> found = Objects.requireNonNull(byRefill.get(true));
            if (!copies.containsAll(found)) { // earlier checks do not cover the writes in a later copy
                own = new CopyCheck(engine, client);
                others = new CopyQuorum(self);
                lacksSpace = false;
            }
            copies = found;
            listedAt = now;
        } catch (StorageException e) { // the status reports a shortage or a failed disk
            LOG.debug("node={} cannot list its kept files now", self, e);
        }
    }

    private Awaited awaited(KeptCopy copy, NodeStatus status) {
        ClusterId cluster = copy.cluster();
        if (cluster == null
                || (!status.clusterId().isEmpty() && !status.clusterId().equals(cluster.toString()))) {
            return Awaited.OPERATOR;
        }
        if (lacksSpace) {
            return Awaited.OTHER_VOTERS;
        }
        return status.role() == MemberRole.VOTER ? Awaited.VERIFICATION : Awaited.PROMOTION;
    }

    private void ask(NodeId peer) {
        var _ = engine.operations().send(peer, NoticeCodec.encode(new Notice.CopyQuery(others.id)));
    }

    private void delete(Predicate<ClusterId> isCovered, String reason) {
        List<String> directories = copies.stream()
                .filter(copy -> copy.cluster() != null && isCovered.test(copy.cluster()))
                .map(KeptCopy::directory)
                .toList();
        if (directories.isEmpty() || System.nanoTime() - notBeforeNanos < 0) {
            return;
        }
        deleting = true;
        var _ = engine.operations().deleteKeptCopies(directories).whenComplete((result, failure) -> {
            if (failure == null) {
                LOG.info("event=kept_files_deleted node={} directories={} reason=\"{}\"", self, directories, reason);
            } else {
                LOG.warn(
                        "event=cleanup_failed node={} directories={} reason=\"{}\"",
                        self,
                        directories,
                        Printable.message(failure.getMessage()));
                notBeforeNanos = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
            }
            deleting = false;
        });
    }
}
