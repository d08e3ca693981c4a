package io.ngrid.api.kryo;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Samples whose golden bytes in the level 0 format are in level0.txt. Neither may change. */
final class Samples {
    static final Class<?>[] CLASSES = {
        Order.class,
        Line.class,
        Color.class,
        Customer.class,
        Pair.class,
        Line[].class,
        ConcurrentHashMap.class,
        Vip.class
    };

    enum Color {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "leaf";
            }
        }
    }

    record Line(String article, int count) {}

    record Order(long id, List<Line> lines, Map<String, Line> index, Color color, Object extra) {}

    static class Customer {
        String name = "?";
        int age = 18;
        List<String> tags = new ArrayList<>();
        private final Map<Integer, String> notes = new TreeMap<>();
        Line[] basket;
        Double rating;

        static Customer of(String name, String... tags) {
            Customer customer = new Customer();
            customer.name = name;
            customer.tags.addAll(List.of(tags));
            customer.notes.put(3, "three");
            return customer;
        }

        @Override
        public boolean equals(Object other) {
            return other != null && getClass() == other.getClass() && state().equals(((Customer) other).state());
        }

        @Override
        public int hashCode() {
            return state().hashCode();
        }

        List<Object> state() {
            return Arrays.asList(name, age, tags, notes, Arrays.asList(basket == null ? new Line[0] : basket), rating);
        }
    }

    static final class Vip extends Customer {
        int discount = 5;

        @Override
        List<Object> state() {
            return List.of(super.state(), discount);
        }
    }

    static final class Pair<A, B> {
        A first;
        B second;

        Pair(A first, B second) {
            this.first = first;
            this.second = second;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Pair<?, ?> pair
                    && Objects.equals(first, pair.first)
                    && Objects.equals(second, pair.second);
        }

        @Override
        public int hashCode() {
            return Objects.hash(first, second);
        }
    }

    private Samples() {}

    /** Reads a golden file and splits each line into its columns. */
    static List<String[]> readGoldenFile(String file) throws IOException {
        try (InputStream lines = Samples.class.getResourceAsStream(file)) {
            return new String(lines.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" = "))
                    .toList();
        }
    }

    static Map<String, Object> all() {
        Map<String, Object> all = new LinkedHashMap<>();
        Line bolt = new Line("bolt", 3);
        all.put("line", bolt);
        all.put("line without article", new Line(null, -1));
        all.put("order", new Order(7, List.of(bolt, new Line("nut", 4)), Map.of("b", bolt), Color.GREEN, "x"));
        all.put("empty order", new Order(-1, List.of(), Map.of(), null, null));
        all.put(
                "order with lists",
                new Order(1, new ArrayList<>(List.of(bolt)), new HashMap<>(), Color.RED, List.of(1, "a")));
        all.put("customer", Customer.of("Ann", "gold", "early"));
        Customer two = Customer.of("Bob €");
        two.basket = new Line[] {bolt, null};
        two.rating = 4.5;
        all.put("customer with basket", two);
        all.put("customers", new ArrayList<>(List.of(two, Customer.of("Cy", "x"), two)));
        Vip vip = new Vip();
        vip.discount = 9;
        all.put("subclass", vip);
        all.put("pair", new Pair<>("a", new Pair<>(List.of(1), bolt)));
        all.put("color", Color.GREEN);
        all.put("lines", new LinkedList<>(List.of(bolt, bolt)));
        all.put("nulls", new ArrayList<>(Arrays.asList(null, null)));
        all.put("mixed", Arrays.asList(1, "a", null, 2L, 3.5, 1.5f, true, 'c', (byte) 1, (short) 2));
        all.put("deque of a set", new LinkedHashSet<>(new ArrayDeque<>(List.of(1, 2))));
        all.put("hash set", new HashSet<>(Set.of("a")));
        all.put("set of", Set.of("a"));
        all.put("tree set", new TreeSet<>(List.of("b", "a")));
        all.put("tree map", new TreeMap<>(Map.of("b", 1, "a", 2)));
        all.put("linked map", new LinkedHashMap<>(new TreeMap<>(Map.of(1, List.of("x"), 2, List.of()))));
        all.put("concurrent map", new ConcurrentHashMap<>(Map.of("k", 1)));
        all.put("singletons", List.of(Collections.singletonList(1), Collections.singleton(2), Collections.emptyMap()));
        all.put("optional", Optional.of(bolt));
        all.put("values", List.of(new UUID(1, 2), new BigDecimal("1.50"), new BigInteger("12345678901234567890")));
        all.put("more values", List.of(new Date(5), Currency.getInstance("EUR"), Locale.GERMANY, URI.create("a:b")));
        all.put(
                "times",
                List.of(
                        Instant.ofEpochSecond(-5, 6),
                        Duration.ofMillis(7),
                        LocalDate.of(2024, 2, 29),
                        LocalTime.of(23, 59, 0, 1),
                        Period.ofDays(3),
                        Year.of(2024),
                        YearMonth.of(2024, 5),
                        DayOfWeek.MONDAY));
        all.put("offset time", OffsetDateTime.of(2024, 1, 2, 3, 4, 5, 6, ZoneOffset.ofHours(-3)));
        all.put("zoned time", ZonedDateTime.of(2024, 6, 2, 3, 4, 5, 6, ZoneId.of("Europe/Berlin")));
        return all;
    }
}
