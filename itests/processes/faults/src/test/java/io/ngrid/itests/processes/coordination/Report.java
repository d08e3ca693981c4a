package io.ngrid.itests.processes.coordination;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A map that the bundle reports to the test, as a file of changes in the container's base directory. */
public enum Report {
    /** The map {@code registry}, as a listener has received it. */
    REGISTRY,
    /** The map {@code counts}, as a listener has received it. */
    COUNTS,
    /** The payments whose offers were acknowledged. */
    OFFERED;

    private static final String CLEAR = "*";

    static Path base() {
        return Path.of(System.getProperty("karaf.base"));
    }

    MapSubscription follow(DistributedMap<String, String> map) {
        MapEventListener<String, String> listener = new MapEventListener<>() {
            @Override
            public void onChange(MapEvent<String, String> event) {
                put(event.key(), Objects.requireNonNullElse(event.value(), ""));
            }

            @Override
            public void onClear(long index) {
                put(CLEAR, "");
            }
        };
        return map.addListener(listener, MapPosition.START);
    }

    /** An empty value removes the key. A kill can tear a line, so each has both a start and an end marker. */
    synchronized void put(String key, String value) {
        try {
            Files.writeString(
                    file(base()), "\n" + key + ";" + value + ";", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replays the changes of the container with this base directory. */
    public Map<String, String> read(Path base) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        for (String line : Files.exists(file(base)) ? Files.readAllLines(file(base)) : List.<String>of()) {
            String[] fields = line.split(";", -1);
            if (fields.length < 3) {
                continue;
            }
            if (fields[0].equals(CLEAR)) {
                entries.clear();
            } else if (fields[1].isEmpty()) {
                entries.remove(fields[0]);
            } else {
                entries.put(fields[0], fields[1]);
            }
        }
        return entries;
    }

    private Path file(Path base) {
        return base.resolve(name() + ".report");
    }
}
