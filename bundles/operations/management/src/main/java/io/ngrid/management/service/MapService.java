package io.ngrid.management.service;

import static io.ngrid.spi.settings.Settings.MAP;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Versioned;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.ListBudget;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The map operations of one actor. Keys can be personal data, so the audit trail omits them. */
final class MapService implements MapOperations {
    /** Writes an entry, and returns the previous value. */
    private interface Write {
        byte @Nullable [] to(DistributedMap<byte[], byte[]> map, byte[] key, byte[] value);
    }

    private final NodeView view;
    private final Audit audit;
    private final Catalog catalog;
    private final SettingsLock lock;

    MapService(NodeView view, Audit audit) {
        this.view = view;
        this.audit = audit;
        catalog = new Catalog(view);
        lock = new SettingsLock(view);
    }

    @Override
    public Map<String, String> settings(String map) {
        return SettingsText.of(MAP, catalog.map(map));
    }

    @Override
    public ChangeResult create(String map, Map<String, String> settings) {
        return audit.run(
                "map-create",
                map,
                () -> {
                    requireEditable(map);
                    MapSettings wanted = SettingsText.apply(MAP, settings, MAP.defaults(map));
                    return lock.run(() -> {
                        if (catalog.maps().stream().anyMatch(each -> each.name().equals(map))) {
                            SettingsText.requireSame(MAP, settings(map), wanted, settings);
                            return Simple.EXISTS;
                        }
                        view.managedNode().createMap(wanted);
                        view.statusNow(); // the next request may look for the map in this node's status
                        return Simple.CREATED;
                    });
                },
                ChangeResult::auditText);
    }

    @Override
    public ChangeResult set(String map, Map<String, String> settings) {
        return audit.run(
                        "map-set",
                        map,
                        () -> lock.run(() -> {
                            requireEditable(map);
                            MapSettings current = catalog.map(map);
                            MapSettings next = SettingsText.apply(MAP, settings, current);
                            view.managedNode().changeMap(next);
                            return new SettingsChange(
                                    !next.equals(current), SettingsText.of(MAP, current), SettingsText.of(MAP, next));
                        }),
                        SettingsChange::detail)
                .result();
    }

    @Override
    public void delete(String map, boolean force) {
        audit.run("map-delete", map, () -> {
            requireEditable(map);
            String name = catalog.map(map).name();
            view.managedNode().deleteMap(name, force);
            view.statusNow();
            return "deleted";
        });
    }

    @Override
    public void clear(String map) {
        audit.run("map-clear", map, () -> {
            requireEditable(map);
            DistributedMap<byte[], byte[]> handle = catalog.open(catalog.map(map));
            long size = handle.sizeAsLong();
            handle.clear();
            catalog.publish();
            return "cleared; it held " + Units.count(size, "entry");
        });
    }

    @Override
    public List<String> keys(String map, int max) {
        if (max < 0) {
            throw new IllegalArgumentException("the maximum number of keys must not be negative, but is " + max);
        }
        MapSettings settings = catalog.map(map);
        ListBudget budget = new ListBudget("keys of map " + map);
        return view.mapKeys(map, new byte[0])
                .limit(max)
                .map(key -> budget.add(Contents.text(settings.keyCodec(), key)))
                .toList();
    }

    @Override
    public KeyPage keys(String map, String prefix, String from, int max) {
        return new KeyPages(view, catalog.map(map)).page(prefix, from, max);
    }

    @Override
    public @Nullable Entry entry(String map, String key) {
        MapSettings settings = catalog.map(map);
        byte[] stored = storedKey(settings, key);
        Versioned<byte[]> found = catalog.open(settings).getVersioned(stored);
        byte[] value = found.value();
        return value == null
                ? null
                : new Entry(
                        key,
                        found.version(),
                        Contents.show(
                                settings.valueCodec(),
                                value,
                                () -> view.describeValue(map, value),
                                QueueOperations.CONTENT_LENGTH),
                        ttlMillis(map, stored, found.version()));
    }

    private long ttlMillis(String map, byte[] key, long version) {
        return ((GatewayHost) view.managedNode())
                .gateway()
                .timeToLive(map, key, version)
                .map(Duration::toMillis)
                .orElse(-1L);
    }

    @Override
    public @Nullable String get(String map, String key) {
        MapSettings settings = catalog.map(map);
        return Contents.textOrNull(settings.valueCodec(), catalog.open(settings).get(storedKey(settings, key)));
    }

    @Override
    public @Nullable String put(String map, String key, String value) {
        return put(map, key, value, DistributedMap::put);
    }

    @Override
    public @Nullable String putKeepingExpiry(String map, String key, String value) {
        return put(map, key, value, MapService::mergeKeepingExpiry);
    }

    /** No put takes an {@link Expiry}. A merge returns the given array itself only if its last attempt found no entry. */
    private static byte @Nullable [] mergeKeepingExpiry(DistributedMap<byte[], byte[]> map, byte[] key, byte[] value) {
        AtomicReference<byte[]> previous = new AtomicReference<>();
        byte[] written = map.merge(
                key,
                value,
                (current, next) -> {
                    previous.set(current);
                    return next.clone();
                },
                Expiry.KEEP);
        return written == value ? null : previous.get();
    }

    private @Nullable String put(String map, String key, String value, Write write) {
        MapSettings settings = catalog.map(map);
        return audit.run(
                        "map-put",
                        map,
                        () -> {
                            requireEditable(map);
                            return Optional.ofNullable(write.to(
                                    catalog.open(settings),
                                    encodeKey(settings, key),
                                    Contents.encode("map " + map + ", for its values,", settings.valueCodec(), value)));
                        },
                        previous -> previous.isPresent() ? "replaced an entry" : "added an entry")
                .map(previous -> Contents.text(settings.valueCodec(), previous))
                .orElse(null);
    }

    @Override
    public @Nullable String remove(String map, String key) {
        MapSettings settings = catalog.map(map);
        return audit.run(
                        "map-remove",
                        map,
                        () -> Optional.ofNullable(catalog.open(settings).remove(encodeKey(settings, key))),
                        previous -> previous.isPresent() ? "removed an entry" : "there was no such entry")
                .map(previous -> Contents.text(settings.valueCodec(), previous))
                .orElse(null);
    }

    /** Removing one key remains possible, because it repairs a schedule whose state cannot be read. */
    private static void requireEditable(String map) {
        if (map.equals(Schedules.MAP)) {
            throw new IllegalArgumentException(
                    "map " + map + " holds the state of all schedules, and changing it could repeat their occurrences;"
                            + " use ngrid:schedule-pause, ngrid:schedule-run or ngrid:schedule-delete instead");
        }
    }

    private byte[] encodeKey(MapSettings map, String key) {
        Contents.requireText("map " + map.name() + ", for its keys,", map.keyCodec());
        return storedKey(map, key);
    }

    private byte[] storedKey(MapSettings map, String key) {
        return Contents.key(map, key, form -> catalog.open(map).containsKey(form));
    }
}
