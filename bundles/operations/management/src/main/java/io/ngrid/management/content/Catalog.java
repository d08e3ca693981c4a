package io.ngrid.management.content;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Looks up queues, topics and maps by name, including those just created or changed on another node. */
public record Catalog(NodeAdmin view) {
    private static final String DEAD_LETTERS = ".dlq";

    public QueueSettings queue(String name) {
        return Names.isTemporary(name)
                ? temporary(name)
                : findQueue(name)
                        .orElseGet(() -> find(
                                "queue",
                                name,
                                view.managedNode().queues(),
                                QueueSettings::name,
                                () -> namesakeTopic(name)));
    }

    /** Looks up a durable queue, without listing the others. */
    public Optional<QueueSettings> findQueue(String name) {
        return current().queueSettings(name).filter(queue -> !Names.isTopic(name) && !Names.isTemporary(name));
    }

    public boolean hasTopic(String name) {
        return current().queueSettings(Names.ofTopic(name)).isPresent();
    }

    public boolean hasMap(String name) {
        return current().mapSettings(name).isPresent();
    }

    /** Returns the node once it knows every acknowledged change. */
    private NGridNode current() {
        view.statusNow();
        return view.managedNode();
    }

    private QueueSettings temporary(String name) {
        NodeStatus.QueueView queue = view.statusNow()
                .queue(name)
                .orElseThrow(() -> new NotFoundException("there is no queue " + Printable.value(name)
                        + "; a temporary queue disappears when its owner closes it or stops"));
        return new QueueSettings(
                name, queue.codec(), queue.classes(), queue.capacity(), queue.fullPolicy(), queue.settings());
    }

    public TopicSettings topic(String name) {
        return find("topic", name, topics(), TopicSettings::name, () -> namesakeQueue(name));
    }

    private String namesakeTopic(String name) {
        return view.managedNode().topics().stream()
                        .anyMatch(topic -> topic.name().equals(name))
                ? ", but a topic of that name"
                : "";
    }

    public String namesakeQueue(String name) {
        return view.managedNode().queues().stream()
                        .anyMatch(queue -> queue.name().equals(name))
                ? ", but a queue of that name"
                : "";
    }

    public List<TopicSettings> topics() {
        return current().topics();
    }

    public MapSettings map(String name) {
        return find("map", name, maps(), MapSettings::name, () -> "");
    }

    public List<QueueSettings> queues() {
        return current().queues();
    }

    public List<MapSettings> maps() {
        return current().maps();
    }

    public DistributedQueue<byte[]> open(QueueSettings settings) {
        return open(settings, Codecs.bytes());
    }

    public <E> DistributedQueue<E> open(QueueSettings settings, Codec<E> codec) {
        return view.managedNode().queue(QueueSettings.of(settings.name(), settings.codec()), codec);
    }

    public DistributedTopic<byte[]> open(TopicSettings settings) {
        return view.managedNode().topic(TopicSettings.of(settings.name(), settings.codec()), Codecs.bytes());
    }

    public DistributedMap<byte[], byte[]> open(MapSettings settings) {
        MapSettings codecs = MapSettings.of(settings.name(), settings.keyCodec(), settings.valueCodec());
        return view.managedNode().map(codecs, Codecs.bytes(), Codecs.bytes());
    }

    public <S> S find(String kind, String name, List<S> all, Function<S, String> nameOf, Supplier<String> namesake) {
        for (S settings : all) {
            if (nameOf.apply(settings).equals(name)) {
                return settings;
            }
        }
        NodeStatus status = view.status();
        if (status.state()
                == NodeState.FORMING) { // after a restore, "no queue" would suggest that the backup was empty
            throw new NoQuorumException("this node does not know the cluster's " + kind + "s yet: " + status.reason());
        }
        List<String> names = all.stream()
                .map(nameOf)
                .filter(each -> !kind.equals("queue") || name.endsWith(DEAD_LETTERS) || !each.endsWith(DEAD_LETTERS))
                .toList();
        String other = namesake.get();
        throw new NotFoundException("there is no " + kind + " " + Printable.value(name) + other
                + NameHints.of(name, names, other.isEmpty() ? "there are" : "the " + kind + "s are"));
    }

    /** Makes {@link NodeAdmin#status} show a change that has just been acknowledged. */
    public void publish() {
        view.statusNow();
    }
}
