package io.ngrid.node.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Schedule.Dialect;
import java.text.ParseException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quartz.CronExpression;

/** Compares the dialects with the parsers of Quartz and Spring. NGrid has its own rules for daylight saving time, so the zone is UTC. */
class DialectsTest {
    private static final long START = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
    private static final int RUNS = 40;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QUARTZ | 0 30 2 ? * 2-6
            QUARTZ | 0 0 12 1/1 * ? *
            QUARTZ | 0 0/5 14,18 * * ?
            QUARTZ | 0 /20 22-2 ? nov-feb fri-mon
            QUARTZ | 0 15 10 ? * 6L 2027-2028
            QUARTZ | 0 15 10 ? * FRI#5
            QUARTZ | 0 0 0 ? * L
            QUARTZ | 0 0 0 L-2W * ?
            QUARTZ | 0 0 0 1W * ?
            QUARTZ | 0 0 0 29 2 ? 2028/4
            SPRING | 0 0 9 1-7 * MON
            SPRING | 0 0 0 ? * */2
            SPRING | 0 0 0 * * SUN-TUE
            SPRING | 0 0 0 * * SUN-SUN
            SPRING | 0 0 0 1,L * ?
            SPRING | 0 0 0 ? * MON#1,FRIL
            SPRING | */60 */90 */24 * * *
            SPRING | @weekly
            SPRING | @yearly
            """)
    void typicalExpressionsRunAsInTheirProject(Dialect dialect, String cron) throws ParseException {
        assertThat(runs(ngrid(dialect, cron))).isEqualTo(runs(reference(dialect, cron)));
    }

    @ParameterizedTest
    @EnumSource(names = {"QUARTZ", "SPRING"})
    void randomExpressionsRunAsInTheirProject(Dialect dialect) throws ParseException {
        Random random = new Random(1);
        for (int i = 0; i < Integer.getInteger("ngrid.cron.samples", 300); i++) {
            String cron = new Generator(random, dialect == Dialect.QUARTZ).expression();
            List<Instant> expected = runs(reference(dialect, cron));
            if (!expected.isEmpty()) {
                List<Instant> actual = runs(ngrid(dialect, cron));
                // Spring gives up on dates that are years apart, and Quartz after a century.
                assertThat(actual).as(cron).startsWith(expected.toArray(Instant[]::new));
            }
        }
    }

    /** The versions of the two projects disagree on these days. */
    @ParameterizedTest
    @CsvSource({
        "31W * ?, 2027-01-29 2027-03-31 2027-05-31 2027-07-30",
        "? * MON#5, 2027-03-29 2027-05-31 2027-08-30 2027-11-29",
        "L-30 * ?, 2027-01-01 2027-03-01 2027-05-01 2027-07-01"
    })
    void specialDaysStayWithinTheirMonth(String fields, String dates) {
        for (Dialect dialect : List.of(Dialect.QUARTZ, Dialect.SPRING)) {
            assertThat(runs(ngrid(dialect, "0 0 12 " + fields)))
                    .map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC).toString())
                    .startsWith(dates.split(" ", -1));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNIX   | 0 0 9 1-7 * MON       | set the dialect
            QUARTZ | 0 9 * * ?             | it has 5 fields
            UNIX   | 0 5 * * 1 /bin/a.sh   | remove the user and the command
            UNIX   | CRON_TZ=UTC 0 6 * * * | set it as the zone
            UNIX   | 0 0 9 ? * FRIL 2030   | to quartz. Unix
            SPRING | 0 0 9 * * * 2030      | it has 7 fields
            QUARTZ | 0/30 * * * * ?        | at most once a minute
            SPRING | * * * * * *           | at most once a minute
            QUARTZ | 0 0 9 1 * MON         | exactly one
            QUARTZ | 0 0 9 ? * 0           | within 1 to 7
            QUARTZ | 0 0 9 ? * MON-FRI/2   | Quartz ignores
            QUARTZ | 0 0 9 ? * 2#1,6#1     | in a list
            QUARTZ | 0 0 9 29 2 ? 2027     | no year
            SPRING | 0 0 22-2 * * *        | ascending
            SPRING | 0 ? 9 * * *           | the minute
            SPRING | 0 0 9 * * MON#6       | the day of the week
            SPRING | 0 0 9 32W * *         | the day of the month
            """)
    void refusalNamesTheCause(Dialect dialect, String cron, String cause) {
        assertThatThrownBy(() -> CronParser.parse(cron, dialect))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(cause);
    }

    private static List<Instant> runs(LongUnaryOperator next) {
        return LongStream.iterate(next.applyAsLong(START), due -> due != Occurrences.END, next)
                .limit(RUNS)
                .mapToObj(Instant::ofEpochMilli)
                .takeWhile(time -> time.atZone(ZoneOffset.UTC).getYear() < 2100)
                .toList();
    }

    private static LongUnaryOperator ngrid(Dialect dialect, String cron) {
        return new Occurrences(CronParser.parse(cron, dialect), ZoneOffset.UTC)::next;
    }

    @SuppressWarnings("JavaUtilDate") // the API of Quartz
    private static LongUnaryOperator reference(Dialect dialect, String cron) throws ParseException {
        if (dialect == Dialect.QUARTZ) {
            CronExpression quartz = new CronExpression(cron);
            quartz.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
            return after -> {
                Date next = quartz.getNextValidTimeAfter(new Date(after));
                return next == null ? Occurrences.END : next.getTime();
            };
        }
        var spring = org.springframework.scheduling.support.CronExpression.parse(cron);
        return after -> {
            var next = spring.next(Instant.ofEpochMilli(after).atZone(ZoneOffset.UTC));
            return next == null ? Occurrences.END : next.toInstant().toEpochMilli();
        };
    }

    /** Generates valid expressions, except for the special days at the limits of a month. */
    private record Generator(Random random, boolean quartz) {
        String expression() {
            boolean byWeekday = random.nextBoolean();
            String day = byWeekday && (quartz || random.nextBoolean()) ? "?" : dayOfMonth();
            // Quartz omits all but the first run of a day to which W has moved from a Sunday.
            boolean daily = quartz && day.endsWith("W");
            return String.join(
                    " ",
                    "" + random.nextInt(60),
                    !daily && random.nextInt(4) == 0 ? list(CronField.MINUTE) : "0",
                    !daily && random.nextInt(4) == 0 ? list(CronField.HOUR) : "9",
                    day,
                    list(CronField.MONTH),
                    byWeekday ? dayOfWeek() : "?");
        }

        private String dayOfMonth() {
            return switch (random.nextInt(8)) {
                case 0 -> random.nextBoolean() ? "L" : "LW";
                case 1 -> "L-" + random.nextInt(1, 28);
                case 2 -> random.nextInt(1, 28) + "W";
                default -> list(CronField.DAY);
            };
        }

        private String dayOfWeek() {
            CronField field = quartz ? CronField.QUARTZ_WEEKDAY : CronField.WEEKDAY;
            int day = random.nextInt(field.min(), 8);
            return switch (random.nextInt(6)) {
                case 0 -> day + "L";
                case 1 -> day + "#" + random.nextInt(1, 5);
                default -> list(field);
            };
        }

        private String list(CronField field) {
            List<String> items = new ArrayList<>(List.of(item(field)));
            while (random.nextInt(3) == 0) {
                items.add(item(field));
            }
            return String.join(",", items);
        }

        private String item(CronField field) {
            int one = random.nextInt(field.min(), field.max() + 1);
            int other = random.nextInt(quartz ? field.min() : one, field.max() + 1);
            String step = "/" + random.nextInt(1, field.max());
            return switch (random.nextInt(7)) {
                case 0 -> "*";
                case 1 -> "*" + step;
                case 2 -> one + step;
                case 3 -> one + "-" + other + step;
                case 4 -> one + "-" + other;
                case 5 -> name(field, one) + "-" + name(field, other);
                default -> name(field, one);
            };
        }

        private static String name(CronField field, int value) {
            return field.names().isEmpty() || value == 0
                    ? "" + value
                    : field.names().get(value - 1);
        }
    }
}
