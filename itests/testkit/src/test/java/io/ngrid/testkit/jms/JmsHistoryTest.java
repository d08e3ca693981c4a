package io.ngrid.testkit.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.jms.JmsHistory.Flow;
import io.ngrid.testkit.jms.JmsHistory.Outcome;
import jakarta.jms.InvalidClientIDException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsHistoryTest {
    /** Messages 0 to 3 were confirmed, 4 to 7 have an unknown outcome, and 8 to 11 were rolled back. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAIN                | 0 1 1 2 3 4       |
            PLAIN                | 0 1 3             | lost [2]
            PLAIN                | 0 1 2 3 12        | rolled back or never sent [12]
            DEDUPLICATED         | 0 1 1 2 3         | doubled [1]
            DEDUPLICATED         | 0 2 1 3           | overtaken [1]
            TRANSACTED           | 0 2 1 3 4 5 6 7   |
            TRANSACTED           | 0 1 2 3 4 6       | partial transactions [1]
            TRANSACTED           | 0 1 2 3 0 1 2 3   | doubled [0, 1, 2, 3]
            TRANSACTED           | 0 1 2 3 8 9 10 11 | rolled back or never sent [8, 9, 10, 11]
            GROUPED              | 1 3 0 2           |
            GROUPED              | 2 1 0 3           | overtaken [0]
            GROUPED              | 0 1 2 3 3         | doubled [3]
            LIVE_SUBSCRIPTION    | 0 2 3 1 2         |
            LIVE_SUBSCRIPTION    | 1 2 3             | lost [0]
            OFFLINE_SUBSCRIPTION | 0 1 2             | lost [3]
            OFFLINE_SUBSCRIPTION | 0 1 2 3 3         | doubled [3]
            """)
    void reportsExactlyTheBrokenGuarantee(Flow flow, String received, String violation) {
        assertThat(history(flow, received).violations())
                .containsExactly(violation == null ? new String[0] : new String[] {flow + ": " + violation});
    }

    @Test
    void reportsApplicationErrors() {
        JmsHistory history = history(Flow.PLAIN, "0 1 2 3");
        history.error("subscriber", new InvalidClientIDException("in use"));

        assertThat(history.violations()).singleElement().asString().contains("subscriber", "in use");
    }

    @Test
    void emptyHistoryDoesNotPass() {
        assertThat(new JmsHistory().violations()).hasSameSizeAs(Flow.values());
    }

    private static JmsHistory history(Flow changed, String received) {
        JmsHistory history = new JmsHistory();
        for (Flow flow : Flow.values()) {
            for (int number = 0; number < 12; number++) {
                history.sent(
                        flow,
                        number,
                        number < 4 ? Outcome.CONFIRMED : number < 8 ? Outcome.UNKNOWN : Outcome.ROLLED_BACK);
            }
            Arrays.stream((flow == changed ? received : "0 1 2 3").split(" "))
                    .forEach(number -> history.received(flow, Integer.parseInt(number)));
        }
        return history;
    }
}
