package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.Locale;
import java.util.Map;

/** Serializers for JDK value types for which Kryo has no serializer, or only a lossy one. */
@SuppressWarnings("rawtypes") // inherited signatures
final class ValueSerializers {
    private ValueSerializers() {}

    /** Region IDs only; ZoneOffset has its own class ID. */
    static final class ZoneIdSerializer extends Serializer<ZoneId> {
        @Override
        public void write(Kryo kryo, Output output, ZoneId zone) {
            output.writeString(zone.getId());
        }

        @Override
        public ZoneId read(Kryo kryo, Input input, Class type) {
            return ZoneId.of(input.readString());
        }
    }

    /** Stores the offset too, because a local time is ambiguous when clocks are set back. */
    static final class ZonedDateTimeSerializer extends Serializer<ZonedDateTime> {
        @Override
        public void write(Kryo kryo, Output output, ZonedDateTime time) {
            kryo.writeObject(output, time.toLocalDateTime());
            kryo.writeObject(output, time.getOffset());
            output.writeString(time.getZone().getId());
        }

        @Override
        public ZonedDateTime read(Kryo kryo, Input input, Class type) {
            LocalDateTime time = kryo.readObject(input, LocalDateTime.class);
            ZoneOffset offset = kryo.readObject(input, ZoneOffset.class);
            return ZonedDateTime.ofInstant(time, offset, ZoneId.of(input.readString()));
        }
    }

    /** Stores language, country and variant, or the language tag if the locale also has a script or extensions. */
    static final class LocaleSerializer extends Serializer<Locale> {
        @Override
        public void write(Kryo kryo, Output output, Locale locale) {
            boolean byParts = byParts(locale.getLanguage(), locale.getCountry(), locale.getVariant())
                    .equals(locale);
            output.writeBoolean(byParts);
            if (byParts) {
                output.writeString(locale.getLanguage());
                output.writeString(locale.getCountry());
                output.writeString(locale.getVariant());
            } else if (Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)) {
                output.writeString(locale.toLanguageTag());
            } else {
                throw new UnsupportedValueException(
                        "the locale " + locale + " cannot be represented by a language tag");
            }
        }

        @Override
        public Locale read(Kryo kryo, Input input, Class type) {
            return input.readBoolean()
                    ? byParts(input.readString(), input.readString(), input.readString())
                    : Locale.forLanguageTag(input.readString());
        }

        @SuppressWarnings("deprecation") // the only factory that accepts arbitrary strings
        private static Locale byParts(String language, String country, String variant) {
            return new Locale(language, country, variant);
        }
    }

    /** A standalone entry, as created by {@code Map.entry}. */
    static final class MapEntrySerializer extends Serializer<Map.Entry> {
        @Override
        public void write(Kryo kryo, Output output, Map.Entry entry) {
            kryo.writeClassAndObject(output, entry.getKey());
            kryo.writeClassAndObject(output, entry.getValue());
        }

        @Override
        public Map.Entry read(Kryo kryo, Input input, Class type) {
            Object key = kryo.readClassAndObject(input);
            return new AbstractMap.SimpleEntry<>(key, kryo.readClassAndObject(input));
        }
    }
}
