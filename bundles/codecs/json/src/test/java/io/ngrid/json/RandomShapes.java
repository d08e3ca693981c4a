package io.ngrid.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Generates the source of beans and records, with the irregularities that applications have. Each class reports the state
 * that must be preserved through {@code get()}, which Jackson does not take for a getter.
 */
final class RandomShapes {
    /**
     * A type, and expressions for its values.
     *
     * @param regular whether every value must be accepted
     */
    record Type(String name, boolean regular, Supplier<String> value) {}

    private enum Access {
        PUBLIC,
        SETTER,
        GETTER_ONLY,
        TRANSIENT,
        IGNORED,
        // The remaining ones may be rejected.
        PRIVATE,
        PACKAGE_PRIVATE,
        PREFIXED,
        IS_PREFIXED,
        SECOND_GETTER,
        FORGETFUL_SETTER,
        OMITTED_IF_EMPTY
    }

    private final Random random;
    private final List<Type> scalars;
    final List<Type> classes = new ArrayList<>();
    final StringBuilder source = new StringBuilder();

    RandomShapes(long seed, int count) {
        random = new Random(seed);
        scalars = List.of(
                scalar("Integer", true, "0", "-7", "null"),
                scalar("Long", true, "1L", "Long.MAX_VALUE"),
                scalar("Double", true, "0.1", "-0.0", "0.0", "Double.NaN", "1e300"),
                scalar("Boolean", true, "true", "false"),
                scalar("String", true, "\"\"", "\"a\"", "\"A\"", "\"\\t\\uD83D\"", "null"),
                scalar("BigDecimal", true, "new BigDecimal(\"1.10\")", "new BigDecimal(\"1.1\")", "LONG_DECIMAL"),
                scalar("Instant", true, "Instant.ofEpochSecond(1, 1)", "Instant.MAX"),
                scalar("DayOfWeek", true, "DayOfWeek.MONDAY", "DayOfWeek.FRIDAY"),
                scalar("int[]", true, "new int[0]", "new int[] {1, 2}"),
                scalar("Object", true, "1", "1L", "0.5f", "LONG_DECIMAL", "\"1\"", "List.of(2L)"),
                scalar("Object", false, "'1'", "Set.of(1)", "Map.of(1, 2)", "Instant.EPOCH", "Double.NaN"),
                scalar("Date", false, "new Date(1)", "new java.sql.Timestamp(1)", "MICROS"),
                scalar("java.sql.Timestamp", false, "new java.sql.Timestamp(1)", "MICROS"));
        source.append("""
                import com.fasterxml.jackson.annotation.*;
                import java.math.BigDecimal;
                import java.time.*;
                import java.util.*;
                import java.util.function.Supplier;
                public class Shapes {
                static final BigDecimal LONG_DECIMAL = new BigDecimal("0.123456789012345678901");
                static final java.sql.Timestamp MICROS = java.sql.Timestamp.valueOf("2026-01-01 10:00:00.123456");
                @SafeVarargs static <T> T any(Random r, T... values) { return values[r.nextInt(values.length)]; }
                @SafeVarargs static <T> List<T> list(Random r, T... values) {
                    return new ArrayList<>(Arrays.asList(values).subList(0, r.nextInt(values.length + 1)));
                }
                """);
        for (int i = 0; i < count; i++) {
            String name = "C" + i;
            boolean regular = random.nextInt(3) == 0 ? addRecord(name) : addBean(name);
            classes.add(new Type(name, regular, () -> name + ".create(r)"));
        }
        source.append("}\n");
    }

    private static Type scalar(String name, boolean regular, String... values) {
        String expression = "Shapes.<" + name + ">any(r, " + String.join(", ", values) + ")";
        return new Type(name, regular, () -> expression);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Type type(int depth) {
        int kind = random.nextInt(depth > 1 ? 6 : 11);
        if (kind < 5 || (kind == 5 && classes.isEmpty())) {
            return any(scalars);
        } else if (kind == 5) {
            return any(classes);
        }
        Type content = type(depth + 1);
        String name = content.name();
        String list = "Shapes.<" + name + ">list(r, " + content.value().get() + ", "
                + content.value().get() + ")";
        return switch (kind) {
            case 6, 7 -> new Type("List<" + name + ">", content.regular(), () -> list);
            case 8 -> new Type("Set<" + name + ">", false, () -> "new LinkedHashSet<" + name + ">(" + list + ")");
            case 9 ->
                new Type(
                        "Map<String, " + name + ">",
                        content.regular(),
                        () -> "Collections.<String, " + name + ">singletonMap(\"k\", "
                                + content.value().get() + ")");
            default ->
                new Type(
                        "Optional<" + name + ">",
                        content.regular() && !name.startsWith("Optional"),
                        () -> "Optional.<" + name + ">ofNullable("
                                + content.value().get() + ")");
        };
    }

    private boolean addRecord(String name) {
        StringJoiner components = new StringJoiner(", ");
        StringJoiner values = new StringJoiner(", ");
        StringJoiner state = new StringJoiner(", ");
        boolean regular = true;
        for (int i = random.nextInt(3); i >= 0; i--) {
            Type type = type(0);
            String field = (random.nextInt(4) == 0 ? "isPart" : "part") + i;
            boolean ignored = i > 0 && random.nextInt(6) == 0;
            components.add((ignored ? "@JsonIgnore " : "") + type.name() + " " + field);
            values.add(type.value().get());
            if (!ignored) {
                state.add(field);
                regular &= type.regular();
            }
        }
        source.append("""
                public record %1$s(%2$s) implements Supplier<Object[]> {
                    public static %1$s create(Random r) { return new %1$s(%3$s); }
                    public Object[] get() { return new Object[] {%4$s}; }
                }
                """.formatted(name, components, values, state));
        return regular;
    }

    private boolean addBean(String name) {
        StringBuilder members = new StringBuilder();
        StringBuilder assignments = new StringBuilder();
        List<String> state = new ArrayList<>();
        List<String> fields = new ArrayList<>();
        boolean regular = true;
        int equality = random.nextInt(4); // none, the first field, the state, or all fields
        for (int i = random.nextInt(3); i >= 0; i--) {
            Type type = type(0);
            Access access = fields.isEmpty() ? Access.SETTER : any(List.of(Access.values()));
            String field = (access == Access.PREFIXED ? "mPart" : access == Access.IS_PREFIXED ? "isPart" : "part") + i;
            if (access == Access.IS_PREFIXED) {
                type = new Type("boolean", true, () -> "r.nextBoolean()");
            }
            members.append(declaration(access).formatted(type.name(), field, "Part" + i));
            assignments.append("o.%s = %s; ".formatted(field, type.value().get()));
            fields.add(field);
            if (access != Access.TRANSIENT && access != Access.IGNORED) {
                state.add(field);
                regular &= type.regular() && access.compareTo(Access.PRIVATE) < 0;
            }
        }
        List<String> compared = equality == 1 ? fields.subList(0, 1) : equality == 2 ? state : fields;
        if (equality > 0) {
            members.append("""
                    Object[] compared() { return new Object[] {%2$s}; }
                    public boolean equals(Object o) { return o instanceof %1$s c && Arrays.deepEquals(compared(), c.compared()); }
                    public int hashCode() { return 1; }
                    """.formatted(name, String.join(", ", compared)));
        }
        boolean subclass = random.nextInt(8) == 0;
        source.append("""
                public static class %1$s implements Supplier<Object[]> {
                    %2$s
                    public static %1$s create(Random r) { %1$s o = %5$s && r.nextBoolean() ? new Sub%1$s() : new %1$s(); %3$s return o; }
                    public Object[] get() { return new Object[] {%4$s}; }
                }
                public static class Sub%1$s extends %1$s { public int more = 1; }
                """.formatted(name, members, assignments, String.join(", ", state), subclass));
        return regular && !subclass;
    }

    /** A format with the type, the field and the property in the names of its accessors. */
    private static String declaration(Access access) {
        String getter = "private %1$s %2$s; public %1$s get%3$s() { return %2$s; } ";
        String setter = "public void set%3$s(%1$s v) { %2$s = v; } ";
        return switch (access) {
            case PUBLIC -> "public %1$s %2$s; ";
            case SETTER -> getter + setter;
            case GETTER_ONLY, PREFIXED -> getter;
            case TRANSIENT -> "transient %1$s %2$s; ";
            case IGNORED -> "@JsonIgnore " + getter + setter;
            case PRIVATE -> "private %1$s %2$s; ";
            case PACKAGE_PRIVATE -> "%1$s %2$s; ";
            case IS_PREFIXED -> "private %1$s %2$s; public %1$s %2$s() { return %2$s; } ";
            case SECOND_GETTER -> getter + setter + "public %1$s getOld%3$s() { return %2$s; } ";
            case FORGETFUL_SETTER -> getter + "public void set%3$s(%1$s v) {} ";
            case OMITTED_IF_EMPTY -> "@JsonInclude(JsonInclude.Include.NON_EMPTY) public %1$s %2$s; ";
        };
    }
}
