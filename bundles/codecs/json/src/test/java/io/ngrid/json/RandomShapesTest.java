package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles random beans and records, and requires that each object is either rejected or decoded with the same state. */
class RandomShapesTest {
    private static final long SEED = Long.getLong("ngrid.test.seed", new Random().nextLong());
    private static final int OBJECTS_PER_CLASS = 12;

    @TempDir
    Path directory;

    private int accepted;
    private int rejected;
    private int acceptedKeys;

    @Test
    @Tag("faults")
    void noShapeChangesSilently() throws Exception {
        check(SEED, 120);
    }

    @Test
    @Tag("proof")
    void noShapeChangesSilentlyWithMoreSeeds() throws Exception {
        for (int i = 1; i <= 10; i++) {
            check(SEED + i, 200);
        }
    }

    private void check(long seed, int count) throws Exception {
        RandomShapes shapes = new RandomShapes(seed, count);
        Random random = new Random(seed);
        try (URLClassLoader loader = compile(shapes.source, Files.createTempDirectory(directory, "shapes"))) {
            for (RandomShapes.Type shape : shapes.classes) {
                @SuppressWarnings("unchecked")
                Class<Object> type = (Class<Object>) loader.loadClass("Shapes$" + shape.name());
                List<Object> objects = new ArrayList<>();
                for (int i = 0; i < OBJECTS_PER_CLASS; i++) {
                    objects.add(type.getMethod("create", Random.class).invoke(null, random));
                }
                int start = shapes.source.indexOf(" " + shape.name() + (type.isRecord() ? "(" : " implements"));
                String context =
                        "seed " + seed + ":" + shapes.source.substring(start, shapes.source.indexOf("\n}", start));
                Codec<Object> codec = JsonCodecs.of(type);
                checkValues(codec, objects, shape.regular(), context);
                checkKeys(codec.forKeys(), objects, context);
            }
        }
        assertThat(List.of(accepted, rejected, acceptedKeys)).allMatch(objects -> objects > count / 2);
    }

    private static URLClassLoader compile(CharSequence source, Path output) throws Exception {
        Path file = Files.writeString(output.resolve("Shapes.java"), source);
        Path annotations = Path.of(JsonIgnore.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", annotations.toString(), file.toString());
        assertThat(status).as(errors.toString(UTF_8)).isZero();
        return new URLClassLoader(new URL[] {output.toUri().toURL()}, RandomShapesTest.class.getClassLoader());
    }

    private void checkValues(Codec<Object> codec, List<Object> objects, boolean regular, String context) {
        for (Object object : objects) {
            String state = state(object);
            byte[] bytes;
            try {
                bytes = codec.encode(object);
            } catch (CodecException e) {
                assertThat(regular).as("%s%n%s", e, context).isFalse();
                assertThat(e).as(context).hasMessageMatching("(?s).*(at /|SubC\\d+ would be).*");
                rejected++;
                continue;
            }
            assertThat(state(codec.decode(bytes))).as(context).isEqualTo(state);
            accepted++;
        }
    }

    private void checkKeys(Codec<Object> codec, List<Object> objects, String context) {
        List<Object> keys = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        for (Object key : objects) {
            String text;
            try {
                text = new String(codec.encode(key), UTF_8);
            } catch (CodecException e) {
                continue; // KeysTest covers the keys that must be accepted
            }
            Object copy = codec.decode(text.getBytes(UTF_8));
            assertThat(state(copy)).as(context).isEqualTo(state(key));
            boolean byValue = copy.equals(codec.decode(text.getBytes(UTF_8)));
            for (int i = 0; i < keys.size(); i++) {
                if (byValue || key.equals(keys.get(i))) {
                    assertThat(text.equals(texts.get(i)))
                            .as("%s and %s, %s", text, texts.get(i), context)
                            .isEqualTo(key.equals(keys.get(i)));
                }
            }
            keys.add(key);
            texts.add(text);
            acceptedKeys++;
        }
    }

    /** Describes a value without the codec's comparison. */
    private static String state(Object value) {
        if (value == null) {
            return "null";
        } else if (value instanceof Supplier<?> shape) {
            return value.getClass().getName() + state(Arrays.asList((Object[]) shape.get()));
        } else if (value instanceof Collection<?> elements) {
            return (value instanceof Set<?> ? "set" : "list")
                    + elements.stream().map(RandomShapesTest::state).toList();
        } else if (value instanceof Map<?, ?> map) {
            return "map" + state(List.copyOf(map.keySet())) + state(new ArrayList<>(map.values()));
        } else if (value instanceof Optional<?> optional) {
            return "optional " + optional.map(RandomShapesTest::state);
        } else if (value instanceof Number number && !(value instanceof BigDecimal)) {
            return "number " + number;
        } else if (value instanceof int[] array) {
            return Arrays.toString(array);
        }
        return value.getClass().getName() + " " + (value instanceof Date date ? date.toInstant() : value);
    }
}
