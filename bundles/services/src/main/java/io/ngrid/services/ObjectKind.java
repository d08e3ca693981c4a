package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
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

    private final SettingsTable<S> table;
    private final Class<?> service;

    private ObjectKind(SettingsTable<S> table, Class<?> service) {
        this.table = table;
        this.service = service;
    }

    /** Returns "queue" or "map". */
    final String label() {
        return table.kind();
    }

    final Class<?> service() {
        return service;
    }

    final String name(S settings) {
        return table.name(settings);
    }

    /** The value of the service property ngrid.codec. */
    abstract Object codecs(S settings);

    /** Returns the settings of all objects of this kind that the node knows. */
    abstract List<S> list(NGridNode node);

    /** Returns the node's settings for one object, or null. It searches the whole list. */
    final @Nullable S find(NGridNode node, String name) {
        return list(node).stream()
                .filter(settings -> name(settings).equals(name))
                .findAny()
                .orElse(null);
    }

    /**
     * Merges the settings of a file with those of the cluster. The cluster's take precedence, except that the file may
     * extend a class list and specify optional settings that the cluster lacks.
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
        for (Setting<S, ?> setting : table.optional()) {
            if (setting.role() == Role.OPTIONAL && setting.get(cluster) == null) {
                merged = setting.with(merged, setting.get(file));
            }
        }
        return merged;
    }

    /**
     * Opens the object on a node, with codecs for one bundle. Class lists come from the file if there is one, so that a
     * bundle with a shorter list than the cluster's still works.
     *
     * @throws CodecException if the settings name a class that is not visible to the bundle
     */
    abstract Object open(NGridNode node, S settings, @Nullable S file, CodecSource codecs);

    /** Creates the object in the cluster or extends its classes. Blocks until the cluster responds. */
    abstract void create(NGridNode node, S settings);

    /** Returns the settings of the file that are not in effect. */
    final SettingsDiff differences(S file, S effective) {
        return SettingsDiff.of(table, file, effective);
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
                                + "; to correct the cluster's list while the " + label() + " is empty: "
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
        Object open(NGridNode node, QueueSettings settings, @Nullable QueueSettings file, CodecSource codecs) {
            QueueSettings classSource = file != null && file.codec().equals(settings.codec()) ? file : settings;
            return node.queue(stored(settings), codecs.codec(settings.codec(), classSource.classes(), false));
        }

        @Override
        void create(NGridNode node, QueueSettings settings) {
            node.queue(stored(settings), Codecs.bytes()).sizeAsLong(); // any call creates the queue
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
    }
}
