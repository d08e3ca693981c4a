package io.ngrid.architecture.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Schedule;
import io.ngrid.api.Schedule.Dialect;
import io.ngrid.architecture.values.Golden.Form;
import io.ngrid.architecture.values.Samples.Plan;
import io.ngrid.json.JsonCodecs;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.Stability;
import io.ngrid.testing.TestNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The public records that an application has stored with an earlier release stay readable and writable. */
class StoredValuesTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/stored-values");
    private static final Schedule UNIX = Schedule.of("report", "30 2 * * *", ZoneId.of("Europe/Berlin"));
    private static final Schedule QUARTZ =
            Schedule.of("report", "0 30 2 ? * 1", ZoneId.of("Europe/Berlin")).withDialect(Dialect.QUARTZ);

    /** What the components that a record has gained are in older values, unless they are 0, false or empty. */
    private static final List<String> DEFAULTS = List.of(
            "/dialect=UNIX",
            "/dialect=unix",
            "/backups/ageMillis=-1",
            "/batchMax=null",
            "/batchWait=null",
            "/extras/job=null");

    private static final List<Golden> GOLDEN = new ArrayList<>();
    private static Map<String, Object> samples = Map.of();

    @BeforeAll
    static void load() throws Exception {
        String release = System.getProperty("ngrid.values");
        if (release != null) {
            Golden.write(DIRECTORY.resolve(release + ".txt"));
        }
        samples = Samples.all();
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                GOLDEN.addAll(Golden.read(file));
            }
        }
    }

    /** Most records are equal in several releases, and need only one check. */
    static Collection<Golden> golden() {
        Map<List<Object>, Golden> distinct = new LinkedHashMap<>();
        for (Golden each : GOLDEN) {
            Map<Form, ByteBuffer> forms = new EnumMap<>(Form.class);
            each.forms().forEach((form, bytes) -> forms.put(form, ByteBuffer.wrap(bytes)));
            distinct.putIfAbsent(List.of(each.name(), each.state(), each.classes(), forms), each);
        }
        return distinct.values();
    }

    private static Golden golden(String release, Class<?> type) {
        return GOLDEN.stream()
                .filter(each -> each.release().equals(release) && each.name().equals(type.getName()))
                .findFirst()
                .orElseThrow();
    }

    private static byte[] bytes(String release, Class<?> type, Form form) {
        return Objects.requireNonNull(golden(release, type).forms().get(form));
    }

    private static List<String> paths(List<String> state) {
        return state.stream().map(each -> each.substring(0, each.indexOf('='))).toList();
    }

    @Test
    void everyRecordAndComponentHasAGoldenValue() throws Exception {
        assertThat(samples.keySet())
                .containsAll(GOLDEN.stream().map(Golden::name).toList());
        List<String> missing = new ArrayList<>();
        for (Map.Entry<String, Object> sample : samples.entrySet()) {
            List<String> paths = paths(Golden.stateOf(sample.getValue()));
            if (GOLDEN.stream()
                    .noneMatch(each -> each.name().equals(sample.getKey())
                            && paths(each.state()).containsAll(paths))) {
                missing.add(sample.getKey());
            }
        }
        assertThat(missing)
                .as("records that are new or have a new component; follow \"Add a public record or component\" in"
                        + " docs/internals/recipes.md")
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("golden")
    void aStoredValueIsReadAndWrittenBack(Golden golden) throws Exception {
        for (Map.Entry<Form, byte[]> stored : golden.forms().entrySet()) {
            Codec<Object> codec = golden.codec(stored.getKey());
            Object value = codec.decode(stored.getValue());
            List<String> state = Golden.stateOf(value);
            assertThat(state).as("%s", stored.getKey()).containsAll(golden.state());
            List<String> gained = new ArrayList<>(state);
            gained.removeAll(golden.state());
            assertThat(gained)
                    .as("the components that %s lacks", stored.getKey())
                    .allMatch(each -> each.matches(".*=(0|0\\.0|false|\\[]|\\{}|)")
                            || DEFAULTS.stream().anyMatch(each::endsWith));

            byte[] written = codec.encode(value);
            assertThat(Golden.stateOf(codec.decode(written))).isEqualTo(state);
            if (gained.isEmpty()) {
                assertThat(written).as("%s", stored.getKey()).isEqualTo(stored.getValue());
            }
        }
    }

    /** A node fills the new components of its views, whether or not the program knows them. */
    @ParameterizedTest
    @MethodSource("golden")
    void aValueOfThisReleaseIsWrittenWithTheFormerClasses(Golden golden) throws Exception {
        // A program that chooses another dialect lists it.
        Object sample = golden.name().equals(Schedule.class.getName())
                ? UNIX
                : Objects.requireNonNull(samples.get(golden.name()));
        for (Form form : golden.forms().keySet()) {
            Codec<Object> codec = golden.codec(form);
            assertThat(Golden.stateOf(codec.decode(codec.encode(sample))))
                    .as("%s", form)
                    .isEqualTo(Golden.stateOf(sample));
        }
    }

    @Test
    void withoutDialectInTheListUnixSchedulesHaveTheBytesOf190() throws Exception {
        for (Form form : List.of(Form.KRYO, Form.KRYO_KEY)) {
            assertThat(golden("1.9.0", Plan.class).codec(form).encode(samples.get(Plan.class.getName())))
                    .isEqualTo(bytes("1.9.0", Plan.class, form));
        }
    }

    @Test
    void anotherDialectNeedsItsClassInTheList() throws Exception {
        Plan plan = new Plan(UNIX, List.of(UNIX, QUARTZ), Map.of(), Optional.empty());
        for (Form form : List.of(Form.KRYO, Form.KRYO_KEY)) {
            Codec<Object> codec = golden("1.9.0", Plan.class).codec(form);
            assertThatThrownBy(() -> codec.encode(plan))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("classes: " + Dialect.class.getName());
        }
    }

    @Test
    void aValueStaysReadableAfterDialectIsAppended() {
        ClassLoader loader = getClass().getClassLoader();
        Codec<Object> before = Codecs.kryo(loader, Schedule.class, Schedule.Missed.class);
        Codec<Object> after = Codecs.kryo(loader, Schedule.class, Schedule.Missed.class, Dialect.class);
        assertThat(after.decode(before.encode(UNIX))).isEqualTo(UNIX);
        assertThatThrownBy(() -> before.decode(after.encode(QUARTZ)))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("class list");
    }

    @Test
    void anUnlistedClassIsStillRefusedInOtherComponents() {
        Codec<Object> codec = Codecs.kryo(getClass().getClassLoader(), Schedule.class);
        assertThatThrownBy(() -> codec.encode(UNIX))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("Schedule$Missed is not registered");
    }

    @Test
    void viewsWithDifferentLayoutsShareAValueInAnyOrder() throws Exception {
        Object calm = Stability.UNDISTURBED;
        Object impaired = Objects.requireNonNull(samples.get(Stability.class.getName()));
        for (Form form : List.of(Form.KRYO, Form.KRYO_KEY)) {
            Codec<Object> codec = golden("1.9.0", Stability.class).codec(form);
            for (List<Object> all : List.of(
                    List.of(calm, impaired, calm, impaired, impaired), List.of(impaired, calm, calm, impaired))) {
                assertThat(codec.decode(codec.encode(all))).isEqualTo(all);
            }
        }
    }

    @Test
    void aListWithOnlySomeOfTheNewClassesLosesNothing() throws Exception {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : golden("1.9.0", NodeReport.class).classes()) {
            classes.add(Class.forName(name));
        }
        classes.addAll(List.of(Impairments.class, Integrity.class));
        Codec<Object> codec = Codecs.kryo(getClass().getClassLoader(), classes.toArray(Class<?>[]::new));
        Object report = Objects.requireNonNull(samples.get(NodeReport.class.getName()));
        assertThat(codec.decode(codec.encode(report))).isEqualTo(report);
    }

    @Test
    void anUnknownConstantIsRefused() throws Exception {
        String json = new String(bytes("1.10.0", Schedule.class, Form.JSON), UTF_8).replace("SPRING", "OTHERS");
        assertThatThrownBy(() -> JsonCodecs.of(Schedule.class).decode(json.getBytes(UTF_8)))
                .isInstanceOf(CodecException.class);

        Codec<Object> kryo = golden("1.9.0", NodeReport.class).codec(Form.KRYO);
        NodeReport report = (NodeReport) Objects.requireNonNull(samples.get(NodeReport.class.getName()));
        String constant = report.keptFiles().get(0).awaited().name();
        byte[] bytes = kryo.encode(report);
        // Kryo marks the last character of a string.
        bytes[new String(bytes, ISO_8859_1).indexOf(constant.substring(0, constant.length() - 1))] = 'X';
        assertThatThrownBy(() -> kryo.decode(bytes))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("has no constant X");
    }

    @Test
    void anApplicationsOwnMapperReadsOlderValues() throws IOException {
        ObjectMapper mapper = new ObjectMapper().registerModule(new JavaTimeModule());
        assertThat(mapper.readValue(bytes("1.9.0", Schedule.class, Form.JSON), Schedule.class)
                        .dialect())
                .isEqualTo(Dialect.UNIX);
        assertThat(mapper.readValue(bytes("1.9.0", Stability.class, Form.JSON), Stability.class)
                        .impairments())
                .isEqualTo(Impairments.NONE);
        assertThat(mapper.readValue(mapper.writeValueAsBytes(QUARTZ), Schedule.class))
                .isEqualTo(QUARTZ);
    }

    @Test
    void aNodeServesTheEntriesOf190WithTheRecordedClasses() throws Exception {
        Golden golden = golden("1.9.0", Plan.class);
        Codec<Object> codec = golden.codec(Form.KRYO);
        Object plan = Objects.requireNonNull(samples.get(Plan.class.getName()));
        Plan changed = new Plan(UNIX.withMissed(Schedule.Missed.SKIP), List.of(UNIX), Map.of(), Optional.empty());
        try (TestNode test = TestNode.start()) {
            test.map("plans", new Replay(golden, Form.KRYO_KEY), new Replay(golden, Form.KRYO))
                    .put(plan, plan);

            DistributedMap<Object, Object> plans = test.map("plans", codec, codec);
            assertThat(plans.get(plan)).isEqualTo(plan);
            assertThat(plans.replace(plan, plan, changed)).isTrue();
            test.restart();

            assertThat(test.map("plans", codec, codec)).hasSize(1).containsEntry(plan, changed);
            assertThat(test.node().maps())
                    .filteredOn(map -> map.name().equals("plans"))
                    .singleElement()
                    .satisfies(map -> {
                        assertThat(map.keyClasses()).isEqualTo(golden.classes());
                        assertThat(map.valueClasses()).isEqualTo(golden.classes());
                    });
        }
    }

    @Test
    void aNodeReplacesAJsonValueOf190() throws Exception {
        Golden golden = golden("1.9.0", Plan.class);
        Object plan = Objects.requireNonNull(samples.get(Plan.class.getName()));
        Plan changed = new Plan(QUARTZ, List.of(UNIX, QUARTZ), Map.of(), Optional.empty());
        try (TestNode test = TestNode.start()) {
            test.map("plans", Codecs.string(), new Replay(golden, Form.JSON)).put("ann", plan);

            DistributedMap<String, Object> plans = test.map("plans", Codecs.string(), golden.codec(Form.JSON));
            assertThat(plans.replace("ann", plan, changed)).isTrue();
            assertThat(plans.get("ann")).isEqualTo(changed);
        }
    }

    /** Stands for the codec of an earlier release, by writing that release's bytes. */
    private record Replay(Golden golden, Form form) implements Codec<Object> {
        @Override
        public String name() {
            return form.isJson() ? "json" : "kryo";
        }

        @Override
        public List<String> registeredClassNames() {
            return form.isJson() ? List.of(golden.name()) : golden.classes();
        }

        @Override
        public byte[] encode(Object ignored) {
            return Objects.requireNonNull(golden.forms().get(form));
        }

        @Override
        public Object decode(byte[] bytes) {
            throw new CodecException("This codec only writes.");
        }
    }
}
