package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.runtime.QueueDeletedException;
import io.ngrid.spi.settings.ClassEntry;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsDiff;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
import io.ngrid.spi.settings.Topics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The behavior that differs between queues, topics and maps.
 *
 * @param <S> the type of the settings
 */
abstract class ObjectKind<S> {
    static final ObjectKind<QueueSettings> QUEUE = new QueueKind();
    static final ObjectKind<TopicSettings> TOPIC = new TopicKind();
    static final ObjectKind<MapSettings> MAP = new MapKind();

    /** Creates the codecs of one bundle. */
    interface CodecSource {
        Codec<?> codec(String name, List<String> classes, boolean forKeys);
    }

    private final SettingsTable<S> table;
    private final Class<?> service;

    private ObjectKind(SettingsTable<S> table, Class<?> service) {
        this.table = table;
        this.service = service;
    }

    /** Returns "queue", "topic" or "map". */
    final String label() {
        return table.kind();
    }

    final Class<?> service() {
        return service;
    }

    final String name(S settings) {
        return table.name(settings);
    }

    final SettingsTable<S> table() {
        return table;
    }

    final List<CodecKeys<S>> codecKeys() {
        return table.codecs();
    }

    /** The value of the service property ngrid.codec. */
    abstract Object codecs(S settings);

    /** Returns the settings of all objects of this kind that the node knows. */
    abstract List<S> list(NGridNode node);

    /** Returns the node's settings for one object, or null. */
    abstract @Nullable S find(NGridNode node, String name);

    /**
     * Merges the settings of a file with those of the cluster. The result has the cluster's values, and the file may
     * extend a class list. The node applies the file's other values, if they are edits.
     *
     * @throws ConfigurationException if neither class list is a prefix of the other
     */
    final S merge(S file, S cluster, String source) {
        S merged = cluster;
        for (CodecKeys<S> keys : table.codecs()) {
            if (keys.codec(file).equals(keys.codec(cluster))) {
                merged = keys.classes()
                        .with(
                                merged,
                                merge(name(file), keys.classes(), keys.classes(file), keys.classes(cluster), source));
            }
        }
        return merged;
    }

    /** Returns the file that has most of the cluster's classes and of this container's names for them, or null if none fits the cluster. */
    final @Nullable S closest(List<S> files, S cluster) {
        return files.stream()
                .filter(file -> fits(file, cluster))
                .max(Comparator.comparingInt(file -> table.codecs().stream()
                        .mapToInt(keys -> String.join(",", keys.classes(file)).length())
                        .sum()))
                .orElse(null);
    }

    private boolean fits(S file, S cluster) {
        try {
            return table.codecs().stream().allMatch(keys -> keys.codec(file).equals(keys.codec(cluster)))
                    && merge(file, cluster, "").equals(cluster);
        } catch (ConfigurationException _) {
            return false;
        }
    }

    /**
     * Creates one bundle's codec. Its class list comes from the file if there is one, so that a bundle with a shorter list
     * than the cluster's still works.
     *
     * @param index 1 for the values of a map, otherwise 0
     */
    final Codec<?> codec(int index, S settings, @Nullable S file, CodecSource codecs) {
        CodecKeys<S> keys = table.codecs().get(index);
        S classSource = file != null && keys.codec(file).equals(keys.codec(settings)) ? file : settings;
        return codecs.codec(
                keys.codec(settings),
                keys.classes(classSource),
                index + 1 < table.codecs().size());
    }

    /** Returns the name of the topic that the object is or subscribes to, or null. */
    @Nullable
    String topic(S settings) {
        return null;
    }

    /** Returns the name of the object's dead-letter queue, or null. */
    @Nullable
    String deadLetters(S settings) {
        return null;
    }

    /**
     * Opens the object on a node, with codecs for one bundle.
     *
     * @throws CodecException if the settings name a class that is not visible to the bundle
     */
    abstract Object open(NGridNode node, S settings, @Nullable S file, CodecSource codecs);

    /** Creates the object in the cluster or extends its classes. Blocks until the cluster responds. */
    abstract void create(NGridNode node, S settings);

    /** Returns the error to report for a rejected creation. */
    ConfigurationException explain(S settings, ConfigurationException rejection) {
        return rejection;
    }

    /** Whether the cluster has rejected a call because the queue was deleted. */
    static boolean isDeletion(String queue, ConfigurationException rejection) {
        return rejection.getCause() instanceof QueueDeletedException deleted
                && deleted.queue().equals(queue);
    }

    /** The options of a shell command that give a queue a codec and its classes. */
    static String codecOptions(String codec, List<String> classes) {
        return "--codec " + codec
                + (classes.isEmpty() ? "" : " --classes '" + String.join(",", ClassEntry.stored(classes)) + "'");
    }

    /** Returns the codecs and classes of the file that are not in effect. The node reports the other settings. */
    final SettingsDiff differences(S file, S effective) {
        return SettingsDiff.ofCodecs(table, file, effective);
    }

    /** Returns the settings as the cluster records them, without the class renames declared in the file. */
    final S stored(S settings) {
        S stored = settings;
        for (CodecKeys<S> keys : table.codecs()) {
            stored = keys.classes().with(stored, ClassEntry.stored(keys.classes(settings)));
        }
        return stored;
    }

    /** Returns the longer of two class lists, using the recorded names. One list must be a prefix of the other. */
    final List<String> merge(
            String name, Setting<S, ?> setting, List<String> file, List<String> cluster, String source) {
        for (int i = 0; i < Math.min(file.size(), cluster.size()); i++) {
            ClassEntry entry = ClassEntry.of(file.get(i));
            if (!entry.isStoredAs(cluster.get(i))) {
                throw new ConfigurationException(
                        source + ": " + setting.key() + " has " + entry.stored() + " at position " + (i + 1)
                                + ", where the cluster has " + cluster.get(i)
                                + ", so calls from this container fail; allowed: the cluster's list, optionally followed by more classes;"
                                + " for a class that was renamed or moved: " + cluster.get(i) + " = " + entry.local()
                                + "; to correct the cluster's list while " + SettingsDiff.unused(label()) + ": "
                                + SettingsDiff.command(label(), name, setting, file));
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
            super(Settings.QUEUE, DistributedQueue.class);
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
        @Nullable
        QueueSettings find(NGridNode node, String name) {
            return Names.isTopic(name) || Names.isTemporary(name)
                    ? null
                    : node.queueSettings(name).orElse(null);
        }

        @Override
        Object open(NGridNode node, QueueSettings settings, @Nullable QueueSettings file, CodecSource codecs) {
            return node.queue(stored(settings), codec(0, settings, file, codecs));
        }

        @Override
        @Nullable
        String topic(QueueSettings settings) {
            return settings.deliveries().topic();
        }

        @Override
        String deadLetters(QueueSettings settings) {
            return Objects.requireNonNullElse(settings.deliveries().deadLetters(), settings.name() + ".dlq");
        }

        /** Replaces the cluster's advice for a deleted subscription, because its command would create a plain queue of strings. */
        @Override
        ConfigurationException explain(QueueSettings settings, ConfigurationException rejection) {
            String name = settings.name();
            return topic(settings) == null || !isDeletion(name, rejection)
                    ? rejection
                    : new ConfigurationException("queue " + name
                            + " was deleted; create it again with ngrid:queue-create --topic "
                            + topic(settings) + " " + codecOptions(settings.codec(), settings.classes()) + " " + name
                            + " and the file's other settings, or delete the file");
        }

        @Override
        void create(NGridNode node, QueueSettings settings) {
            node.queue(stored(settings), Codecs.bytes()).sizeAsLong(); // any call creates the queue
        }
    }

    private static final class TopicKind extends ObjectKind<TopicSettings> {
        TopicKind() {
            super(Settings.TOPIC, DistributedTopic.class);
        }

        @Override
        Object codecs(TopicSettings settings) {
            return settings.codec();
        }

        @Override
        List<TopicSettings> list(NGridNode node) {
            return node.topics();
        }

        @Override
        @Nullable
        TopicSettings find(NGridNode node, String name) {
            return node.queueSettings(Names.ofTopic(name))
                    .map(Topics::fromQueue)
                    .orElse(null);
        }

        @Override
        Object open(NGridNode node, TopicSettings settings, @Nullable TopicSettings file, CodecSource codecs) {
            return node.topic(stored(settings), codec(0, settings, file, codecs));
        }

        @Override
        String topic(TopicSettings settings) {
            return settings.name();
        }

        @Override
        void create(NGridNode node, TopicSettings settings) {
            // Preparing a part checks the feature level. A read creates the topic and, unlike createTopic, respects a
            // deletion.
            var _ = node.topic(stored(settings), Codecs.bytes()).publishing(new byte[0], OfferOptions.NONE);
            var _ = node.queue(Topics.asQueue(stored(settings)), Codecs.bytes()).sizeAsLong();
        }
    }

    private static final class MapKind extends ObjectKind<MapSettings> {
        MapKind() {
            super(Settings.MAP, DistributedMap.class);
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
        @Nullable
        MapSettings find(NGridNode node, String name) {
            return node.mapSettings(name).orElse(null);
        }

        @Override
        Object open(NGridNode node, MapSettings settings, @Nullable MapSettings file, CodecSource codecs) {
            return node.map(stored(settings), codec(0, settings, file, codecs), codec(1, settings, file, codecs));
        }

        @Override
        void create(NGridNode node, MapSettings settings) {
            node.map(stored(settings), Codecs.bytes(), Codecs.bytes()).sizeAsLong();
        }
    }
}
