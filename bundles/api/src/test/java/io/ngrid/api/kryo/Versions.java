package io.ngrid.api.kryo;

import io.ngrid.api.RemovedFields;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A family of classes in three versions. Each version registers its classes at the same positions, and later versions
 * append more.
 */
@SuppressWarnings("unused") // filled and read by reflection
final class Versions {
    static final Class<?>[] OLDER = {Older.Order.class, Older.Line.class, Older.Color.class, Older.Invoice.class};
    static final Class<?>[] SAME = {
        Same.Order.class, Same.Line.class, Same.Color.class, Same.Invoice.class, Same.Address.class, Same.Basket.class
    };
    static final Class<?>[] NEWER = {
        Newer.Order.class,
        Newer.Line.class,
        Newer.Color.class,
        Newer.Invoice.class,
        Newer.Address.class,
        Newer.Basket.class,
        Newer.Label.class
    };

    private Versions() {}

    static final class Older {
        enum Color {
            RED,
            GREEN
        }

        record Line(String article, int count, List<String> notes) {}

        @RemovedFields("any") // a number in it would fit the field gone
        static class Order {
            long id = 5;
            String customer = "?";
            List<Line> lines;
            Color color;
            Line[] array;
            Map<String, Line> index;
            double gone;
            Set<String> removed = Set.of("x");
        }

        static class Invoice extends Order {
            String id = "I";
            Order cancelled;
        }
    }

    static final class Same {
        enum Color {
            RED,
            GREEN
        }

        record Line(String article, int count, List<String> notes, Address from, Integer weight) {}

        record Address(String city, Set<Integer> codes) {}

        static class Basket extends ArrayList<String> {
            private static final long serialVersionUID = 1L;

            int size = 3;
        }

        static class Order {
            Map<Color, Address> addresses = new TreeMap<>();
            long id = 5;
            String customer = "?";
            List<Line> lines = new ArrayList<>();
            Color color = Color.RED;
            Line[] array;
            Map<String, Line> index = new LinkedHashMap<>();
            List<String> tags = new ArrayList<>(List.of("none"));
            Basket basket = new Basket();
            UUID[][] ids;
            Instant due;
        }

        static class Invoice extends Order {
            String id = "I";
            Order cancelled;
            Optional<Address> billing = Optional.empty();
        }
    }

    static final class Newer {
        enum Color {
            RED,
            GREEN
        }

        record Label(String text, Label next) {}

        record Line(Label label, Integer weight, int count, List<String> notes, Address from, String article) {}

        record Address(Label label, String city, Set<Integer> codes) {}

        static class Basket extends ArrayList<String> {
            private static final long serialVersionUID = 1L;

            int size = 3;
            Label label;
        }

        @RemovedFields({"gone", "removed", "tags"}) // its field of type Object could hold any of them
        static class Order {
            Label label = new Label("new", null);
            Map<Color, Address> addresses = new TreeMap<>();
            long id = 5;
            String customer = "?";
            List<Line> lines = new ArrayList<>();
            Color color = Color.GREEN;
            Line[] array;
            Map<String, Line> index = new LinkedHashMap<>();
            Basket basket = new Basket();
            UUID[][] ids;
            Instant due;
            ZonedDateTime shipped;
            EnumMap<Color, List<Label>> labels = new EnumMap<>(Color.class);
            Object any = 7;
        }

        static class Invoice extends Order {
            String id = "I";
            Order cancelled;
            Optional<Address> billing = Optional.empty();
            boolean paid = true;
        }
    }
}
