package io.ngrid.node.schedule;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.api.Schedule.Dialect;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One position in a cron expression, which reads lists of numbers, names, ranges and steps.
 *
 * @param names the names of the values from 1
 */
record CronField(String title, int min, int max, List<String> names) {
    static final CronField SECOND = new CronField("second", 0, 59, List.of());
    static final CronField MINUTE = new CronField("minute", 0, 59, List.of());
    static final CronField HOUR = new CronField("hour", 0, 23, List.of());
    static final CronField DAY = new CronField("day of the month", 1, 31, List.of());
    static final CronField MONTH = new CronField(
            "month",
            1,
            12,
            List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"));
    /** Both 0 and 7 are Sunday. */
    static final CronField WEEKDAY =
            new CronField("day of the week", 0, 7, List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"));

    static final CronField QUARTZ_WEEKDAY =
            new CronField("day of the week", 1, 7, List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"));
    static final CronField YEAR = new CronField("year", 1970, 2199, List.of());

    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|(?<from>\\d+|[A-Z]{3})(?:-(?<to>\\d+|[A-Z]{3}))?)(?:/(?<step>\\d+))?");

    /** @throws ConfigurationException with only the cause, if an item is invalid */
    BitSet values(String list, Dialect dialect) {
        BitSet values = new BitSet();
        for (String item : list.split(",", -1)) {
            add(dialect == Dialect.QUARTZ && item.startsWith("/") ? "*" + item : item, dialect, values);
        }
        return values;
    }

    private void add(String item, Dialect dialect, BitSet values) {
        Matcher parts = ITEM.matcher(item);
        if (!parts.matches()) {
            throw refusal(item, "is not a number, name, range or step");
        }
        String from = parts.group("from");
        String to = parts.group("to");
        boolean stepped = parts.group("step") != null;
        int step = stepped ? number(parts.group("step")) : 1;
        if (step == 0) {
            throw refusal(item, "has a step of 0");
        }
        if (stepped && dialect == Dialect.QUARTZ && from != null && names.contains(from)) {
            throw refusal(item, "has a step after a name, which Quartz ignores. Remove the step, or use numbers");
        }
        int first = from == null ? min : value(from);
        int last = to != null ? value(to) : from == null || stepped ? max : first;
        if (equals(WEEKDAY) && dialect == Dialect.SPRING) {
            // Spring's week begins on Monday, except in a range from Sunday to another day.
            first = from == null ? 1 : to != null && first != last ? first % 7 : first;
        } else if (equals(WEEKDAY)) {
            first = "SUN".equals(from) || to == null ? first % 7 : first;
            last = (to == null ? from != null && !stepped : first == 0 && to.equals("SUN")) ? first : last;
        }
        int size = max - min + 1;
        if (last < first && (dialect != Dialect.QUARTZ || equals(YEAR))) {
            throw refusal(item, "is not an ascending range");
        }
        for (long offset = 0; offset <= Math.floorMod(last - first, size); offset += step) {
            values.set(min + (int) ((first - min + offset) % size));
        }
    }

    /**
     * Describes a step that exceeds this field, and therefore selects only its first value. Requires a valid list.
     *
     * @return null if there is none
     */
    @Nullable
    String excessiveStep(String list) {
        int size = equals(WEEKDAY) ? names.size() : max - min + 1;
        for (String item : list.split(",", -1)) {
            int slash = item.indexOf('/');
            if (slash >= 0 && number(item.substring(slash + 1)) > size) {
                return "the " + title + " '" + Printable.value(item) + "' has a step above " + size
                        + ", which selects only its first value. Use a smaller step, or list the values";
            }
        }
        return null;
    }

    /** Reads a single number or name. */
    int value(String text) {
        int value = names.contains(text) ? names.indexOf(text) + 1 : text.matches("\\d+") ? number(text) : -1;
        if (value < min || value > max) {
            throw refusal(
                    text,
                    "is not within " + min + " to " + max
                            + (names.isEmpty() ? "" : " or " + names.getFirst() + " to " + names.getLast()));
        }
        return value;
    }

    private int number(String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new ConfigurationException("the " + title + " '" + Printable.value(digits) + "' is too large", e);
        }
    }

    ConfigurationException refusal(String item, String problem) {
        return new ConfigurationException("the " + title + " '" + Printable.value(item) + "' " + problem);
    }
}
