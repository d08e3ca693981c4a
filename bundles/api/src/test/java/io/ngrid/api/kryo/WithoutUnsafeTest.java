package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the codec reads and writes the same bytes, and prints nothing, in a JVM that denies
 * {@code sun.misc.Unsafe}.
 */
class WithoutUnsafeTest {
    private static final ClassLoader LOADER = WithoutUnsafeTest.class.getClassLoader();
    private static final String DENY = "--sun-misc-unsafe-memory-access=deny";
    private static final String KRYO_WITHOUT_UNSAFE = "-Dkryo.unsafe=false";

    @TempDir
    Path directory;

    @Test
    void matchesGoldenBytes() throws IOException {
        Codec<Object> codec = Codecs.kryo(LOADER, FieldSamples.CLASSES);
        Map<String, Object> samples = FieldSamples.all();
        List<String[]> golden = Samples.readGoldenFile("fields.txt");
        assertThat(golden).hasSameSizeAs(samples.keySet());
        for (String[] line : golden) {
            Object sample = samples.get(line[0]);
            for (int level = 0; level <= 1; level++) {
                byte[] bytes = HexFormat.of().parseHex(line[1 + level]);
                assertThat(codec.encode(sample, level)).as(line[0]).isEqualTo(bytes);
                assertThat(DeepComparison.same(codec.decode(bytes), sample))
                        .as(line[0])
                        .isTrue();
            }
        }
    }

    @Test
    @Tag("hosts")
    @EnabledForJreRange(minVersion = 23)
    void bytesAreUnchangedWhenUnsafeIsDenied() throws Exception {
        assertThat(run(SameBytes.class, DENY)).isEmpty();
    }

    @Test
    void printsNothingByDefault() throws Exception {
        assertThat(run(SameBytes.class)).isEmpty();
        assertThat(run(UsesFieldSerializer.class)).isEmpty();
    }

    @Test
    @Tag("hosts")
    @EnabledForJreRange(minVersion = 24)
    void rejectsClassWhoseEncodingDependsOnUnsafe() throws Exception {
        assertThat(run(BoundString.class, "--sun-misc-unsafe-memory-access=allow"))
                .contains("classes lists " + BoundString.class.getName(), "-Dkryo.unsafe=true");
        assertThat(run(BoundString.class, "--sun-misc-unsafe-memory-access=allow", "-Dkryo.unsafe=true"))
                .isEmpty();
    }

    @Test
    void bytesAreUnchangedWhenKryoAvoidsUnsafe() throws Exception {
        assertThat(run(SameBytes.class, KRYO_WITHOUT_UNSAFE)).isEmpty();
    }

    @Test
    @Tag("hosts")
    @EnabledForJreRange(minVersion = 23)
    void classesOfAnOpenedJdkPackageNeedNoUnsafe() throws Exception {
        assertThat(run(JdkFields.class, DENY, "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED"))
                .isEmpty();
    }

    @Test
    @Tag("hosts")
    @EnabledForJreRange(minVersion = 23)
    void rejectsSerializerThatNeedsUnsafeAndSuggestsOption() throws Exception {
        assertThat(run(UsesFieldSerializer.class, DENY, "-Dkryo.unsafe=true"))
                .contains(
                        "classes lists " + UsesFieldSerializer.class.getName(), "sun.misc.Unsafe", KRYO_WITHOUT_UNSAFE);
        assertThat(run(UsesFieldSerializer.class, DENY, KRYO_WITHOUT_UNSAFE)).isEmpty();
    }

    @Test
    void rejectsSuperclassWithInaccessibleFields() {
        assertThatThrownBy(() -> Codecs.kryo(LOADER, JdkFields.class))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("java.util.concurrent.atomic");
    }

    /** Returns what the program printed, including any exception. */
    private String run(Class<?> main, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(
                List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), main.getName()));
        Path output = directory.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        // The JVM prints a notice for each of these variables.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("process exited")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output) + (process.exitValue() == 0 ? "" : "exit " + process.exitValue());
    }

    static final class SameBytes {
        public static void main(String[] arguments) throws IOException {
            new WithoutUnsafeTest().matchesGoldenBytes();
            new Level0FormatTest().matchesGoldenBytesOfFirstRelease();
            new Level1FormatTest().matchesGoldenBytes();
        }
    }

    static final class JdkFields extends AtomicInteger {
        private static final long serialVersionUID = 1L;

        public static void main(String[] arguments) {
            Codec<AtomicInteger> codec = Codecs.kryo(LOADER, JdkFields.class, AtomicInteger.class);
            JdkFields counter = new JdkFields();
            counter.set(7);
            assertThat(codec.decode(codec.encode(counter, 0))).hasValue(7);
            assertThat(codec.decode(codec.encode(new AtomicInteger(8), 0))).hasValue(8);
        }
    }

    @DefaultSerializer(FieldSerializer.class)
    static final class BoundString {
        @FieldSerializer.Bind(canBeNull = false)
        String text = "";

        public static void main(String[] arguments) {
            Codecs.kryo(LOADER, UsesFieldSerializer.class);
            Codecs.kryo(LOADER, BoundString.class);
        }
    }

    @DefaultSerializer(FieldSerializer.class)
    static final class UsesFieldSerializer {
        private int number;

        public static void main(String[] arguments) {
            Codec<UsesFieldSerializer> codec = Codecs.kryo(LOADER, UsesFieldSerializer.class);
            UsesFieldSerializer object = new UsesFieldSerializer();
            object.number = 7;
            assertThat(codec.decode(codec.encode(object, 1)).number).isEqualTo(7);
        }
    }
}
