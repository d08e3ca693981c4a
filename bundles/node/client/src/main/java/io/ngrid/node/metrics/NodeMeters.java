package io.ngrid.node.metrics;

import io.ngrid.api.NodeId;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LatencyHistogram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The latencies of a node's calls, fsyncs and followers. Written by the event loop, and read by any thread. */
public final class NodeMeters {
    /** An entry whose acknowledgement is being timed. One per follower suffices, and costs nothing per entry. */
    private record Probe(long epoch, long index, long sentNanos) {}

    public final LatencyRecorder writes = new LatencyRecorder();
    public final LatencyRecorder reads = new LatencyRecorder();
    public final LatencyRecorder fsyncs = new LatencyRecorder();
    private final Map<NodeId, LatencyRecorder> acks = new ConcurrentHashMap<>();
    private final Map<NodeId, Probe> probes = new HashMap<>();
    private long fsyncCount;

    /** Records the latest fsync of the log, unless it has been recorded. */
    public void flushed(ChangeLog.FlushStats stats, long now) {
        if (stats.forces() != fsyncCount) {
            fsyncCount = stats.forces();
            fsyncs.record(stats.lastForceNanos(), now);
        }
    }

    public void sent(NodeId to, ReplicationRequest request, LongSupplier clock) {
        Probe probe = probes.get(to);
        if (!request.entries().isEmpty() && (probe == null || probe.epoch() != request.epoch())) {
            probes.put(
                    to, new Probe(request.epoch(), request.entries().getLast().index(), clock.getAsLong()));
        }
    }

    public void acknowledged(NodeId from, ReplicationAck ack, long now) {
        Probe probe = probes.get(from);
        if (probe != null && (!ack.accepted() || ack.index() >= probe.index())) {
            probes.remove(from);
            if (ack.accepted() && ack.epoch() == probe.epoch()) {
                acks.computeIfAbsent(from, node -> new LatencyRecorder()).record(now - probe.sentNanos(), now);
            }
        }
    }

    public void disconnected(NodeId peer) {
        probes.remove(peer);
        acks.remove(peer);
    }

    public Map<String, Latency> acks(long now) {
        Map<String, Latency> recent = new TreeMap<>();
        acks.forEach((node, recorder) -> recent.put(node.value(), recorder.recent(now)));
        return recent;
    }

    public List<LatencyHistogram> histograms() {
        List<LatencyHistogram> all = new ArrayList<>(List.of(
                writes.histogram(LatencyHistogram.Kind.WRITE, ""),
                reads.histogram(LatencyHistogram.Kind.READ, ""),
                fsyncs.histogram(LatencyHistogram.Kind.FSYNC, "")));
        acks.forEach((node, recorder) -> all.add(recorder.histogram(LatencyHistogram.Kind.PEER_ACK, node.value())));
        return all;
    }
}
