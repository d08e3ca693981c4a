package io.ngrid.management.operations;

import static io.ngrid.spi.settings.Settings.MAP;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.api.Versioned;
import io.ngrid.management.content.Catalog;
import io.ngrid.management.content.Contents;
import io.ngrid.management.content.KeyPages;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.InternalMaps;
import io.ngrid.spi.admin.ListBudget;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The map operations of one actor. Keys can be personal data, so the audit trail omits them. */
public final class MapService implements MapOperations {
    /** Writes an entry, and returns the previous value. */
    private interface Write {
        byte @Nullable [] to(DistributedMap<byte[], byte[]> map, byte[] key, byte[] value);
    }

    private final NodeAdmin view;
    private final Audit audit;
    private final Catalog catalog;
    private final SettingsLock lock;

    public MapService(NodeAdmin view, Audit audit) {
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
                        if (catalog.hasMap(map)) {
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
    public EntryPage entries(String map, String prefix, String from, int max) {
        MapSettings settings = catalog.map(map);
        List<Entry> entries = new ArrayList<>();
        String next = new KeyPages(view, settings).visit(prefix, from, max, (key, stored) -> {
            Entry entry = entry(settings, key, stored, view.mapValue(map, stored), QueueOperations.PREVIEW_LENGTH);
            if (entry != null) {
                entries.add(entry);
            }
        });
        return new EntryPage(entries, next);
    }

    @Override
    public @Nullable Entry entry(String map, String key) {
        MapSettings settings = catalog.map(map);
        byte[] stored = storedKey(settings, key);
        return entry(
                settings, key, stored, catalog.open(settings).getVersioned(stored), QueueOperations.CONTENT_LENGTH);
    }

    private @Nullable Entry entry(MapSettings map, String key, byte[] stored, Versioned<byte[]> found, int maxLength) {
        byte[] value = found.value();
        if (value == null) {
            return null;
        }
        Content content =
                Contents.show(map.valueCodec(), value, () -> view.describeValue(map.name(), value), maxLength);
        GatewayNode replica = ((GatewayHost) view.managedNode()).gateway();
        long ttlMillis = replica.timeToLive(map.name(), stored, found.version())
                .map(Duration::toMillis)
                .orElse(-1L);
        return replica.holder(map.name(), stored)
                .map(holder -> new Entry(key, found.version(), content, ttlMillis, holder.application(), holder.node()))
                .orElseGet(() -> new Entry(key, found.version(), content, ttlMillis));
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
    public void replace(String map, String key, long version, String value) {
        MapSettings settings = catalog.map(map);
        audit.run("map-put", map, () -> {
            requireEditable(map);
            if (version < 1) {
                throw new IllegalArgumentException(
                        "version " + version + " is not allowed; allowed: the version of the entry that you have read");
            }
            byte[] encoded = Contents.encode("map " + map + ", for its values,", settings.valueCodec(), value);
            if (!catalog.open(settings).replaceIfVersion(encodeKey(settings, key), version, encoded, Expiry.KEEP)) {
                throw new NotExecutedException("not executed: the entry has changed, expired or been removed since"
                        + " you read it; read it again, and then repeat your change");
            }
            return "replaced an entry";
        });
    }

    @Override
    public @Nullable String remove(String map, String key) {
        MapSettings settings = catalog.map(map);
        String removed = map.equals(Schedules.MAP)
                ? "removed the unreadable state of schedule " + Printable.value(key)
                : "removed an entry";
        return audit.run(
                        "map-remove",
                        map,
                        () -> Optional.ofNullable(remove(settings, key)),
                        previous -> previous.isPresent() ? removed : "there was no such entry")
                .map(previous -> Contents.text(settings.valueCodec(), previous))
                .orElse(null);
    }

    private byte @Nullable [] remove(MapSettings map, String key) {
        if (map.name().equals(Schedules.MAP)) {
            return removeUnreadableSchedule(map, key);
        }
        requireEditable(map.name());
        return catalog.open(map).remove(encodeKey(map, key));
    }

    /** The schedule commands cannot delete such a state, because they have to read it. */
    private byte @Nullable [] removeUnreadableSchedule(MapSettings map, String schedule) {
        DistributedMap<byte[], byte[]> states = catalog.open(map);
        byte[] key = encodeKey(map, schedule);
        for (byte[] state = states.get(key); state != null; state = states.get(key)) {
            if (view.canReadSchedule(schedule, state)) {
                throw refusal(map.name());
            }
            if (states.remove(key, state)) { // unless a node has replaced it meanwhile
                return state;
            }
        }
        return null;
    }

    private static void requireEditable(String map) {
        if (InternalMaps.contains(map)) {
            throw refusal(map);
        }
    }

    private static IllegalArgumentException refusal(String map) {
        InternalMaps.Protection protection = InternalMaps.protection(map).orElseThrow();
        return new IllegalArgumentException(
                "map " + map + " " + protection.against("changing") + "; " + protection.alternative());
    }

    private byte[] encodeKey(MapSettings map, String key) {
        Contents.requireText("map " + map.name() + ", for its keys,", map.keyCodec());
        return storedKey(map, key);
    }

    private byte[] storedKey(MapSettings map, String key) {
        return Contents.key(map, key, form -> catalog.open(map).containsKey(form));
    }
}
