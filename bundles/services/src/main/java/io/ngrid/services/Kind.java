package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What differs between queues and maps.
 *
 * @param <S> type of the settings
 */
interface Kind<S> {
    Kind<QueueSettings> QUEUE = new QueueKind();
    Kind<MapSettings> MAP = new MapKind();

    /** The word for people. */
    String word();

    Class<?> service();

    /** The service property that holds the name. */
    String nameProperty();

    String name(S settings);

    /** Value of the service property ngrid.codec. */
    Object codecs(S settings);

    /** What exists in the cluster, as the node knows it. */
    List<S> of(NGridNode node);

    /**
     * What to go by when the cluster has other settings than the file: the cluster's, with the file's classes where those
     * are longer.
     *
     * @throws ConfigurationException if a list of classes differs other than in its length
     */
    S agree(S file, S cluster, String source);

    /**
     * Opens the object on a node, with codecs that belong to one consumer. A class list comes from the file where there
     * is one: a consumer that is behind the cluster's list must still work.
     *
     * @throws CodecException if the settings ask for a class that the consumer does not see, or a codec that is not known
     */
    Object open(NGridNode node, S settings, @Nullable S file, Consumer consumer);

    /** Has the cluster create it, or extend its classes; waits for the cluster. */
    void create(NGridNode node, S settings);

    /** Settings as the cluster knows them: without what the file says of renamed classes. */
    S stored(S settings);

    /** What a file asks for and does not get. What it does not say of deliveries, or of a time to live, is no difference. */
    Differences differences(S file, S agreed);

    /** The longer of two lists of classes, as the cluster knows them; one must begin with the other. */
    default List<String> agree(String name, String key, List<String> file, List<String> cluster, String source) {
        for (int i = 0; i < Math.min(file.size(), cluster.size()); i++) {
            ClassEntry entry = ClassEntry.of(file.get(i));
            if (!entry.isStoredAs(cluster.get(i))) {
                throw new ConfigurationException(
                        source + ": " + key + " has " + entry.stored() + " at position " + (i + 1)
                                + ", where the cluster has " + cluster.get(i)
                                + ", so calls from this container fail; allowed: the cluster's list, and more classes at its end;"
                                + " for a class that was renamed or moved: " + cluster.get(i) + " = " + entry.here()
                                + "; to correct the cluster's list while the " + word() + " is empty: "
                                + Differences.command(word(), name, key, file));
            }
        }
        List<String> agreed = new ArrayList<>(cluster);
        file.stream()
                .skip(cluster.size())
                .forEach(entry -> agreed.add(ClassEntry.of(entry).stored()));
        return agreed;
    }

    /** A consumer's codec under the class names that the cluster knows, so that a rename in the file is not taken for a reordering. */
    private static Codec<?> codec(Consumer consumer, String name, List<String> entries) {
        Codec<?> codec = consumer.codec(name, entries);
        return codec.registeredClassNames().isEmpty()
                ? codec
                : Codecs.withClassNames(codec, ClassEntry.stored(entries));
    }

    /** Queues. */
    final class QueueKind implements Kind<QueueSettings> {
        @Override
        public String word() {
            return "queue";
        }

        @Override
        public Class<?> service() {
            return DistributedQueue.class;
        }

        @Override
        public String nameProperty() {
            return "ngrid.queue";
        }

        @Override
        public String name(QueueSettings settings) {
            return settings.name();
        }

        @Override
        public Object codecs(QueueSettings settings) {
            return settings.codec();
        }

        @Override
        public List<QueueSettings> of(NGridNode node) {
            return node.queues();
        }

        @Override
        public QueueSettings agree(QueueSettings file, QueueSettings cluster, String source) {
            List<String> classes = file.codec().equals(cluster.codec())
                    ? agree(file.name(), "classes", file.classes(), cluster.classes(), source)
                    : cluster.classes();
            DeliverySettings there = cluster.deliveries();
            return cluster.withClasses(classes)
                    .with(there.orElse(file.deliveries())
                            .withDeadLetters(there.deadLetters())); // a queue that exists keeps its own
        }

        @Override
        public Object open(NGridNode node, QueueSettings settings, @Nullable QueueSettings file, Consumer consumer) {
            QueueSettings told = file != null && file.codec().equals(settings.codec()) ? file : settings;
            return node.queue(stored(settings), codec(consumer, settings.codec(), told.classes()));
        }

        @Override
        public void create(NGridNode node, QueueSettings settings) {
            node.queue(stored(settings), Codecs.bytes()).sizeAsLong(); // any call does
        }

        @Override
        public QueueSettings stored(QueueSettings settings) {
            return settings.withClasses(ClassEntry.stored(settings.classes()));
        }

        @Override
        public Differences differences(QueueSettings file, QueueSettings agreed) {
            DeliverySettings there = agreed.deliveries();
            DeliverySettings asked = file.deliveries().orElse(there);
            return new Differences(word(), file.name())
                    .compare("codec", file.codec(), agreed.codec(), "classes", file.classes(), agreed.classes())
                    .compare("capacity", file.capacity(), agreed.capacity())
                    .compare("full.policy", policy(file), policy(agreed))
                    .compare(
                            "capacity.bytes",
                            Differences.size(asked.capacityBytes()),
                            Differences.size(there.capacityBytes()))
                    .compare("element.ttl", asked.elementTtl(), there.elementTtl())
                    .compare("max.deliveries", asked.maxDeliveries(), there.maxDeliveries())
                    .compareFixed("dead.letters", letters(file.name(), asked), letters(file.name(), there))
                    .compare("order", order(asked), order(there));
        }

        private static String letters(String queue, DeliverySettings settings) {
            return settings.deadLetters() == null ? queue + ".dlq" : settings.deadLetters();
        }

        private static String policy(QueueSettings settings) {
            return settings.fullPolicy() == FullPolicy.REJECT ? SettingsFile.REJECT : SettingsFile.DROP_OLDEST;
        }

        private static String order(DeliverySettings settings) {
            return Boolean.TRUE.equals(settings.strict()) ? SettingsFile.STRICT : SettingsFile.NORMAL;
        }
    }

    /** Maps. */
    final class MapKind implements Kind<MapSettings> {
        @Override
        public String word() {
            return "map";
        }

        @Override
        public Class<?> service() {
            return DistributedMap.class;
        }

        @Override
        public String nameProperty() {
            return "ngrid.map";
        }

        @Override
        public String name(MapSettings settings) {
            return settings.name();
        }

        @Override
        public Object codecs(MapSettings settings) {
            return List.of(settings.keyCodec(), settings.valueCodec());
        }

        @Override
        public List<MapSettings> of(NGridNode node) {
            return node.maps();
        }

        @Override
        public MapSettings agree(MapSettings file, MapSettings cluster, String source) {
            List<String> keys = file.keyCodec().equals(cluster.keyCodec())
                    ? agree(file.name(), "key.classes", file.keyClasses(), cluster.keyClasses(), source)
                    : cluster.keyClasses();
            List<String> values = file.valueCodec().equals(cluster.valueCodec())
                    ? agree(file.name(), "value.classes", file.valueClasses(), cluster.valueClasses(), source)
                    : cluster.valueClasses();
            return new MapSettings(
                    cluster.name(), cluster.keyCodec(), keys, cluster.valueCodec(), values, ttl(file, cluster));
        }

        @Override
        public Object open(NGridNode node, MapSettings settings, @Nullable MapSettings file, Consumer consumer) {
            MapSettings keys = file != null && file.keyCodec().equals(settings.keyCodec()) ? file : settings;
            MapSettings values = file != null && file.valueCodec().equals(settings.valueCodec()) ? file : settings;
            return node.map(
                    stored(settings),
                    codec(consumer, settings.keyCodec(), keys.keyClasses()).forKeys(),
                    codec(consumer, settings.valueCodec(), values.valueClasses()));
        }

        @Override
        public void create(NGridNode node, MapSettings settings) {
            node.map(stored(settings), Codecs.bytes(), Codecs.bytes()).sizeAsLong();
        }

        @Override
        public MapSettings stored(MapSettings settings) {
            return new MapSettings(
                    settings.name(),
                    settings.keyCodec(),
                    ClassEntry.stored(settings.keyClasses()),
                    settings.valueCodec(),
                    ClassEntry.stored(settings.valueClasses()),
                    settings.ttl());
        }

        @Override
        public Differences differences(MapSettings file, MapSettings agreed) {
            return new Differences(word(), file.name())
                    .compare(
                            "key.codec",
                            file.keyCodec(),
                            agreed.keyCodec(),
                            "key.classes",
                            file.keyClasses(),
                            agreed.keyClasses())
                    .compare(
                            "value.codec",
                            file.valueCodec(),
                            agreed.valueCodec(),
                            "value.classes",
                            file.valueClasses(),
                            agreed.valueClasses())
                    .compare("ttl", ttl(agreed, file), agreed.ttl());
        }

        /** The second one's time to live, if it names one. */
        private static @Nullable Duration ttl(MapSettings otherwise, MapSettings first) {
            return first.ttl() == null ? otherwise.ttl() : first.ttl();
        }
    }
}
