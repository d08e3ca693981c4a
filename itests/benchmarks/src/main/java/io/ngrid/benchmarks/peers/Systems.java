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
import org.jspecify.annotations.Nullable;

/** The running systems of one {@link Part}. */
final class Systems implements AutoCloseable {
    private final Path directory;
    private final String etcd;
    private final Lineup lineup;
    private final NGridTargets ngrid;
    private final List<Nodes> started = new ArrayList<>();
    private final Map<Contender, Target> targets = new EnumMap<>(Contender.class);
    private final Watchdog watchdog;
    private @Nullable Target kafka;

    Systems(Path directory, String etcd, Lineup lineup) {
        this.directory = directory;
        this.etcd = etcd;
        this.lineup = lineup;
        this.ngrid = NGridTargets.plain(directory.resolve("ngrid"));
        this.watchdog = new Watchdog(directory);
    }

    /** Starts a contender. Call it in the order of their declaration, because some share a cluster. */
    void start(Contender contender) throws Exception {
        Target target = switch (contender) {
            case NGRID -> launch(ngrid).embedded();
            case CLIENT -> launch(ngrid).startClientAt(lineup.node(ngrid));
            case JMS ->
                ngrid.startJms(lineup.isRemote() ? ngrid.allFrom(lineup.node(ngrid)) : ngrid.address(ngrid.leader()));
            case ETCD ->
                launch(new EtcdProcesses(directory.resolve("etcd"), etcd, lineup))
                        .target();
            case HAZELCAST ->
                launch(new HazelcastProcesses(directory.resolve("hazelcast"))).target();
            case KAFKA, KAFKA_SYNCED, KAFKA_SHARED -> kafka();
            case HAZELCAST_CLIENT -> throw new IllegalArgumentException(contender + " only runs one-off jobs");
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
        return watchdog.call("'" + row + "' on " + contender, millis, () -> {
            Sample sample = target.measure(row, contender.queue, millis);
            if (row.usesQueue()) {
                writeDirtyPages(directory);
            }
            return sample;
        });
    }

    /** Keeps the next system from paying for the writes of this one. */
    static void writeDirtyPages(Path directory) throws IOException, InterruptedException {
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
        watchdog.close();
        for (Nodes nodes : started) {
            nodes.close();
        }
    }
}
