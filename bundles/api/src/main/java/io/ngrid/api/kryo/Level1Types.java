package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import com.esotericsoftware.kryo.serializers.EnumNameSerializer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The JDK types that need no registration in the level 1 format. Their IDs are part of the format: only append. */
final class Level1Types {
    private static final int FIRST_ID = 10;

    /** Types for which Kryo's default serializer is sufficient. */
    private static final List<Class<?>> VALUES = List.of(
            byte[].class,
            boolean[].class,
            char[].class,
            short[].class,
            int[].class,
            long[].class,
            float[].class,
            double[].class,
            UUID.class,
            BigDecimal.class,
            BigInteger.class,
            Date.class,
            Duration.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZoneOffset.class,
            Period.class,
            Year.class,
            YearMonth.class,
            MonthDay.class,
            Month.class,
            DayOfWeek.class,
            TimeUnit.class,
            ChronoUnit.class,
            Currency.class,
            URI.class,
            BitSet.class,
            Optional.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);

    private final Kryo kryo;
    private int nextId = FIRST_ID;

    private Level1Types(Kryo kryo) {
        this.kryo = kryo;
    }

    static void register(Level1Kryo kryo) {
        kryo.addDefaultSerializer(UUID.class, new DefaultSerializers.UUIDSerializer()); // not a Kryo default
        kryo.addDefaultSerializer(URI.class, new DefaultSerializers.URISerializer());
        kryo.addDefaultSerializer(Enum.class, EnumNameSerializer.class);
        Level1Types types = new Level1Types(kryo);
        for (Class<?> type : VALUES) {
            types.add(type, BoundedSerializers.of(kryo.getDefaultSerializer(type)));
        }
        types.add(Object[].class, new ObjectArraySerializer());
        types.add(ZoneId.class, new ValueSerializers.ZoneIdSerializer());
        types.add(ZonedDateTime.class, new ValueSerializers.ZonedDateTimeSerializer());
        types.add(Locale.class, new ValueSerializers.LocaleSerializer());
        types.add(AbstractMap.SimpleEntry.class, new ValueSerializers.MapEntrySerializer());
        CollectionTypes.register(types, kryo.forKeys());
        if (types.nextId > KryoCodec.FIRST_CLASS) {
            throw new IllegalStateException(types.nextId + " overlaps the IDs of application classes");
        }
    }

    void add(Class<?> type, Serializer<?> serializer) {
        kryo.register(new Registration(type, serializer, nextId++));
    }
}
