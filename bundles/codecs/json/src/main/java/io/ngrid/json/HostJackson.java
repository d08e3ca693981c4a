package io.ngrid.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import io.ngrid.api.CodecException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/** Outside OSGi, the application chooses the version of Jackson. The stored bytes must not depend on it. */
final class HostJackson {
    private static final Version CORE = com.fasterxml.jackson.core.json.PackageVersion.VERSION;
    private static final Version DATABIND = PackageVersion.VERSION;
    private static final int OLDEST_MINOR = 17;

    /** Earlier versions escape surrogate pairs, or merge an unpaired surrogate with the next character. */
    private static final boolean WRITES_UTF8 = CORE.getMinorVersion() >= 21;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private HostJackson() {}

    /** An older version would fail later, with a linkage error during a write. */
    static void requireSupported() {
        if (Math.min(CORE.getMinorVersion(), DATABIND.getMinorVersion()) < OLDEST_MINOR) {
            throw new CodecException("codec json needs Jackson 2." + OLDEST_MINOR
                    + " or later, but found jackson-core " + CORE + " and jackson-databind " + DATABIND
                    + "; import com.fasterxml.jackson:jackson-bom");
        }
    }

    static JsonFactoryBuilder factory() {
        JsonFactoryBuilder builder = (JsonFactoryBuilder) JsonFactory.builder();
        return WRITES_UTF8 ? builder.enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8) : builder;
    }

    /** Writes UTF-8, in which only an unpaired surrogate is escaped. The writer must come from {@link #factory}. */
    static byte[] write(ObjectWriter writer, Object object) throws JsonProcessingException {
        return WRITES_UTF8 ? writer.writeValueAsBytes(object) : utf8(writer.writeValueAsString(object));
    }

    /** Does the same through a decorator of the generator. */
    static byte[] write(ObjectWriter writer, Object object, UnaryOperator<JsonGenerator> decorator) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StringWriter text = new StringWriter();
        try (JsonGenerator target = WRITES_UTF8 ? writer.createGenerator(bytes) : writer.createGenerator(text)) {
            writer.writeValue(decorator.apply(target), object);
        }
        return WRITES_UTF8 ? bytes.toByteArray() : utf8(text.toString());
    }

    private static byte[] utf8(String json) {
        StringBuilder text = new StringBuilder(json.length());
        json.codePoints().forEach(c -> {
            if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                text.append("\\u").append(HEX.toHexDigits((char) c));
            } else {
                text.appendCodePoint(c);
            }
        });
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
