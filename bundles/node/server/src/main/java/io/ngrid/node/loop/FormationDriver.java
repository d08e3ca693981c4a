package io.ngrid.node.loop;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationEffect;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.replication.FormationOptions;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the formation core [M1]. Event loop only. */
final class FormationDriver {
    private static final Logger LOG = LoggerFactory.getLogger(FormationDriver.class);
    private static final long RETRY_NANOS = 500_000_000L;

    private final NGridConfig config;
    private final NodeContext node;
    private final Consumer<LogEntry> adopt;
    private final Runnable found;
    private final Runnable discard;
    private List<PeerAddress> peers;
    private @Nullable Formation formation;
    private long nextTickNanos = Long.MAX_VALUE;
    private int admits;

    FormationDriver(NGridConfig config, NodeContext node, Consumer<LogEntry> adopt, Runnable found, Runnable discard) {
        this.config = config;
        this.peers = config.peers();
        this.node = node;
        this.adopt = adopt;
        this.found = found;
        this.discard = discard;
    }

    /** Starts formation, or restarts it after a provisional cluster was dropped. */
    void start(@Nullable LogEntry formedBy, @Nullable ClusterId restore) {
        NodeDependencies dependencies = node.dependencies;
        formation = dependencies
                .replication()
                .createFormation(
                        new FormationOptions(
                                node.self(),
                                peers,
                                config.replicationQuorum(),
                                dependencies.knownLevel(),
                                formedBy,
                                restore,
                                RETRY_NANOS),
                        dependencies.random(),
                        node.now());
        admits = 0;
        handle(new FormationEvent.Tick());
    }

    /**
     * Prevents a node without peers from forming another single-node cluster before it joins the cluster that lists it
     * [M1].
     */
    void awaitClusterAt(String address) {
        if (!ConfiguredPeers.hasRemote(config)) {
            peers = List.of(PeerAddress.parse(address));
        }
    }

    /** Sets the feature level at which this node's cluster admits learners, or 0 if it admits none [M2]. */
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

    /** Returns the time of the next tick. */
    long tick(long now) {
        if (nextTickNanos != Long.MAX_VALUE && nextTickNanos - now <= 0) {
            handle(new FormationEvent.Tick());
        }
        return nextTickNanos;
    }

    void stop() {
        formation = null;
        nextTickNanos = Long.MAX_VALUE;
    }

    /** Describes what formation is waiting for. */
    String reason() {
        return formation == null ? "" : formation.reason();
    }

    /** Whether the cluster formed without this node; {@link #reason} then explains why. */
    boolean isExcluded() {
        return formation != null && formation.isExcluded();
    }

    /** See {@link Formation#hasAmbiguousAddress}. */
    boolean hasAmbiguousAddress() {
        return formation == null || formation.hasAmbiguousAddress();
    }

    private void perform(List<FormationEffect> effects) {
        for (FormationEffect effect : effects) {

            switch (effect) {
                case FormationEffect.Send send -> node.send(send.to(), send.notice());
                case FormationEffect.Adopt adoption -> adopt.accept(adoption.entry());
                case FormationEffect.Found _ -> found.run();
                case FormationEffect.Discard _ -> discard.run();
                case FormationEffect.Excluded exclusion ->
                    LOG.warn("state=refused node={}: {}", config.nodeId(), exclusion.reason());
            }
        }
    }
}
