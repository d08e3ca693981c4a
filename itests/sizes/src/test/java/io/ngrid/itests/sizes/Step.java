package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Inputs.padded;
import static io.ngrid.itests.sizes.Limits.MAX_NAME;

import io.ngrid.api.Codec;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One run of a scenario through one node. It deletes what it has created, so steps are independent, and stored data stays bounded. */
final class Step {
    /** What happens to a follower that the scenario does not call. */
    enum Disruption {
        NONE,
        /** It restarts, and recovers the scenario's data from its checkpoint and log. */
        RESTART,
        /** It misses the scenario's writes, and receives them in a snapshot. */
        SNAPSHOT
    }

    final Inputs inputs;
    final NGridNode node;

    private final WatchedCluster cluster;
    private final Plan plan;
    private final Path directory;
    private final NGridNode bystander;
    private final Deque<Runnable> deletions = new ArrayDeque<>();
    private boolean disrupted;
    private int names;

    Step(WatchedCluster cluster, Plan plan, Path directory) {
        this.cluster = cluster;
        this.plan = plan;
        this.directory = directory;
        inputs = new Inputs(plan.inputSeed());
        List<NGridNode> followers = cluster.followers();
        int chosen = inputs.oneIn(2) ? 0 : 1;
        bystander = followers.get(chosen);
        node = plan.onLeader() ? cluster.leader() : followers.get(1 - chosen);
    }

    void run() throws Exception {
        if (plan.disruption() == Disruption.SNAPSHOT) {
            bystander.close();
        }
        plan.scenario().body().run(this);
        disrupt();
        deletions.forEach(Runnable::run);
        cluster.awaitReplicas();
    }

    /** Completes the step's disruption, if one is pending. Scenarios call it when the cluster holds the most data. */
    void disrupt() {
        if (disrupted || plan.disruption() == Disruption.NONE) {
            return;
        }
        disrupted = true;
        if (plan.disruption() == Disruption.SNAPSHOT) {
            cluster.compactLog();
        }
        cluster.restartAsLeader(bystander);
    }

    NodeAdmin view() {
        return (NodeAdmin) node;
    }

    /** Returns an unused name. */
    String name(int maxLength) {
        String prefix = "s" + plan.number() + "-" + names++;
        return padded(prefix, inputs.between(prefix.length(), maxLength));
    }

    /** Returns an ID above those of all earlier steps. The producer is always the same, because the cluster remembers each for a week. */
    OperationId operationId() {
        return new OperationId(padded("producer", MAX_NAME), plan.number() + 1L);
    }

    DistributedQueue<Blob> queue() {
        return queue(settings -> settings);
    }

    DistributedQueue<Blob> queue(UnaryOperator<QueueSettings> changes) {
        QueueSettings settings = changes.apply(QueueSettings.of(name(MAX_NAME), Blob.CODEC.name()));
        node.createQueue(settings);
        deletions.push(() -> node.deleteQueue(settings.name(), true));
        return node.queue(settings, Blob.CODEC);
    }

    DistributedMap<Blob, Blob> map() {
        return map(Blob.CODEC);
    }

    <V> DistributedMap<Blob, V> map(Codec<V> values) {
        String name = name(MAX_NAME);
        node.createMap(MapSettings.of(name, Blob.CODEC.name(), values.name()));
        deletions.push(() -> node.deleteMap(name, true));
        return node.map(name, Blob.CODEC, values);
    }

    /** The topic's name leaves room for those of its subscriptions. */
    DistributedTopic<Blob> topic() {
        String name = name(MAX_NAME - 8);
        node.createTopic(TopicSettings.of(name, Blob.CODEC.name()));
        deletions.push(() -> node.deleteTopic(name, true));
        return node.topic(name, Blob.CODEC);
    }

    /** Returns an unused path for a file or directory. */
    Path path() {
        Path path = directory.resolve(name(MAX_NAME));
        deletions.push(() -> delete(path));
        return path;
    }

    private static void delete(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
