package io.ngrid.node.command;

import static java.util.Collections.emptyMap;

import io.ngrid.spi.ReplayLevels;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers of the declarations of one queue, topic or map [Q57]. Values are texts that are only compared, and
 * the empty one stands for a deleted key. Immutable.
 *
 * @param unrecordedBelow a command may have changed the settings below this feature level before the record began; 0 if the record is as
 *     old as its object
 * @param keys the history of each key that has been declared, or changed by a command
 * @param declarers ordered by their latest declaration, the most recent one last
 */
public record DeclarationRecord(int unrecordedBelow, Map<String, History> keys, List<Declarer> declarers) {
    public static final DeclarationRecord EMPTY = new DeclarationRecord(0, emptyMap(), List.of());

    /**
     * The history of one key.
     *
     * @param commanded whether a command has changed it. From feature level 16, an edit that changes the value clears this
     * @param applied the declared value that was applied last; null if none has been
     * @param known the values that were declared most recently, the latest one last
     */
    public record History(boolean commanded, @Nullable String applied, List<String> known) {
        public static final History NONE = new History(false, null, List.of());
    }

    /**
     * The values that one source has declared, by key.
     *
     * @param run see {@link Declaration#run}
     * @param isFirstRun whether the record has no earlier run of this source
     * @param previous the values of the last earlier run that has declared the key
     * @param refused the edits that the cluster has refused or deferred, and that a retry can still apply
     */
    public record Declarer(
            String name,
            @Nullable UUID run,
            boolean isFirstRun,
            Map<String, List<String>> current,
            Map<String, List<String>> previous,
            Map<String, String> refused) {
        public Declarer {
            current = sorted(current);
            previous = sorted(previous);
            refused = sorted(refused);
        }

        public List<String> current(String key) {
            return current.getOrDefault(key, List.of());
        }

        public List<String> previous(String key) {
            return previous.getOrDefault(key, List.of());
        }

        /** The values of a key in the last run that has declared it, whether they have applied or not. */
        public List<String> latest(String key) {
            String waiting = refused.get(key);
            if (waiting != null && (run == null || !current.containsKey(key))) {
                return List.of(waiting);
            }
            return current.getOrDefault(key, previous(key));
        }
    }

    public DeclarationRecord {
        keys = sorted(keys);
        declarers = List.copyOf(declarers);
    }

    /** Equal records must have equal bytes. */
    private static <V> Map<String, V> sorted(Map<String, V> map) {
        return map.isEmpty() ? emptyMap() : Collections.unmodifiableMap(new TreeMap<>(map));
    }

    public History history(String key) {
        return keys.getOrDefault(key, History.NONE);
    }

    /** The estimated heap that it retains [Q33]. */
    public long memoryBytes() {
        long bytes = keys.isEmpty() && declarers.isEmpty() ? 0 : 200;
        for (History history : keys.values()) {
            bytes += 200 + memoryBytes(history.known());
        }
        for (Declarer declarer : declarers) {
            bytes += 150 + declarer.name().length() + 250L * declarer.refused().size();
            for (Map<String, List<String>> run : List.of(declarer.current(), declarer.previous())) {
                bytes += run.isEmpty() ? 0 : 80;
                for (List<String> values : run.values()) {
                    bytes += 120 + memoryBytes(values);
                }
            }
        }
        return bytes;
    }

    private static long memoryBytes(List<String> values) {
        return values.stream().mapToLong(value -> 48 + value.length()).sum();
    }

    /** The same record for an object that has existed at a feature level without records. */
    public DeclarationRecord unrecordedAt(int level) {
        return new DeclarationRecord(level + 1, keys, declarers);
    }

    /**
     * The record of an object that a restore has created. Data from before the first records has none, and any of its values may be an operator's.
     *
     * @param level the feature level of the saved data
     */
    public static DeclarationRecord restored(int level, DeclarationRecord saved, DeclarationRecord created) {
        return level < ReplayLevels.DECLARATIONS ? created.unrecordedAt(level) : saved;
    }

    public void write(ByteWriter out) {
        out.varint(unrecordedBelow);
        write(out, keys, (to, history) -> {
            to.bool(history.commanded());
            to.optionalString(history.applied());
            to.strings(history.known());
        });
        out.varint(declarers.size());
        for (Declarer declarer : declarers) {
            out.string(declarer.name());
            Declaration.writeRun(out, declarer.run());
            out.bool(declarer.isFirstRun());
            write(out, declarer.current(), ByteWriter::strings);
            write(out, declarer.previous(), ByteWriter::strings);
            write(out, declarer.refused(), ByteWriter::string);
        }
    }

    private static <V> void write(ByteWriter out, Map<String, V> map, BiConsumer<ByteWriter, V> value) {
        out.varint(map.size());
        map.forEach((key, each) -> {
            out.string(key);
            value.accept(out, each);
        });
    }

    /**
     * Reads a record.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static DeclarationRecord read(ByteReader in) {
        return new DeclarationRecord(
                in.integer(),
                read(in, from -> new History(from.bool(), from.optionalString(), from.strings())),
                in.list(
                        in.varint(),
                        from -> new Declarer(
                                from.string(),
                                Declaration.readRun(from),
                                from.bool(),
                                read(from, ByteReader::strings),
                                read(from, ByteReader::strings),
                                read(from, ByteReader::string))));
    }

    private static <V> Map<String, V> read(ByteReader in, Function<ByteReader, V> value) {
        Map<String, V> map = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            map.put(in.string(), value.apply(in));
        }
        return map;
    }
}
