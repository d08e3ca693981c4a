package io.ngrid.node.loop.repair;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Group;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides when damage that a verification has found in the log, the vote or the checkpoint degrades the node [D8]. The running node does not
 * need those bytes, so it keeps serving until the other voters can do without it. Event loop only.
 */
public final class MetadataDamage {

    /** A checkpoint or the log's compaction may remove the damaged file. */
    private static final long RECHECK_NANOS = 60_000_000_000L;

    /** Within this many heartbeats, a voter confirms its damage, and the others learn that it is degraded. */
    private static final int TURN_HEARTBEATS = 20;

    private final Member self;
    private final Group store;
    private final HealthyPeers peers;
    private final BackgroundCheck check;
    private final long turnNanos;
    private final Consumer<Throwable> degrade;
    private long neededNanos;
    private long checkedNanos;
    private boolean dispensable;

    public MetadataDamage(
            Member self,
            Group store,
            HealthyPeers peers,
            BackgroundCheck check,
            long heartbeatNanos,
            Consumer<Throwable> degrade) {
        this.self = self;
        this.store = store;
        this.peers = peers;
        this.check = check;
        this.turnNanos = TURN_HEARTBEATS * heartbeatNanos;
        this.degrade = degrade;
    }

    public void tick(Configuration configuration, long now) {
        boolean damaged = store.metadataDamage() != null;
        checkedNanos = damaged ? checkedNanos : now;
        neededNanos = damaged && !isNeeded(configuration, now) ? neededNanos : now;
        // The voters wait for different times, because their checks can find damage in the same moment.
        dispensable = damaged
                && now - neededNanos > turnNanos * (configuration.allVoters().indexOf(self) + 1);
        if ((dispensable || now - checkedNanos >= RECHECK_NANOS)
                && now - checkedNanos >= turnNanos
                && check.verifyMetadata(this::confirm)) {
            checkedNanos = now;
        }
    }

    private boolean isNeeded(Configuration configuration, long now) {
        Predicate<Member> fit =
                voter -> peers.hasEntry(voter, store.checkpoints().index(), now);
        return !configuration.canElect(fit) || !configuration.canCommit(fit) || !configuration.canAcknowledge(fit);
    }

    private void confirm() {
        FileCheck damage = store.metadataDamage();
        if (damage != null && dispensable) {
            degrade.accept(new CorruptionException(damage.file(), 0, "a verification reports: " + damage.note()));
        }
    }
}
