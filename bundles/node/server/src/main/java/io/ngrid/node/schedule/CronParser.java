package io.ngrid.node.schedule;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Schedule.Dialect;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads a cron expression in a given dialect. It never infers the dialect, because the same text selects other days in each. */
final class CronParser {
    private static final int MAX_LENGTH = 500;
    private static final String ZONE_PREFIX = "(CRON_)?TZ=.*";
    private static final Map<String, String> MACROS = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * SUN",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");
    /** Text without a word or path, which a command would have. The longest name in a field is one like {@code FRIL}. */
    private static final Pattern CRON_FIELDS = Pattern.compile("(?!.*([A-Z]{5}|/[A-Z]))[-A-Z0-9*?#,/ ]*");
    /** Every date falls on every weekday in the 28 years from this one. */
    private static final int CYCLE_START = 2000;

    private static final List<CronField> FIELDS = List.of(
            CronField.SECOND,
            CronField.MINUTE,
            CronField.HOUR,
            CronField.DAY,
            CronField.MONTH,
            CronField.WEEKDAY,
            CronField.YEAR);

    private CronParser() {}

    /** @throws ConfigurationException with only the cause, if the expression is invalid */
    static CronFields parse(String expression, Dialect dialect) {
        if (expression.length() > MAX_LENGTH) {
            throw new ConfigurationException("it has more than " + MAX_LENGTH + " characters");
        }
        String text = expression.strip().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
        if (text.startsWith("@")) {
            String macro = text.toLowerCase(Locale.ROOT);
            String expansion = MACROS.get(macro);
            if (expansion == null) {
                throw new ConfigurationException("the macros are " + String.join(", ", new TreeSet<>(MACROS.keySet())));
            }
            return parse(macro, dialect, split(expansion, Dialect.UNIX), Dialect.UNIX);
        }
        return parse(text, dialect, split(text, dialect), dialect);
    }

    /** Like {@link #parse}, for a setting that has no dialect. */
    static CronFields parseUnixOnly(String expression) {
        String text = expression.strip().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
        int count = text.split(" ", -1).length;
        if (count <= 5 || text.startsWith("@")) {
            return parse(expression, Dialect.UNIX);
        }
        String advice;
        if (text.matches(ZONE_PREFIX)) {
            advice = "Remove the time zone, which has its own key";
        } else if (count > 7 || !CRON_FIELDS.matcher(text).matches()) {
            advice = "If it comes from a crontab, remove the user and the command";
        } else {
            advice = "If it comes from Quartz or Spring, remove the first field, which has the seconds"
                    + (count == 7 ? ", and the year" : "")
                    + ". Write * instead of ?, and the days of the week as names";
        }
        throw new ConfigurationException("it has " + count + " fields. " + advice);
    }

    /** Returns seven fields, from the second to the year. */
    private static String[] split(String text, Dialect dialect) {
        int count = text.split(" ", -1).length;
        String all = switch (dialect) {
            case UNIX -> count == 5 ? "0 " + text + " *" : "";
            case SPRING -> count == 6 ? text + " *" : "";
            case QUARTZ -> count == 6 ? text + " *" : count == 7 ? text : "";
        };
        if (all.isEmpty()) {
            throw new ConfigurationException("it has " + count + (count == 1 ? " field" : " fields")
                    + (dialect == Dialect.UNIX && count > 5 ? advice(text, count) : ""));
        }
        return all.split(" ", -1);
    }

    private static String advice(String text, int count) {
        if (text.matches(ZONE_PREFIX)) {
            return ". Remove the time zone, and set it as the zone of the schedule";
        } else if (count > 7 || !CRON_FIELDS.matcher(text).matches()) {
            return ". If it comes from a crontab, remove the user and the command";
        }
        return ". If it comes from " + (count == 6 ? "Quartz or Spring" : "Quartz")
                + ", leave it unchanged, and set the dialect of the schedule to "
                + (count == 6 ? "quartz or spring" : "quartz") + ". Unix cron reads the two day fields differently";
    }

    /** @param syntax the dialect of the fields, which is that of Unix for a macro */
    private static CronFields parse(String text, Dialect dialect, String[] fields, Dialect syntax) {
        BitSet seconds = CronField.SECOND.values(fields[0], syntax);
        if (seconds.cardinality() > 1) {
            throw CronField.SECOND.refusal(
                    fields[0], "selects several seconds, but a schedule runs at most once a minute");
        }
        BitSet minutes = CronField.MINUTE.values(fields[1], syntax);
        BitSet hours = CronField.HOUR.values(fields[2], syntax);
        Predicate<LocalDate> days = days(fields[3], fields[5], syntax);
        BitSet months = CronField.MONTH.values(fields[4], syntax);
        boolean everyYear = fields[6].equals("*");
        BitSet years = CronField.YEAR.values(fields[6], syntax);
        if ((everyYear ? IntStream.range(CYCLE_START, CYCLE_START + 28) : years.stream())
                .noneMatch(year -> LocalDate.of(year, 1, 1)
                        .datesUntil(LocalDate.of(year + 1, 1, 1))
                        .anyMatch(date -> months.get(date.getMonthValue()) && days.test(date)))) {
            throw new ConfigurationException("no year has that date");
        }
        return new CronFields(
                text,
                dialect,
                seconds.nextSetBit(0),
                minutes.toLongArray()[0],
                hours.toLongArray()[0],
                days,
                months.toLongArray()[0],
                everyYear ? year -> year : years::nextSetBit,
                (minutes.cardinality() > 1 && fields[1].matches(".*[-*/].*"))
                        || (hours.cardinality() > 1 && fields[2].matches(".*[*/].*"))
                        || hours.cardinality() == 24,
                excessiveStep(fields));
    }

    private static @Nullable String excessiveStep(String[] fields) {
        for (int i = 0; i < fields.length; i++) {
            String problem = FIELDS.get(i).excessiveStep(fields[i]);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private static Predicate<LocalDate> days(String ofMonth, String ofWeek, Dialect dialect) {
        if (dialect == Dialect.QUARTZ && ofMonth.equals("?") == ofWeek.equals("?")) {
            throw new ConfigurationException("Quartz requires ? in exactly one of the two day fields");
        }
        Predicate<LocalDate> day = CronDays.ofMonth(ofMonth, dialect);
        Predicate<LocalDate> weekday = CronDays.ofWeek(ofWeek, dialect);
        boolean either = dialect == Dialect.UNIX && !ofMonth.startsWith("*") && !ofWeek.startsWith("*");
        return either ? day.or(weekday) : day.and(weekday);
    }
}
