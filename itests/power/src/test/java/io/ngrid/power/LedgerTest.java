package io.ngrid.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerTest {
    private final Ledger ledger = new Ledger();

    /** The acknowledged offers are a:1 to a:3, b:1 and b:2. The offer a:4 is pending. */
    @ParameterizedTest(name = "polled [{0}], pending poll of {1}, queue [{2}]: {3}")
    @CsvSource(textBlock = """
            '',      0, a:1 a:2 a:3 b:1 b:2,         OK
            '',      0, b:1 a:1 b:2 a:2 a:3 a:4,     OK
            a:1 b:1, 0, a:2 b:2 a:3,                 OK
            a:1,     2, a:3 b:2,                     OK
            a:1,     2, a:2 a:3 b:1 b:2,             OK
            '',      0, a:1 a:2 b:1 b:2,             LOST
            '',      0, a:2 a:3 b:1 b:2,             LOST
            a:1,     1, a:3 b:2,                     LOST
            '',      2, a:1 a:2 b:1 b:2,             LOST
            a:2,     2, a:3 b:1 b:2,                 LOST
            a:1,     0, a:1 a:2 a:3 b:1 b:2,         RETURNED
            '',      0, a:1 a:2 a:3 b:1 b:2 b:2,     DUPLICATED
            a:1 a:1, 0, a:2 a:3 b:1 b:2,             DUPLICATED
            '',      0, a:1 a:2 a:3 a:4 a:5 b:1 b:2, INVENTED
            '',      0, a:1 a:3 a:2 b:1 b:2,         REORDERED
            '',      0, a:1 a:2 a:4 a:3 b:1 b:2,     REORDERED
            a:2,     0, a:1 a:3 b:1 b:2,             REORDERED
            """)
    void queueMustBeConsistentWithCalls(String polled, int pendingPoll, String queue, String verdict) {
        offer("a:1 a:2 a:3 b:1 b:2");
        ledger.offering("a:4");
        ledger.polling(2);
        ledger.polled(ids(polled));
        if (pendingPoll > 0) {
            ledger.polling(pendingPoll);
        }

        assertThat(audit(queue, Map.of())).isEqualTo(verdict);
    }

    /** The first audit finds that the pending offer b:1 took effect, and that a:3 and the pending poll did not. */
    @ParameterizedTest(name = "queue [{0}]: {1}")
    @CsvSource(textBlock = """
            a:2 b:1 c:1,     OK
            a:2 c:1,         LOST
            b:1 c:1,         LOST
            a:1 a:2 b:1 c:1, RETURNED
            a:2 b:1 a:3 c:1, INVENTED
            b:1 a:2 c:1,     REORDERED
            a:2 c:1 b:1,     REORDERED
            """)
    void auditResolvesPendingCalls(String queue, String verdict) {
        offer("a:1 a:2");
        ledger.offering("a:3");
        ledger.offering("b:1");
        ledger.polled(ids("a:1"));
        ledger.polling(1);
        assertThat(audit("a:2 b:1", Map.of())).isEqualTo("OK");
        offer("c:1");

        assertThat(audit(queue, Map.of())).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"k, old, LOST", "k, acknowledged, OK", "k, unanswered, OK", "other, acknowledged, LOST"})
    void keyHasLastAcknowledgedOrPendingValue(String key, String value, String verdict) {
        ledger.put("k", "old");
        ledger.put("k", "acknowledged");
        ledger.putting("k", "unanswered");

        assertThat(audit("", Map.of(key, value))).isEqualTo(verdict);
    }

    @Test
    void pendingPutSeenByAuditMustPersist() {
        ledger.putting("k", "v");

        assertThat(audit("", Map.of("k", "v"))).isEqualTo("OK");
        assertThat(audit("", Map.of())).isEqualTo("LOST");
    }

    @Test
    void pendingPutNotSeenByAuditMustNotAppear() {
        ledger.putting("k", "v");

        assertThat(audit("", Map.of())).isEqualTo("OK");
        assertThat(audit("", Map.of("k", "v"))).isEqualTo("INVENTED");
    }

    private void offer(String ids) {
        for (String id : ids(ids)) {
            ledger.offering(id);
            ledger.offered(id);
        }
    }

    private String audit(String queue, Map<String, String> map) {
        try {
            ledger.audit(ids(queue), map);
            return "OK";
        } catch (Violation violation) {
            return violation.rule();
        }
    }

    private static List<String> ids(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }
}
