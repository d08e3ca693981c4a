package io.ngrid.architecture.values;

import io.ngrid.api.Expiry;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Schedule;
import io.ngrid.spi.view.Selection;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value of each promised record on the class path. It also runs with the jars of each release from 1.9.0. */
final class Samples {
    /** The packages and types that {@code PromisedApiIT} compares. */
    private static final Pattern PROMISED = Pattern.compile("io\\.ngrid\\.((api|management|spi\\.view|amqp|testing"
            + "|jms\\.client)\\.|node\\.NGrid(Nodes|Backups)|storage\\.(NQueue|QueueReport|SalvageReport|Element\\b)"
            + "|spi\\.storage\\.StorageReport)[^.]*");

    /** The components whose constructors refuse the value that their type alone would give. */
    private static final Map<String, Object> VALIDATED = Map.of(
            "NGridConfig.electionTimeout", Duration.ofMinutes(1),
            "NGridConfig.sessionTimeout", Duration.ofHours(1),
            "NGridConfig.replicationLagMax", 1L << 20,
            "NGridConfig.snapshotRate", 1L << 21,
            "NGridConfig.mapsMemoryMax", 1L << 22);

    private static final Map<Class<?>, Object> CONSTANTS = Map.ofEntries(
            Map.entry(boolean.class, true),
            Map.entry(Boolean.class, true),
            Map.entry(byte[].class, new byte[] {1, 2, 3}),
            Map.entry(UUID.class, new UUID(1, 2)),
            Map.entry(ZoneId.class, ZoneId.of("Europe/Berlin")),
            Map.entry(OptionalLong.class, OptionalLong.of(7)),
            Map.entry(Expiry.class, new Expiry(Duration.ofMinutes(1), false)),
            Map.entry(Selection.class, new Selection("queue", null, "as")),
            Map.entry(HeaderFilter.class, HeaderFilter.parse("region=eu")),
            Map.entry(OfferOptions.class, OfferOptions.NONE.withOrderingKey("ann")));

    /** Only one of the codecs can store these, so each record that has one gets a second, bare sample without it. */
    private static final Set<Class<?>> ONE_CODEC_ONLY = Set.of(HeaderFilter.class, OfferOptions.class, Path.class);

    /** An application's type, which has records of the API in each kind of container. */
    record Plan(Schedule first, List<Schedule> all, Map<String, Schedule> byUser, Optional<Schedule> next) {}

    private Samples() {}

    /** Returns the samples by their names, which start with the name of the class. */
    static Map<String, Object> all() throws IOException, ReflectiveOperationException {
        Map<String, Object> samples = new TreeMap<>();
        for (String name : promisedClasses()) {
            Class<?> type = Class.forName(name, false, Samples.class.getClassLoader());
            if (type.isRecord() && Modifier.isPublic(type.getModifiers())) {
                Object full = Objects.requireNonNull(value(type, name, 0, Set.of()));
                Object bare = Objects.requireNonNull(value(type, name, 0, ONE_CODEC_ONLY));
                samples.put(name, full);
                if (!Golden.stateOf(bare).equals(Golden.stateOf(full))) {
                    samples.put(name + " bare", bare);
                }
            }
        }
        Schedule daily = Schedule.of("report", "30 2 * * *", ZoneId.of("Europe/Berlin"));
        Schedule hourly = Schedule.of("sweep", "0 * * * *", ZoneOffset.UTC);
        samples.put(
                Plan.class.getName(),
                new Plan(daily, List.of(daily, hourly), Map.of("ann", hourly), Optional.of(daily)));
        return samples;
    }

    private static List<String> promisedClasses() throws IOException {
        List<String> names = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                names.addAll(promisedClasses(path));
            } else if (Files.exists(path) && String.valueOf(path.getFileName()).startsWith("ngrid-")) {
                try (FileSystem jar = FileSystems.newFileSystem(path)) {
                    names.addAll(promisedClasses(jar.getPath("/")));
                }
            }
        }
        return names;
    }

    private static List<String> promisedClasses(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replaceFirst("\\.class$", "").replaceAll("[/\\\\]", "."))
                    .filter(PROMISED.asMatchPredicate())
                    .toList();
        }
    }

    private static Object record(Class<?> type, Set<Class<?>> omitted) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            Object validated = VALIDATED.get(type.getSimpleName() + "." + name);
            values[i] = validated != null ? validated : value(components[i].getGenericType(), name, i + 1, omitted);
            types[i] = components[i].getType();
        }
        return type.getConstructor(types).newInstance(values);
    }

    /** Neighbouring components get different values, so that a mix-up shows. */
    private static @Nullable Object value(Type type, String name, int number, Set<Class<?>> omitted)
            throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Object element = value(arguments[arguments.length - 1], name, number, omitted);
            if (generic.getRawType() == List.class) {
                return element == null ? List.of() : List.of(element);
            } else if (generic.getRawType() == Map.class) {
                return element == null ? Map.of() : Map.of("key", element);
            }
            return value(generic.getRawType(), name, number, omitted);
        }
        if (!(type instanceof Class<?> raw) || raw == String.class) {
            return name;
        } else if (omitted.contains(raw)) {
            return null;
        } else if (CONSTANTS.containsKey(raw)) {
            return CONSTANTS.get(raw);
        } else if (raw == int.class || raw == Integer.class) {
            return number;
        } else if (raw == long.class || raw == Long.class) {
            return (long) number;
        } else if (raw == double.class) {
            return number + 0.5;
        } else if (raw == Duration.class) {
            return Duration.ofSeconds(number);
        } else if (raw == Path.class) {
            return Path.of("/", name);
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[raw.getEnumConstants().length - 1];
        } else if (raw.isRecord()) {
            return record(raw, omitted);
        } else if ((raw.isInterface() && raw.getName().startsWith("io.ngrid."))
                || Throwable.class.isAssignableFrom(raw)) {
            return null; // it has no public implementation that a codec could store
        }
        throw new IllegalStateException("There is no sample of " + raw + ". Add one to Samples.CONSTANTS.");
    }
}
