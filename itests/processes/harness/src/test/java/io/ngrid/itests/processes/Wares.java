package io.ngrid.itests.processes;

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
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Sample objects for the {@code kryo} codec. The fixtures contain them, so classes and fields must not change, and a
 * new class goes at the end of its list.
 */
final class Wares {
    /** The initial class list of a queue. */
    static final List<Class<?>> FIRST = List.of(Colour.class, Line.class, Line[].class, Order.class);

    /** The extended class list. */
    static final List<Class<?>> ALL = List.of(
            Colour.class, Line.class, Line[].class, Order.class, Box.class, GiftBox.class, GiftBox.Ribbon.class);

    private static final UUID ID = new UUID(0x1234_5678_9abc_4defL, 0x8000_1234_5678_9abcL);
    private static final Instant NOON = Instant.parse("2025-03-30T12:00:00.123456789Z");

    private Wares() {}

    enum Colour {
        RED,
        GREEN {
            @Override
            boolean calms() {
                return true;
            }
        };

        boolean calms() {
            return false;
        }
    }

    record Line(String article, int count, BigDecimal price, Colour colour) {}

    record Order(
            UUID id, Instant at, List<Line> lines, Map<String, Line> byName, Optional<String> note, Line[] extra) {}

    /** Has fields of all primitive types. */
    @SuppressWarnings("unused") // read by reflection
    static class Box {
        private boolean open = true;
        private byte floor = -1;
        private short width = 300;
        private char mark = 'ß';
        private int height = 70_000;
        private long volume = 1L << 40;
        private float weight = 1.5f;
        private double price = 0.1;
        private long[] history = {1, -2, Long.MAX_VALUE};
        private String label;
        private Box inner;

        Box(String label, Box inner) {
            this.label = label;
            this.inner = inner;
        }
    }

    /** Has both declared and inherited fields. */
    @SuppressWarnings("unused") // read by reflection
    static final class GiftBox extends Box {
        private final Ribbon ribbon;
        private final Set<Colour> colours = new TreeSet<>(List.of(Colour.GREEN, Colour.RED));
        private final Object anything = List.of(LocalDate.of(2024, 2, 29), 5L);

        GiftBox(String label, Box inner, Ribbon ribbon) {
            super(label, inner);
            this.ribbon = ribbon;
        }

        record Ribbon(Duration holds, List<List<Integer>> knots) {}
    }

    /** Instances of {@link #FIRST} and of JDK classes. */
    static List<Object> first() {
        Line line = new Line("pear", 3, new BigDecimal("12.50"), Colour.GREEN);
        Line none = new Line("", 0, BigDecimal.ZERO, null);
        List<Object> objects = new ArrayList<>();
        objects.add(line);
        objects.add(new Order(
                ID,
                NOON,
                new ArrayList<>(List.of(line, none)),
                new TreeMap<>(Map.of("a", line)),
                Optional.of("soon"),
                new Line[] {none, line}));
        objects.add(new Order(ID, Instant.EPOCH, List.of(), Map.of(), Optional.empty(), new Line[0]));
        objects.addAll(
                List.of(Colour.RED, Colour.GREEN, new Line[] {line}, "text äöü €", 'c', true, (byte) 1, (short) 2));
        objects.addAll(List.of(3, 4L, 5f, 6d, ID, new BigDecimal("-1E+3"), BigInteger.TWO.pow(99)));
        objects.addAll(times());
        objects.addAll(arrays());
        objects.addAll(collections());
        return objects;
    }

    /** Instances of the classes that {@link #ALL} adds. */
    static List<Object> later() {
        Box small = new Box("small", null);
        return List.of(
                new Box("große Kiste", small),
                new GiftBox("gift", small, new GiftBox.Ribbon(Duration.ofDays(3), List.of(List.of(1, 2), List.of()))),
                new GiftBox.Ribbon(Duration.ZERO, new ArrayList<>()));
    }

    /** Map keys. They contain no hash-ordered collection, so equal keys have equal bytes. */
    static List<Object> keys() {
        List<Object> keys = new ArrayList<>(later());
        keys.add(new Line("pear", 3, new BigDecimal("12.50"), Colour.GREEN));
        keys.addAll(
                List.of("text", 'c', 1, 1L, 1.0, Colour.GREEN, ID, List.of(1, 2), new ArrayList<>(List.of(1, 2, 3))));
        keys.addAll(times());
        keys.addAll(arrays());
        return keys;
    }

    private static List<Object> times() {
        ZoneOffset offset = ZoneOffset.ofHoursMinutes(5, 30);
        LocalDateTime at = LocalDateTime.ofInstant(NOON, offset);
        return List.of(
                NOON,
                at,
                at.toLocalDate(),
                LocalTime.of(23, 59, 59, 999_999_999),
                OffsetDateTime.of(at, offset),
                ZonedDateTime.of(at, ZoneId.of("Europe/Berlin")),
                offset,
                Duration.ofNanos(-1),
                Period.of(1, -2, 3),
                Year.of(2025),
                YearMonth.of(2025, 12),
                Month.MAY,
                DayOfWeek.SUNDAY,
                new Date(1_700_000_000_123L),
                Currency.getInstance("EUR"),
                Locale.CANADA_FRENCH,
                URI.create("https://example.org/a?b=c#d"));
    }

    private static List<Object> arrays() {
        return List.of(
                new byte[] {1, 0, -1},
                new boolean[] {true, false},
                new char[] {'a', 'ß'},
                new short[] {1, -1},
                new int[] {1, -1},
                new long[] {1, -1},
                new float[] {1, Float.NaN},
                new double[] {1, Double.NEGATIVE_INFINITY},
                new String[] {"a", null, ""},
                new Object[] {1, "two", null, new int[] {3}});
    }

    private static List<Object> collections() {
        List<Integer> some = Arrays.asList(3, 1, 2);
        Map<String, Integer> numbers = new LinkedHashMap<>();
        numbers.put("b", 2);
        numbers.put("a", 1);
        return List.of(
                new ArrayList<>(Arrays.asList(1, null, "x")),
                new LinkedList<>(some),
                new ArrayDeque<>(some),
                new HashSet<>(some),
                new LinkedHashSet<>(some),
                new TreeSet<>(some),
                new HashMap<>(numbers),
                numbers,
                new TreeMap<>(numbers),
                List.of(),
                List.of(1),
                List.of(1, 2, 3),
                Set.of(),
                Set.of(1),
                Set.of(1, 2, 3),
                Map.of(),
                Map.of(1, 2),
                Map.of(1, 2, 3, 4),
                some,
                Collections.emptyList(),
                Collections.emptySet(),
                Collections.emptyMap(),
                Collections.singletonList(1),
                Collections.singleton(1),
                Collections.singletonMap(1, 2),
                Optional.of(List.of("deep")),
                Optional.empty());
    }
}
