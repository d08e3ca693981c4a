package io.ngrid.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

/** Compares the checkers with an exhaustive search on small random histories. */
class CheckerPropertiesTest {
    @Property(tries = 10_000, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void plainQueueCheckIsSoundAndComplete(@ForAll long seed) {
        assertSameVerdict(RandomHistory.ofPlainQueue(new SplittableRandom(seed)));
    }

    @Property(tries = 10_000, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void queueCheckIsSound(@ForAll long seed) {
        assertNoFalsePositive(RandomHistory.ofQueue(new SplittableRandom(seed)));
    }

    @Property(tries = 10_000, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void singleKeyCheckIsSoundAndComplete(@ForAll long seed) {
        assertSameVerdict(RandomHistory.ofMap(new SplittableRandom(seed)));
    }

    @Property(tries = 10_000, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void multiKeyCheckIsSound(@ForAll long seed) {
        assertNoFalsePositive(RandomHistory.ofKeys(new SplittableRandom(seed)));
    }

    /**
     * Across several objects, session order implies more than the checkers use. They may miss anomalies, but must not
     * report false ones.
     */
    @Property(tries = 3_000, edgeCases = net.jqwik.api.EdgeCasesMode.NONE)
    void combinedCheckIsSound(@ForAll long seed) {
        assertNoFalsePositive(RandomHistory.ofBoth(new SplittableRandom(seed)));
    }

    private static void assertNoFalsePositive(History history) {
        boolean accepted = BruteForce.accepts(history);
        List<Finding> findings = Checker.check(history);
        Statistics.collect(accepted, findings.isEmpty());
        if (accepted) {
            assertThat(findings).as(() -> text(history)).isEmpty();
        }
    }

    private static void assertSameVerdict(History history) {
        boolean accepted = BruteForce.accepts(history);
        Statistics.collect(accepted);
        List<Finding> findings = Checker.check(history);
        assertThat(findings.isEmpty()).as(() -> text(history) + findings).isEqualTo(accepted);
    }

    private static String text(History history) {
        StringBuilder text = new StringBuilder();
        history.calls().forEach(call -> text.append(new TimedCall(call)).append('\n'));
        return text.toString();
    }
}
