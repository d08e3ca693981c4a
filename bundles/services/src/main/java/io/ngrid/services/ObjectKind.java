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
 * The behavior that differs between queues and maps.
 *
 * @param <S> the type of the settings
 */
abstract class ObjectKind<S> {
    static final ObjectKind<QueueSettings> QUEUE = new QueueKind();
    static final ObjectKind<MapSettings> MAP = new MapKind();

    /** Creates the codecs of one bundle. */
    interface CodecSource {
        Codec<?> codec(String name, List<String> classes, boolean forKeys);
    }

    private final String label;
    private final Class<?> service;

    private ObjectKind(String label, Class<?> service) {
        this.label = label;
        this.service = service;
    }

    /** Returns "queue" or "map". */
    final String label() {
        return label;
    }

    final Class<?> service() {
        return service;
    }

    abstract String name(S settings);

    /** The value of the service property ngrid.codec. */
    abstract Object codecs(S settings);

    /** Returns the settings of all objects of this kind that the node knows. */
    abstract List<S> list(NGridNode node);

    /**
     * Merges the settings of a file with those of the cluster. The cluster's take precedence, except that the file may
     * extend a class list.
     *
     * @throws ConfigurationException if neither class list is a prefix of the other
     */
    abstract S merge(S file, S cluster, String source);

    /**
     * Opens the object on a node, with codecs for one bundle. Class lists come from the file if there is one, so that a
     * bundle with a shorter list than the cluster's still works.
     *
     * @throws CodecException if the settings name a class that is not visible to the bundle
     */
    abstract Object open(NGridNode node, S settings, @Nullable S file, CodecSource codecs);

    /** Creates the object in the cluster or extends its classes. Blocks until the cluster responds. */
    abstract void create(NGridNode node, S settings);

    /** Returns the settings of the file that are not in effect. Unset delivery and TTL settings are not differences. */
    abstract SettingsDiff differences(S file, S effective);

    /** Returns the longer of two class lists, using the recorded names. One list must be a prefix of the other. */
    final List<String> merge(String name, String key, List<String> file, List<String> cluster, String source) {
        for (int i = 0; i < Math.min(file.size(), cluster.size()); i++) {
            ClassEntry entry = ClassEntry.of(file.get(i));
            if (!entry.isStoredAs(cluster.get(i))) {
                throw new ConfigurationException(
                        source + ": " + key + " has " + entry.stored() + " at position " + (i + 1)
                                + ", where the cluster has " + cluster.get(i)
                                + ", so calls from this container fail; allowed: the cluster's list, optionally followed by more classes;"
                                + " for a class that was renamed or moved: " + cluster.get(i) + " = " + entry.local()
                                + "; to correct the cluster's list while the " + label() + " is empty: "
                                + SettingsDiff.command(label(), name, key, file));
            }
        }
        List<String> effective = new ArrayList<>(cluster);
        file.stream()
                .skip(cluster.size())
                .forEach(entry -> effective.add(ClassEntry.of(entry).stored()));
        return effective;
    }

    private static final class QueueKind extends ObjectKind<QueueSettings> {
        QueueKind() {
            super("queue", DistributedQueue.class);
        }

        @Override
        String name(QueueSettings settings) {
            return settings.name();
        }

        @Override
        Object codecs(QueueSettings settings) {
            return settings.codec();
        }

        @Override
        List<QueueSettings> list(NGridNode node) {
            return node.queues();
        }

        @Override
        QueueSettings merge(QueueSettings file, QueueSettings cluster, String source) {
            List<String> classes = file.codec().equals(cluster.codec())
                    ? merge(file.name(), "classes", file.classes(), cluster.classes(), source)
                    : cluster.classes();
            DeliverySettings existing = cluster.deliveries();
            return cluster.withClasses(classes)
                    .with(existing.orElse(file.deliveries())
                            .withDeadLetters(existing.deadLetters())); // an existing queue keeps its dead-letter queue
        }

        @Override
        Object open(NGridNode node, QueueSettings settings, @Nullable QueueSettings file, CodecSource codecs) {
            QueueSettings classSource = file != null && file.codec().equals(settings.codec()) ? file : settings;
            return node.queue(stored(settings), codecs.codec(settings.codec(), classSource.classes(), false));
        }

        @Override
        void create(NGridNode node, QueueSettings settings) {
            node.queue(stored(settings), Codecs.bytes()).sizeAsLong(); // any call creates the queue
        }

        /** Returns the settings as the cluster records them, without the class renames declared in the file. */
        private static QueueSettings stored(QueueSettings settings) {
            return settings.withClasses(ClassEntry.stored(settings.classes()));
        }

        @Override
        SettingsDiff differences(QueueSettings file, QueueSettings effective) {
            DeliverySettings existing = effective.deliveries();
            DeliverySettings requested = file.deliveries().orElse(existing);
            return new SettingsDiff(label(), file.name())
                    .compare("codec", file.codec(), effective.codec(), "classes", file.classes(), effective.classes())
                    .compare("capacity", file.capacity(), effective.capacity())
                    .compare("full.policy", policy(file), policy(effective))
                    .compare(
                            "capacity.bytes",
                            SettingsDiff.size(requested.capacityBytes()),
                            SettingsDiff.size(existing.capacityBytes()))
                    .compare("element.ttl", requested.elementTtl(), existing.elementTtl())
                    .compare("max.deliveries", requested.maxDeliveries(), existing.maxDeliveries())
                    .compareFixed(
                            "dead.letters",
                            deadLetterQueue(file.name(), requested),
                            deadLetterQueue(file.name(), existing))
                    .compare("order", order(requested), order(existing))
                    .compare("dedup.window", requested.dedupWindow(), existing.dedupWindow());
        }

        private static String deadLetterQueue(String queue, DeliverySettings settings) {
            return settings.deadLetters() == null ? queue + ".dlq" : settings.deadLetters();
        }

        private static String policy(QueueSettings settings) {
            return settings.fullPolicy() == FullPolicy.REJECT ? SettingsFile.REJECT : SettingsFile.DROP_OLDEST;
        }

        private static String order(DeliverySettings settings) {
            return Boolean.TRUE.equals(settings.strict()) ? SettingsFile.STRICT : SettingsFile.NORMAL;
        }
    }

    private static final class MapKind extends ObjectKind<MapSettings> {
        MapKind() {
            super("map", DistributedMap.class);
        }

        @Override
        String name(MapSettings settings) {
            return settings.name();
        }

        @Override
        Object codecs(MapSettings settings) {
            return List.of(settings.keyCodec(), settings.valueCodec());
        }

        @Override
        List<MapSettings> list(NGridNode node) {
            return node.maps();
        }

        @Override
        MapSettings merge(MapSettings file, MapSettings cluster, String source) {
            List<String> keys = file.keyCodec().equals(cluster.keyCodec())
                    ? merge(file.name(), "key.classes", file.keyClasses(), cluster.keyClasses(), source)
                    : cluster.keyClasses();
            List<String> values = file.valueCodec().equals(cluster.valueCodec())
                    ? merge(file.name(), "value.classes", file.valueClasses(), cluster.valueClasses(), source)
                    : cluster.valueClasses();
            return new MapSettings(
                    cluster.name(), cluster.keyCodec(), keys, cluster.valueCodec(), values, ttl(file, cluster));
        }

        @Override
        Object open(NGridNode node, MapSettings settings, @Nullable MapSettings file, CodecSource codecs) {
            MapSettings keys = file != null && file.keyCodec().equals(settings.keyCodec()) ? file : settings;
            MapSettings values = file != null && file.valueCodec().equals(settings.valueCodec()) ? file : settings;
            return node.map(
                    stored(settings),
                    codecs.codec(settings.keyCodec(), keys.keyClasses(), true),
                    codecs.codec(settings.valueCodec(), values.valueClasses(), false));
        }

        @Override
        void create(NGridNode node, MapSettings settings) {
            node.map(stored(settings), Codecs.bytes(), Codecs.bytes()).sizeAsLong();
        }

        /** Returns the settings as the cluster records them, without the class renames declared in the file. */
        private static MapSettings stored(MapSettings settings) {
            return new MapSettings(
                    settings.name(),
                    settings.keyCodec(),
                    ClassEntry.stored(settings.keyClasses()),
                    settings.valueCodec(),
                    ClassEntry.stored(settings.valueClasses()),
                    settings.ttl());
        }

        @Override
        SettingsDiff differences(MapSettings file, MapSettings effective) {
            return new SettingsDiff(label(), file.name())
                    .compare(
                            "key.codec",
                            file.keyCodec(),
                            effective.keyCodec(),
                            "key.classes",
                            file.keyClasses(),
                            effective.keyClasses())
                    .compare(
                            "value.codec",
                            file.valueCodec(),
                            effective.valueCodec(),
                            "value.classes",
                            file.valueClasses(),
                            effective.valueClasses())
                    .compare("ttl", ttl(effective, file), effective.ttl());
        }

        /** Returns the TTL of {@code preferred}, or that of {@code fallback} if it has none. */
        private static @Nullable Duration ttl(MapSettings fallback, MapSettings preferred) {
            return preferred.ttl() == null ? fallback.ttl() : preferred.ttl();
        }
    }
}
