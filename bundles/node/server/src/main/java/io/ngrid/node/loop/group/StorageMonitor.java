package io.ngrid.node.loop.group;

import io.ngrid.node.loop.apply.Checkpointer;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.loop.apply.DiskSpaceMonitor;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.spi.view.DiskHealth;
import java.util.Optional;

/** Combines free space, resource shortages and fsync latency into the health of a group's storage. Event loop only. */
final class StorageMonitor {
    private final DiskSpaceMonitor space;
    private final FsyncMonitor fsyncs;
    private final ElementReader reader;
    private final Checkpointer checkpointer;

    StorageMonitor(DiskSpaceMonitor space, FsyncMonitor fsyncs, ElementReader reader, Checkpointer checkpointer) {
        this.space = space;
        this.fsyncs = fsyncs;
        this.reader = reader;
        this.checkpointer = checkpointer;
    }

    /** The reason why the disk counts as full, if it does. */
    Optional<String> full() {
        return space.full();
    }

    DiskRoom room() {
        return space.room();
    }

    /** Whether a shortage or a slow disk makes this node a poor choice as leader. */
    boolean isImpaired() {
        return shortage().isPresent() || fsyncs.isSlow();
    }

    /** Whether the only problem of this leader's disk is a latency that its followers have too. */
    boolean isSaturated() {
        return fsyncs.isSlow() && fsyncs.keepsUpWithFollowers() && shortage().isEmpty() && full().isEmpty();
    }

    DiskHealth health() {
        if (full().isPresent()) {
            return DiskHealth.FULL;
        }
        if (shortage().isPresent()) {
            return DiskHealth.FULL_OR_SLOW; // as peers see it in heartbeats
        }
        return fsyncs.problem().isPresent() ? DiskHealth.SLOW : DiskHealth.FINE;
    }

    /** Describes the most serious current problem, if any. */
    Optional<String> problem() {
        Optional<String> shortage = shortage();
        return full().map(full -> shortage.map(reason -> full + "; " + reason).orElse(full))
                .or(() -> shortage.map(reason -> "shortage: " + reason))
                .or(fsyncs::problem);
    }

    /** The current resource shortage other than a full disk, if any [D3]. */
    private Optional<String> shortage() {
        return space.shortage().or(reader::shortage).or(checkpointer::shortage);
    }
}
