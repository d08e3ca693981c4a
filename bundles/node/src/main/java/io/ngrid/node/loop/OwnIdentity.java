package io.ngrid.node.loop;

import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.transport.LocalIdentity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What handshakes say of this node, as its storage, its log and its state have it. Changed by the event loop, read by any thread. */
final class OwnIdentity {
    private final int knownLevel;
    private volatile @Nullable LocalIdentity latest;

    /** Decided from the whole log, because the applied state lacks acknowledged data until the log is replayed. */
    private boolean provisional;

    OwnIdentity(int knownLevel) {
        this.knownLevel = knownLevel;
    }

    /** The storage is open, or has begun anew; its log is not open yet, or it has none. */
    void opened(Identity storage) {
        latest = new LocalIdentity(
                storage.storage(),
                storage.cluster(),
                List.of(),
                false,
                storage.level(),
                knownLevel,
                List.of(),
                NodeVersion.CURRENT);
    }

    /** The log is open; {@link #configured} follows. */
    void recovered(boolean isProvisional) {
        provisional = isProvisional;
    }

    /** The latest configuration in the log changed. */
    void configured(Configuration configuration, Member self) {
        provisional &= configuration.allVoters().equals(List.of(self));
        latest = new LocalIdentity(
                self.storage(),
                configuration.cluster(),
                configuration.allVoters(),
                provisional,
                configuration.level(),
                knownLevel,
                get().removed(),
                NodeVersion.CURRENT);
    }

    /** The state says whether the cluster may still be dropped [M1], and which nodes were removed [M5]. */
    void applied(GridState state) {
        LocalIdentity before = get();
        Configuration configuration = state.configuration();
        List<Member> removed = configuration == null || configuration.isJoint() // then they may be needed yet [M3]
                ? before.removed()
                : configuration.removed();
        provisional &= state.isProvisional();
        if (provisional != before.provisional() || !removed.equals(before.removed())) {
            latest = new LocalIdentity(
                    before.storage(),
                    before.cluster(),
                    before.voters(),
                    provisional,
                    before.level(),
                    knownLevel,
                    removed,
                    NodeVersion.CURRENT);
        }
    }

    boolean isKnown() {
        return latest != null;
    }

    LocalIdentity get() {
        LocalIdentity present = latest;
        if (present == null) {
            throw new IllegalStateException("the storage of this node is not open yet");
        }
        return present;
    }
}
