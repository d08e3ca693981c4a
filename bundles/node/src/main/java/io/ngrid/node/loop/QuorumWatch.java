package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the loss and the return of the quorum. Event loop only. */
final class QuorumWatch {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumWatch.class);

    /** The number of election timeouts that nodes may take to connect after a start. */
    private static final int START_TIMEOUTS = 10;

    private final NodeId self;
    private final long graceEndsNanos;
    private boolean hadQuorum;
    private boolean lost;

    QuorumWatch(NodeId self, long electionTimeoutNanos, long nowNanos) {
        this.self = self;
        this.graceEndsNanos = nowNanos + START_TIMEOUTS * electionTimeoutNanos;
    }

    void update(QuorumHealth health, long now) {
        if (health.isEnough()) {
            if (lost) {
                String note = health.describe();
                LOG.info("state=quorum_back node={}{}", self, note.isEmpty() ? "" : " reason=\"" + note + "\"");
            }
            lost = false;
            hadQuorum = true;
        } else if (!lost && (hadQuorum || now - graceEndsNanos >= 0)) {
            lost = true;
            LOG.warn("state=quorum_lost node={} reason=\"{}\"", self, health.describe());
        }
    }
}
