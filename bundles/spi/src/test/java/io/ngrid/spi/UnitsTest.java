package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
    @ParameterizedTest
    @CsvSource({"0, element, 0 elements", "1, entry, 1 entry", "2000, entry, '2,000 entries'", "2, day, 2 days"})
    void counts(long count, String noun, String text) {
        assertThat(Units.count(count, noun)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 B", "1023, 1023 B", "1024, 1.0 KiB", "1610612736, 1.5 GiB", "9223372036854775807, 8.0 EiB"})
    void sizes(long bytes, String text) {
        assertThat(Units.bytes(bytes)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "999, 0 s, 999 ms",
        "119999, 119 s, 1 minute",
        "120000, 2 min, 2 minutes",
        "7199999, 119 min, 1 hour",
        "7200000, 2 h, 2 hours",
        "172799999, 47 h, 1 day",
        "172800000, 2 d, 2 days"
    })
    void durations(long millis, String abbreviated, String inWords) {
        assertThat(Units.duration(millis)).isEqualTo(abbreviated);
        assertThat(Units.rounded(millis)).isEqualTo(inWords);
    }
}
