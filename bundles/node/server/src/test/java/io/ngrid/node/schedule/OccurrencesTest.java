package io.ngrid.node.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Schedule.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OccurrencesTest {
    private static CronFields parse(String cron) {
        return CronParser.parse(cron, Dialect.UNIX);
    }

    private static Occurrences of(String cron, String zone) {
        return new Occurrences(parse(cron), ZoneId.of(zone));
    }

    private static Stream<ZonedDateTime> after(Occurrences times, String day) {
        long start = LocalDate.parse(day).atStartOfDay(times.zone()).toInstant().toEpochMilli() - 1;
        return Stream.iterate(times.next(start), times::next)
                .map(millis -> Instant.ofEpochMilli(millis).atZone(times.zone()));
    }

    /** 1 February 2027 is a Monday. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * 0         | 7 14 21
            * * 7         | 7 14 21
            * * sun       | 7 14 21
            * * SUN-SUN   | 7 14 21
            * * SAT-SUN   | 6 7 13
            * * SUN-TUE   | 1 2 7 8
            * * 5-7       | 5 6 7 12
            * * 0-7       | 1 2 3 4 5 6 7 8
            * * */2       | 2 4 6 7 9
            * * MON-FRI/2 | 1 3 5 8
            * * 1,WED-4   | 1 3 4 8
            */10 * *      | 1 11 21 1 11 21 31
            5/10 * *      | 5 15 25 5
            1,10-14/2 * * | 1 10 12 14 1
            08,09 * *     | 8 9 8
            13 * FRI      | 5 12 13 19
            */2 * FRI     | 5 19 5
            31 * *        | 31 31
            29 FEB *      | 29 29
            * JUL WED     | 7 14 21 28 5
            """)
    void selectsDaysLikeUnix(String fields, String days) {
        List<Integer> expected =
                Stream.of(days.split(" ", -1)).map(Integer::valueOf).toList();

        assertThat(after(of("0 0 " + fields, "UTC"), "2027-02-01")
                        .limit(expected.size())
                        .map(ZonedDateTime::getDayOfMonth))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "@reboot",
                "@every 5m",
                "@daily *",
                "0 0 2 * * *",
                "0 2 ? * 1",
                "0 0 L * *",
                "0 0 1W * *",
                "0 0 * * 5#3",
                "0 0 * * 8",
                "60 * * * *",
                "0 24 * * *",
                "0 0 0 * *",
                "0 0 30 2 *",
                "*/0 * * * *",
                "0 22-2 * * *",
                "0 0 * * FRI-MON",
                "1-2-3 * * * *",
                "1, * * * *",
                "MON * * * *",
                "0 0 * * JAN",
                "0 0 * MON *",
                "99999999999 * * * *",
                "0 0 * * ALL",
                "0 0 * * 1-LOW",
                "0 0 * * NEW/2"
            })
    void refusesInvalidExpressions(String cron) {
        assertThatThrownBy(() -> parse(cron)).isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @hourly          | 0 * * * *
            @DAILY           | 0 0 * * *
            @midnight        | 0 0 * * *
            @weekly          | 0 0 * * 0
            @monthly         | 0 0 1 * *
            @yearly          | 0 0 1 1 *
            @annually        | 0 0 1 1 *
            */60 * * * *     | 0 * * * *
            */90 * * * *     | 0 * * * *
            0 */24 * * *     | 0 0 * * *
            10 3-23/24 * * * | 10 3 * * *
            0 0 1,*/45 * *   | 0 0 1 * *
            0 0 */32 */13 *  | 0 0 */31 */12 *
            0 0 * * 0-6/7    | 0 0 * * */7
            """)
    void macrosAndLargeStepsEqualTheirPlainForms(String cron, String plain) {
        assertThat(after(of(cron, "America/Havana"), "2022-11-05").limit(50).toList())
                .isEqualTo(after(of(plain, "America/Havana"), "2022-11-05")
                        .limit(50)
                        .toList());
    }

    /** The hour from 02:00 occurs twice in that night. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */5 0-6    | 24
            0-59/5 0-6 | 24
            0-9 2      | 20
            0 */2      | 2
            30 *       | 2
            0,30 2     | 2
            30 0-6     | 1
            */60 2     | 1
            0 2-23/24  | 1
            """)
    void onlyAnIntervalContinuesInTheRepeatedHour(String fields, int runs) {
        assertThat(after(of(fields + " * * *", "Europe/Berlin"), "2022-10-30")
                        .takeWhile(time -> time.getDayOfMonth() == 30)
                        .filter(time -> time.getHour() == 2))
                .hasSize(runs);
    }

    @Test
    void lastYearEndsAfterItsRepeatedHour() {
        Occurrences times =
                new Occurrences(CronParser.parse("7 0/30 2 30 10 ? 2022", Dialect.QUARTZ), ZoneId.of("Europe/Berlin"));

        assertThat(Stream.iterate(times.next(0), due -> due != Occurrences.END, times::next)
                        .map(due -> Instant.ofEpochMilli(due).toString()))
                .containsExactly(
                        "2022-10-30T00:00:07Z", "2022-10-30T00:30:07Z", "2022-10-30T01:00:07Z", "2022-10-30T01:30:07Z");
    }

    /** The scheduler and the readers of its status all find their times with this search, several times a second. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 0 9 * * ? 2099         | UTC                 | 2027-01-04T09:00:00Z | 2099-01-01T09:00:00Z | 50
            0 0 9 * * ? 2099         | Europe/Berlin       | 2027-01-04T09:00:00Z | 2099-01-01T08:00:00Z | 100
            0 59 23 31 12 ? 2199     | Australia/Lord_Howe | 2027-01-04T09:00:00Z | 2199-12-31T12:59:00Z | 500
            0 0 0 1 1 ? 2020,2199    | America/Havana      | 2027-01-04T09:00:00Z | 2199-01-01T05:00:00Z | 50
            0 30 2 ? 3 1L 2099       | Europe/Berlin       | 2027-01-04T09:00:00Z | 2099-03-29T01:00:00Z | 500
            0 30 2 ? 10 1L 2099      | Europe/Berlin       | 2027-01-04T09:00:00Z | 2099-10-25T00:30:00Z | 500
            0 0,30 2 ? 10 1L 2099    | Europe/Berlin       | 2027-10-31T00:45:00Z | 2099-10-25T00:00:00Z | 500
            0 0/30 2 ? 10 1L 2027/72 | Europe/Berlin       | 2027-10-31T00:45:00Z | 2027-10-31T01:00:00Z | 500
            0 0 0 29 2 ?             | America/New_York    | 2096-03-01T00:00:00Z | 2104-02-29T05:00:00Z | 1000
            0 0 0 ? 2 1#5            | Europe/Berlin       | 2088-03-01T00:00:00Z | 2128-02-28T23:00:00Z | 5000
            0 0 9 * * ? 2020         | Europe/Berlin       | 2027-01-04T09:00:00Z |                      | 10
            0 0 9 1 1 ? 2027         | Europe/Berlin       | 2027-01-04T09:00:00Z |                      | 100
            0 0 9 29 2 ? 2024,2199   | Europe/Berlin       | 2027-04-01T09:00:00Z |                      | 200
            """)
    void distantOrMissingOccurrenceTakesFewSteps(String cron, ZoneId zone, Instant after, Instant next, int maxSteps) {
        AtomicInteger steps = new AtomicInteger();
        Occurrences times = new Occurrences(counting(CronParser.parse(cron, Dialect.QUARTZ), steps), zone);

        assertThat(times.next(after.toEpochMilli())).isEqualTo(next == null ? Occurrences.END : next.toEpochMilli());
        assertThat(steps).hasValueBetween(1, maxSteps);
    }

    private static CronFields counting(CronFields fields, AtomicInteger steps) {
        return new CronFields(
                fields.text(),
                fields.dialect(),
                fields.second(),
                fields.minutes(),
                fields.hours(),
                fields.days(),
                fields.months(),
                year -> {
                    steps.incrementAndGet();
                    return fields.years().applyAsInt(year);
                },
                fields.interval(),
                null);
    }

    @Test
    void limitsTheLength() {
        String longest = "0,".repeat(245) + "10 * * * *";
        assertThat(parse(longest).text()).hasSize(500);
        assertThatThrownBy(() -> parse("0" + longest)).hasMessageContaining("500");
    }

    /** These zones change at midnight, by half an hour, and by two hours. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Europe/Berlin",
                "America/New_York",
                "America/Santiago",
                "America/Havana",
                "Australia/Lord_Howe",
                "Antarctica/Troll"
            })
    void dailyJobRunsOnceEachDayAndOthersKeepTheirInterval(String zone) {
        List<LocalDate> year =
                LocalDate.of(2022, 1, 1).datesUntil(LocalDate.of(2023, 1, 1)).toList();
        for (int minute = 0; minute < 24 * 60; minute += 30) {
            assertThat(after(of(minute % 60 + " " + minute / 60 + " * * *", zone), "2022-01-01")
                            .limit(365)
                            .map(ZonedDateTime::toLocalDate))
                    .isEqualTo(year);
        }
        long[] seconds = after(of("*/30 * * * *", zone), "2022-01-01")
                .limit(365 * 48)
                .mapToLong(ZonedDateTime::toEpochSecond)
                .toArray();
        assertThat(IntStream.range(1, seconds.length)
                        .mapToLong(i -> seconds[i] - seconds[i - 1])
                        .distinct())
                .containsExactly(1_800L);
    }

    @Test
    void missingTimeRunsAtTheChangeAndRepeatedTimeRunsFirst() {
        Occurrences nightly = of("30 2 * * *", "Europe/Berlin");

        assertThat(after(nightly, "2022-03-27").findFirst().orElseThrow().toOffsetDateTime())
                .hasToString("2022-03-27T03:00+02:00");
        assertThat(after(nightly, "2022-10-30").findFirst().orElseThrow().toOffsetDateTime())
                .hasToString("2022-10-30T02:30+02:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"* * * * *", "*/7 1-3 * * SUN", "0 0 29 2 *"})
    void findsTheLatestAfterAnyJump(String cron) {
        Occurrences times = of(cron, "Europe/Berlin");
        long first = times.next(1_700_000_000_000L);
        for (long jump = 0; jump < Duration.ofDays(40_000).toMillis(); jump = 3 * jump + 1) {
            long latest = times.latest(first, first + jump);
            assertThat(latest).isLessThanOrEqualTo(first + jump).isEqualTo(times.next(latest - 1));
            assertThat(times.next(latest)).isGreaterThan(first + jump);
        }
    }
}
