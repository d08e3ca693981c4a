package io.ngrid.node.loop;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationEffect;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.transport.Transport;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the formation core [M1]. Event loop only. */
final class Forming {
    private static final Logger LOG = LoggerFactory.getLogger(Forming.class);
    private static final long RETRY_NANOS = 500_000_000L;

    private final NGridConfig config;
    private final NodeContext node;
    private final Consumer<LogEntry> adopt;
    private List<PeerAddress> peers;
    private @Nullable Formation formation;
    private long nextTickNanos = Long.MAX_VALUE;
    private int admits;

    Forming(NGridConfig config, NodeContext node, Consumer<LogEntry> adopt) {
        this.config = config;
        this.peers = config.peers();
        this.node = node;
        this.adopt = adopt;
    }

    /** Begins, again after a provisional cluster was dropped. */
    void begin(NodeDependencies seams, @Nullable LogEntry formedBy) {
        formation = seams.replication()
                .createFormation(
                        new FormationOptions(
                                node.self(),
                                peers,
                                config.replicationQuorum(),
                                seams.knownLevel(),
                                formedBy,
                                RETRY_NANOS),
                        seams.random(),
                        node.now());
        admits = 0;
        handle(new FormationEvent.Tick());
    }

    /** Keeps a node without peers from forming another cluster of one before it has joined the cluster that names it [M1]. */
    void awaitClusterAt(String address) {
        if (!MemberStart.namesOthers(config)) {
            peers = List.of(PeerAddress.parse(address));
        }
    }

    /** The cluster of this node takes learners in [M2]: at this feature level, or not at 0. */
    void admits(int level) {
        if (level != admits) {
            admits = level;
            handle(new FormationEvent.Admits(level));
        }
    }

    void handle(FormationEvent event) {
        if (formation != null) {
            perform(formation.handle(event, node.now()));
            nextTickNanos = formation == null ? Long.MAX_VALUE : formation.nextTickNanos();
        }
    }

    /** Returns when to be called again. */
    long tick(long now) {
        if (nextTickNanos != Long.MAX_VALUE && nextTickNanos - now <= 0) {
            handle(new FormationEvent.Tick());
        }
        return nextTickNanos;
    }

    /** Stops for good. */
    void end() {
        formation = null;
        nextTickNanos = Long.MAX_VALUE;
    }

    /** What it waits for. */
    String reason() {
        return formation == null ? "" : formation.reason();
    }

    /** Why the cluster has formed without this node, empty if it has not. */
    String excluded() {
        return formation != null && formation.isExcluded() ? formation.reason() : "";
    }

    private void perform(List<FormationEffect> effects) {
        for (FormationEffect effect : effects) {
            Transport transport = node.transport();
            if (effect instanceof FormationEffect.Send send && transport != null) {
                transport.send(send.to(), send.notice());
            } else if (effect instanceof FormationEffect.Adopt forms) {
                adopt.accept(forms.entry());
            } else if (effect instanceof FormationEffect.Excluded out) {
                LOG.warn("state=refused node={}: {}", config.nodeId(), out.reason());
            }
        }
    }
}
