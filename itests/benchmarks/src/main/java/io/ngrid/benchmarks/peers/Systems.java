package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.Row;
import io.ngrid.benchmarks.processes.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The running systems of one {@link Part}. */
final class Systems implements AutoCloseable {
    /** How much longer than planned a measurement and its checks may take. */
    private static final long GRACE_MILLIS = 90_000;

    private final Path directory;
    private final String etcd;
    private final NGridTargets ngrid;
    private final List<Nodes> started = new ArrayList<>();
    private final Map<Contender, Target> targets = new EnumMap<>(Contender.class);
    private final ExecutorService measurements = Executors.newSingleThreadExecutor();
    private @Nullable Target kafka;

    Systems(Path directory, String etcd) {
        this.directory = directory;
        this.etcd = etcd;
        this.ngrid = new NGridTargets(directory.resolve("ngrid"));
    }

    /** Starts a contender. Call it in the order of their declaration, because some share a cluster. */
    void start(Contender contender) throws Exception {
        Target target = switch (contender) {
            case NGRID -> launch(ngrid).embedded();
            case JMS -> ngrid.startJms();
            case ETCD ->
                launch(new EtcdProcesses(directory.resolve("etcd"), etcd)).target();
            case HAZELCAST ->
                launch(new HazelcastProcesses(directory.resolve("hazelcast"))).target();
            case KAFKA, KAFKA_SYNCED, KAFKA_SHARED -> kafka();
        };
        targets.put(contender, target);
    }

    private Target kafka() throws Exception {
        if (kafka == null) {
            kafka = launch(new KafkaProcesses(directory.resolve("kafka"))).target();
        }
        return kafka;
    }

    private <T extends Nodes> T launch(T nodes) throws Exception {
        started.add(nodes);
        nodes.start();
        return nodes;
    }

    Sample measure(Contender contender, Row row, long millis) throws InterruptedException {
        Target target = Objects.requireNonNull(targets.get(contender));
        Future<Sample> result = measurements.submit(() -> {
            Sample sample = target.measure(row, contender.queue, millis);
            if (row.usesQueue()) {
                writeDirtyPages();
            }
            return sample;
        });
        try {
            return result.get(millis + GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("'" + row + "' failed on " + contender + "; see " + directory, e);
        }
    }

    /** Keeps the next system from paying for the writes of this one. */
    private void writeDirtyPages() throws IOException, InterruptedException {
        if (new ProcessBuilder("sync", "-f", directory.toString()).start().waitFor() != 0) {
            throw new IOException("sync -f " + directory + " has failed");
        }
    }

    /** The versions of the other products. */
    List<String> notes() {
        return started.stream().flatMap(nodes -> nodes.notes().stream()).toList();
    }

    /** Fails unless NGrid's nodes have the same state. */
    void verify() {
        ngrid.verify();
    }

    @Override
    public void close() throws IOException {
        measurements.shutdownNow();
        for (Nodes nodes : started) {
            nodes.close();
        }
    }
}
