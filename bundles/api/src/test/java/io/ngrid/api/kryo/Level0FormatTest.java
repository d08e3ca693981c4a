package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that the level 0 format never changes, and that it rejects values it would not preserve. */
class Level0FormatTest {
    private static final String NEEDS_UPGRADE = "upgrade all nodes";
    private static final ClassLoader LOADER = Level0FormatTest.class.getClassLoader();

    static class Job {
        Integer retries = 3;
    }

    static class Document {
        String name = "?";
    }

    static class Invoice extends Document {
        String name = "?";
    }

    static class Basket extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        String owner = "?";
    }

    private final Codec<Object> codec = Codecs.kryo(LOADER, Samples.CLASSES);

    @Test
    void matchesGoldenBytesOfFirstRelease() throws IOException {
        Map<String, byte[]> golden = Samples.readGoldenFile("level0.txt").stream()
                .collect(
                        Collectors.toMap(part -> part[0], part -> HexFormat.of().parseHex(part[1])));
        Map<String, Object> samples = Samples.all();
        assertThat(golden).containsOnlyKeys(samples.keySet());
        samples.forEach((name, sample) -> {
            assertThat(codec.decode(golden.get(name))).as(name).isEqualTo(sample);
            assertThat(codec.encode(sample, 0)).as(name).isEqualTo(golden.get(name));
            assertThat(codec.forKeys().encode(sample, 0)).as(name).isEqualTo(golden.get(name));
        });
    }

    @Test
    void storedNullOverridesConstructorDefault() {
        Codec<Job> jobs = Codecs.kryo(LOADER, Job.class);
        Job job = new Job();
        job.retries = null;
        assertThat(jobs.decode(jobs.encode(job, 0)).retries).isNull();
        assertThat(jobs.decode(jobs.encode(new Job(), 0)).retries).isEqualTo(3);
    }

    @Test
    void rejectsValuesThatWouldChange() {
        Codec<Object> custom = Codecs.kryo(LOADER, Invoice.class, Basket.class);
        Invoice invoice = new Invoice();
        assertThat(custom.decode(custom.encode(invoice, 0))).isInstanceOf(Invoice.class);
        invoice.name = "I-1";
        Basket basket = new Basket();
        assertThat(custom.decode(custom.encode(basket, 0))).isEqualTo(basket);
        basket.owner = "Ann";
        ZonedDateTime ambiguous = ZonedDateTime.ofStrict(
                LocalDateTime.of(2024, 10, 27, 2, 30), ZoneOffset.ofHours(1), ZoneId.of("Europe/Berlin"));
        for (Object value : List.of(invoice, basket, ambiguous, Locale.forLanguageTag("sr-Latn-RS"))) {
            assertThatThrownBy(() -> custom.encode(value, 0))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("it would be decoded with a different value")
                    .hasMessageContaining(NEEDS_UPGRADE);
        }
    }

    @Test
    void rejectsValuesThatCannotBeDecoded() {
        Object view = Collections.unmodifiableList(new ArrayList<>(List.of("bolt")));
        Codec<Object> custom = Codecs.kryo(LOADER, view.getClass());
        assertThatThrownBy(() -> custom.encode(view, 0))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("could not be decoded again")
                .hasMessageContaining("java.util.ArrayList");
        assertThatThrownBy(() -> custom.encode(Stream.of("a", null).toList(), 0))
                .isInstanceOf(CodecException.class);
    }

    @Test
    void jdkClassThatIsNotBuiltInNeedsLevel1() {
        Object view = Collections.unmodifiableList(new ArrayList<>(List.of("bolt")));
        assertThatThrownBy(() -> codec.encode(view, 0))
                .hasMessageContaining("class " + view.getClass().getName() + " is not known to all nodes")
                .hasMessageContaining(NEEDS_UPGRADE);
    }

    @Test
    void errorNamesSizeLimit() {
        byte[][] large = new byte[65][];
        Arrays.fill(large, new byte[1 << 20]);
        assertThatThrownBy(() -> codec.encode(new ArrayList<>(Arrays.asList(large)), 1))
                .hasMessageContaining("it takes more than 67108864 bytes");
    }

    @Test
    void errorNamesClassToRegister() {
        Codec<Object> custom = Codecs.kryo(LOADER, Samples.Line.class);
        Samples.Line[] lines = {new Samples.Line("bolt", 1)};
        assertThatThrownBy(() -> custom.encode(lines, 0)).hasMessageEndingWith("Samples$Line[]");
        assertThat((Object[]) codec.decode(codec.encode(lines, 0))).containsExactly(lines[0]);
    }
}
