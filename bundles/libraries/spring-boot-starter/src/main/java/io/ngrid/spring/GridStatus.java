package io.ngrid.spring;

import io.ngrid.api.Grid;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.metrics.Exposition;
import io.ngrid.metrics.Probe;
import io.ngrid.node.remote.RemoteGrid;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.view.HealthCheck;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The probes and metrics of a node or a client. No method blocks. */
sealed interface GridStatus {
    Probe ready();

    Probe live();

    MetricSnapshots metrics();

    /** Whether the node runs, or a node serves the client. */
    boolean isUp();

    record OfNode(NGridNode node, NGridManagement management) implements GridStatus {
        @Override
        public Probe ready() {
            return Probe.ready(monitoring());
        }

        @Override
        public Probe live() {
            NodeState state = node.state();
            return new Probe(List.of(new HealthCheck(state != NodeState.CLOSED, "state", state.name())));
        }

        @Override
        public MetricSnapshots metrics() {
            return Exposition.collect(monitoring());
        }

        @Override
        public boolean isUp() {
            return monitoring() != null;
        }

        /** Returns null if the node or its management is closed. */
        private @Nullable Monitoring monitoring() {
            try {
                Monitoring monitoring = management.monitoring();
                return monitoring.status().state() == NodeState.CLOSED ? null : monitoring;
            } catch (NodeClosedException e) {
                return null;
            }
        }
    }

    /** The application's own bean can also be a wrapper or a mock of a client. */
    record OfClient(Grid client) implements GridStatus {
        /** It omits the reason, as the probe of a node does, because that names addresses. */
        @Override
        public Probe ready() {
            boolean up = isUp();
            return new Probe(List.of(
                    new HealthCheck(up, "connection", up ? "connected" : "no node serves this client; see the log")));
        }

        @Override
        public Probe live() {
            if (client instanceof RemoteGrid remote && remote.needsRestart()) {
                return new Probe(List.of(new HealthCheck(
                        false, "cluster", "the cluster has been restored or replaced; restart this instance")));
            }
            boolean closed = client instanceof RemoteGrid remote && remote.isClosed();
            return new Probe(List.of(new HealthCheck(!closed, "state", closed ? "CLOSED" : "OPEN")));
        }

        @Override
        public MetricSnapshots metrics() {
            return Exposition.collectOfClient(
                    isUp(), client instanceof RemoteGrid remote ? remote.handlingTimes() : List.of());
        }

        @Override
        public boolean isUp() {
            return client.canServe();
        }
    }
}
