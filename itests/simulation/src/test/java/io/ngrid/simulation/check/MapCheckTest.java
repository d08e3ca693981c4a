package io.ngrid.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.check.Call.ClearMap;
import io.ngrid.simulation.check.Call.Entry;
import io.ngrid.simulation.check.Call.Get;
import io.ngrid.simulation.check.Call.NotExecuted;
import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Call.PutAll;
import io.ngrid.simulation.check.Call.Remove;
import io.ngrid.simulation.check.Call.Unknown;
import io.ngrid.simulation.check.Call.Value;
import io.ngrid.simulation.check.Finding.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class MapCheckTest {
    private static void assertValid(HistoryBuilder builder) {
        assertThat(builder.check()).isEmpty();
        assertThat(BruteForce.accepts(builder.history())).isTrue();
    }

    private static void assertAnomaly(Kind kind, HistoryBuilder builder) {
        assertThat(builder.check()).extracting(Finding::kind).contains(kind);
        assertThat(BruteForce.accepts(builder.history())).isFalse();
    }

    @Test
    void acceptsChainOfPuts() {
        assertValid(new HistoryBuilder()
                .put("a", 1, 9, 1, 0, 0)
                .put("b", 1, 9, 2, 3, 7)
                .put("c", 1, 9, 3, 1, 5)
                .get("d", 10, 11, 2, 9));
        assertValid(new HistoryBuilder()
                .get("a", 1, 2, 0, 0)
                .put("a", 3, 4, 1, 0, 0)
                .remove("a", 5, 6, 1, 3)
                .remove("a", 7, 8, 0, 0));
    }

    @Test
    void detectsStaleRead() {
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .put("a", 3, 4, 2, 1, 5)
                        .get("b", 5, 6, 1, 5));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().put("a", 1, 2, 1, 0, 0).get("b", 5, 6, 0, 0));
        assertValid(new HistoryBuilder()
                .put("a", 1, 2, 1, 0, 0)
                .put("a", 3, 6, 2, 1, 5)
                .get("b", 5, 6, 1, 5));
    }

    @Test
    void detectsNonMonotonicReads() {
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .put("a", 3, 20, 2, 1, 5)
                        .get("b", 5, 6, 2, 8)
                        .get("c", 7, 8, 1, 5));
    }

    @Test
    void detectsLostUpdate() {
        assertAnomaly(
                Kind.LOST_UPDATE,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .put("a", 3, 6, 2, 1, 5)
                        .put("b", 3, 6, 3, 1, 5));
        assertAnomaly(
                Kind.LOST_UPDATE,
                new HistoryBuilder()
                        .put("c", 1, 2, 1, 0, 0)
                        .replace("a", 3, 6, 2, 5, true, 1, 5)
                        .replace("b", 3, 6, 3, 5, true, 1, 5));
    }

    @Test
    void detectsLostWrite() {
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().put("a", 1, 2, 1, 0, 0).put("b", 3, 4, 2, 0, 0));
    }

    @Test
    void detectsInventedValue() {
        assertAnomaly(Kind.INVENTED, new HistoryBuilder().get("a", 1, 2, 7, 3));
        assertAnomaly(Kind.INVENTED, new HistoryBuilder().get("a", 1, 2, 7, 3).put("a", 3, 4, 7, 0, 0));
        assertAnomaly(
                Kind.INVENTED,
                new HistoryBuilder()
                        .call("a", 1, 2, HistoryBuilder.put("k", 7), new NotExecuted())
                        .get("a", 3, 4, 7, 3));
        assertAnomaly(
                Kind.INVENTED,
                new HistoryBuilder().put("a", 1, 2, 7, 0, 0).call("b", 3, 4, new Get("m", "other"), new Value(7, 1)));
    }

    @Test
    void checksConditionalPuts() {
        assertValid(new HistoryBuilder()
                .putIfAbsent("a", 1, 2, 1, true, 0, 0)
                .putIfAbsent("a", 3, 4, 2, false, 1, 5)
                .replace("a", 5, 6, 3, 5, true, 1, 5)
                .replace("a", 7, 8, 4, 5, false, 3, 6));
        assertAnomaly(Kind.NOT_LINEARIZABLE, new HistoryBuilder().putIfAbsent("a", 1, 2, 1, false, 0, 0));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().put("a", 1, 2, 1, 0, 0).replace("a", 3, 4, 2, 9, true, 1, 5));
    }

    @Test
    void unknownPutsTakeEffectOnceOrNever() {
        assertValid(new HistoryBuilder()
                .unknownPut("a", 1, 2, 1)
                .get("b", 3, 4, 0, 0)
                .get("b", 5, 6, 1, 9));
        assertValid(new HistoryBuilder().unknownPut("a", 1, 2, 1).get("b", 3, 4, 0, 0));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder()
                        .unknownPut("a", 1, 2, 1)
                        .get("b", 3, 4, 1, 5)
                        .get("b", 5, 6, 0, 0)
                        .get("b", 7, 8, 1, 5));
    }

    @Test
    void versionsMustIncrease() {
        assertAnomaly(
                Kind.VERSION,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .get("a", 3, 4, 1, 5)
                        .get("a", 5, 6, 1, 6));
        assertAnomaly(
                Kind.VERSION,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .get("a", 3, 4, 1, 5)
                        .put("a", 5, 6, 2, 1, 5)
                        .get("a", 7, 8, 2, 5));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .get("a", 3, 4, 1, 5)
                        .put("a", 5, 6, 2, 1, 5)
                        .get("a", 7, 8, 2, 4));
    }

    /** As after a long election: the backlog completes all at once, and only the versions reveal the order. */
    @Test
    void ordersOverlappingCallsByVersion() {
        assertThat(backlog(20).get("end", 100, 101, 0, 0).check()).isEmpty();
        assertThat(backlog(20)
                        .put("a", 30, 90, 99, 0, 0)
                        .get("b", 30, 90, 99, 150)
                        .check())
                .extracting(Finding::kind)
                .containsExactly(Kind.NOT_LINEARIZABLE);
    }

    /** Each round puts two values and removes the second. The calls of the last round are invoked first. */
    private static HistoryBuilder backlog(int rounds) {
        HistoryBuilder builder = new HistoryBuilder();
        for (int round = rounds - 1; round >= 0; round--) {
            long first = 2L * round + 1;
            long second = first + 1;
            long from = 10 + rounds - round;
            builder.put("p" + round, from, 90, first, 0, 0)
                    .put("q" + round, from, 90, second, first, 100 * first)
                    .get("g" + round, from, 90, second, 100 * second);
            if (round % 2 == 0) {
                builder.remove("r" + round, from, 90, second, 100 * second);
            } else {
                builder.unknownRemove("r" + round, from, Call.NEVER);
            }
        }
        return builder;
    }

    /** b observes the second of a's two pending writes, so the first must have taken effect. */
    @Test
    void checksSessionOrderAcrossKeys() {
        HistoryBuilder seen = new HistoryBuilder()
                .put("a", 1, 20, 1, 0, 0)
                .call("a", 2, 20, HistoryBuilder.put("other", 2), new Previous(true, 0, 0))
                .call("b", 3, 4, new Get("m", "other"), new Value(2, 8));
        assertAnomaly(Kind.NOT_LINEARIZABLE, seen.get("b", 5, 6, 0, 0));
        assertAnomaly(
                Kind.SESSION_ORDER,
                new HistoryBuilder()
                        .put("a", 1, 20, 1, 9, 3)
                        .call("a", 2, 20, HistoryBuilder.put("other", 2), new Previous(true, 0, 0))
                        .call("b", 3, 4, new Get("m", "other"), new Value(2, 8))
                        .put("c", 10, 11, 9, 0, 0));
    }

    private static Entry entry(String key, long value, long version) {
        return new Entry(key, value, version);
    }

    @Test
    void checksPutAll() {
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 2, 1, 2)
                .get("b", 3, 4, 1, 5)
                .page("b", 5, 6, 9, entry("k", 1, 5), entry("l", 2, 5))
                .remove("a", 7, 8, 1, 5)
                .page("b", 9, 10, 9, entry("l", 2, 5)));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE, new HistoryBuilder().putAll("a", 1, 2, 1).get("b", 3, 4, 0, 0));
        assertAnomaly(
                Kind.VERSION,
                new HistoryBuilder()
                        .putAll("a", 1, 2, 1, 2)
                        .get("b", 3, 4, 1, 5)
                        .call("b", 3, 4, new Get("m", "l"), new Value(2, 6)));
        assertValid(new HistoryBuilder()
                .call("a", 1, 2, new PutAll("m", List.of("k"), List.of(1L)), new Unknown())
                .get("b", 3, 4, 0, 0));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE, // one key proves that the call was executed, so the other must be set too
                new HistoryBuilder()
                        .call("a", 1, 2, new PutAll("m", List.of("k", "l"), List.of(1L, 2L)), new Unknown())
                        .get("b", 3, 4, 1, 5)
                        .putAll("a", 5, 6, 3)
                        .call("b", 7, 8, new Get("m", "l"), new Value(0, 0)));
    }

    @Test
    void pageMustShowAllOrNoneOfPutAll() {
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 2, 1, 2)
                .putAll("a", 3, 9, 3, 4)
                .page("b", 4, 5, 9, entry("k", 1, 5), entry("l", 2, 5))
                .page("b", 6, 7, 9, entry("k", 3, 6), entry("l", 4, 6)));
        assertAnomaly(
                Kind.TORN,
                new HistoryBuilder()
                        .putAll("a", 1, 2, 1, 2)
                        .putAll("a", 3, 9, 3, 4)
                        .page("b", 4, 5, 9, entry("k", 3, 6), entry("l", 2, 5)));
        assertAnomaly(Kind.TORN, new HistoryBuilder().putAll("a", 1, 9, 1, 2).page("b", 4, 5, 9, entry("k", 1, 5)));
        // the page was limited to one entry
        assertValid(new HistoryBuilder().putAll("a", 1, 9, 1, 2).page("b", 4, 5, 1, entry("k", 1, 5)));
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 9, 1, 2)
                .call("c", 2, 5, new Remove("m", "l", -1), new Previous(true, 2, 5))
                .page("b", 4, 5, 9, entry("k", 1, 5)));
    }

    @Test
    void checksPages() {
        assertValid(new HistoryBuilder().page("b", 1, 2, 9));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder().putAll("a", 1, 2, 1, 2).page("b", 4, 5, 9, entry("l", 2, 5), entry("k", 1, 5)));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder().putAll("a", 1, 2, 1, 2).page("b", 4, 5, 1, entry("k", 1, 5), entry("l", 2, 5)));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().put("a", 1, 2, 1, 0, 0).page("b", 4, 5, 9));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .put("a", 3, 4, 2, 1, 5)
                        .page("b", 5, 6, 9, entry("k", 1, 5)));
        assertAnomaly(
                Kind.INVENTED, new HistoryBuilder().put("a", 1, 2, 1, 0, 0).page("b", 5, 6, 9, entry("l", 1, 5)));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE, // a page that is not full also shows which keys are absent
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .call("a", 3, 4, HistoryBuilder.put("l", 2), new Previous(true, 0, 0))
                        .page("b", 5, 6, 2, entry("l", 2, 5)));
    }

    @Test
    void checksClear() {
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 2, 1, 2)
                .clearMap("b", 3, 4)
                .get("b", 5, 6, 0, 0)
                .page("b", 5, 6, 9)
                .put("a", 7, 8, 3, 0, 0));
        assertValid(
                new HistoryBuilder().clearMap("b", 1, 2).put("a", 1, 2, 1, 0, 0).get("b", 3, 4, 1, 5));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().put("a", 1, 2, 1, 0, 0).clearMap("b", 3, 4).get("b", 5, 6, 1, 5));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder().clearMap("b", 1, 2).put("a", 3, 4, 1, 0, 0).get("b", 5, 6, 0, 0));
        assertValid(new HistoryBuilder()
                .put("a", 1, 2, 1, 0, 0)
                .call("b", 3, 4, new ClearMap("m"), new Unknown())
                .get("b", 5, 6, 1, 5)
                .get("b", 7, 8, 0, 0));
        assertAnomaly(
                Kind.NOT_LINEARIZABLE,
                new HistoryBuilder()
                        .put("a", 1, 2, 1, 0, 0)
                        .call("b", 3, 4, new ClearMap("m"), new NotExecuted())
                        .get("b", 7, 8, 0, 0));
    }

    @Test
    void checksSize() {
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 2, 1, 2)
                .mapSize("b", 3, 4, 2)
                .remove("a", 5, 6, 1, 5)
                .mapSize("b", 7, 8, 1));
        assertValid(new HistoryBuilder()
                .putAll("a", 1, 9, 1, 2)
                .mapSize("b", 3, 4, 2)
                .mapSize("c", 3, 4, 0));
        assertAnomaly(
                Kind.WRONG_SIZE, new HistoryBuilder().putAll("a", 1, 2, 1, 2).mapSize("b", 3, 4, 1));
        assertAnomaly(
                Kind.WRONG_SIZE, new HistoryBuilder().putAll("a", 1, 2, 1, 2).mapSize("b", 3, 4, 3));
        assertAnomaly(
                Kind.WRONG_SIZE, new HistoryBuilder().mapSize("b", 3, 4, 1).putAll("a", 5, 6, 1, 2));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder().putAll("a", 1, 2, 1, 2).clearMap("a", 3, 4).mapSize("b", 5, 6, 2));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder()
                        .putAll("a", 1, 2, 1, 2)
                        .remove("a", 3, 4, 1, 5)
                        .mapSize("b", 5, 6, 2));
    }
}
