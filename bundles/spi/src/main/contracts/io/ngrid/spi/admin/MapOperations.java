package io.ngrid.spi.admin;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Operations on maps. Settings are as in {@link QueueOperations}. Keys are written as {@link #keys} returns them. Changes to the
 * {@link InternalMaps} are refused, except for the removal of a schedule's unreadable state.
 */
public interface MapOperations {
    /**
     * The value of a key.
     *
     * @param version the version of the entry
     * @param ttlMillis the time until it expires; -1 if it never does
     * @param holder the bundle that holds it; empty in plain Java, or if it is not held
     * @param node the node that holds it; empty if it is not held
     */
    record Entry(String key, long version, Content value, long ttlMillis, String holder, String node) {
        /** Describes an entry that is not held. */
        public Entry(String key, long version, Content value, long ttlMillis) {
            this(key, version, value, ttlMillis, "", "");
        }

        /** Names the holder for people, as in {@code shop [7] on node-1}; empty if the entry is not held. */
        public String heldBy() {
            return holder.isEmpty() ? node : holder + " on " + node;
        }
    }

    /** The settings in effect, with defaults filled in, in the order of the manual. */
    Map<String, String> settings(String map);
    /** Creates a map, even if it was deleted. */
    ChangeResult create(String map, Map<String, String> settings);
    /** Changes the given settings and keeps the others. */
    ChangeResult set(String map, Map<String, String> settings);
    /** Deletes a map; without {@code force}, only if it is empty. */
    void delete(String map, boolean force);
    /** Removes all entries, and keeps the map and its settings. */
    void clear(String map);

    /** Lists up to {@code max} keys, as text or hexadecimal. */
    List<String> keys(String map, int max);
    /** Returns an entry for display, or null. */
    @Nullable
    Entry entry(String map, String key);
    /** Returns a value as text or hexadecimal, or null. */
    @Nullable
    String get(String map, String key);
    /** Sets a value with the map's default time to live, and returns the previous one, or null. */
    @Nullable
    String put(String map, String key, String value);
    /** Like {@link #put}, but an existing entry keeps its expiry, or lack of one. */
    @Nullable
    String putKeepingExpiry(String map, String key, String value);

    /**
     * Replaces the value of an entry, which keeps its expiry.
     *
     * @param version the {@link Entry#version} that the caller has read
     * @throws io.ngrid.api.NotExecutedException if the entry has another version, or no longer exists
     * @since 1.10
     */
    void replace(String map, String key, long version, String value);

    /** Removes an entry and returns its value, or null. */
    @Nullable
    String remove(String map, String key);

    /**
     * A page of keys.
     *
     * @param next the position at which the next page starts; empty on the last page
     */
    record KeyPage(List<String> keys, String next) {}

    /**
     * Lists up to 1,000 keys whose text begins with a prefix.
     *
     * @param from empty for the first page, then {@link KeyPage#next}
     * @since 1.5
     */
    KeyPage keys(String map, String prefix, String from, int max);

    /**
     * A page of entries.
     *
     * @param next the position at which the next page starts; empty on the last page
     * @since 1.10
     */
    record EntryPage(List<Entry> entries, String next) {}

    /**
     * Lists the entries of a page of {@link #keys(String, String, String, int) keys}. Values are cut off after
     * {@link QueueOperations#PREVIEW_LENGTH} characters.
     *
     * @since 1.10
     */
    EntryPage entries(String map, String prefix, String from, int max);
}
