package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index finds the same subscriptions as a test of each filter, in the same order [Q36]. */
class FilterIndexTest {
    private static final List<String> HEADERS = List.of("a", "b", "c", "d");
    private static final int VALUES = 6;

    private final TestGrid grid = TestGrid.withSession();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void Q36_agreesWithLinearMatchingThroughChangesAndCheckpoints(long seed) throws IOException {
        Random random = new Random(seed);
        grid.upgradeTo(FeatureLevel.LATEST);
        for (String topic : List.of("topic:t0", "topic:t1")) {
            grid.run(new CatalogAction.CreateQueue(QueueSettings.of(topic, "bytes")));
        }
        int copies = 0;
        for (int step = 0; step < 400; step++) {
            change(random);
            for (int i = 0; i < 3; i++) {
                copies += publish(random);
            }
            if (step % 20 == 0) {
                GridState loaded = reloaded();
                assertThat(loaded.subscriptions()).isEqualTo(grid.state.subscriptions());
                grid.state = loaded;
            }
        }
        assertThat(copies).isGreaterThan(1_000);
    }

    private void change(Random random) {
        String name = "s" + random.nextInt(40);
        ReadOnlyQueue existing = grid.state.queue(name);
        if (existing != null && random.nextInt(4) == 0) {
            grid.run(new CatalogAction.DeleteQueue(name, "", true));
        } else {
            DeliverySettings source =
                    DeliverySettings.UNSET.withTopic("t" + random.nextInt(2)).withFilter(filter(random));
            QueueSettings settings = QueueSettings.of(name, "bytes").with(source);
            grid.run(new CatalogAction.DefineQueue(settings, existing != null));
            assertThat(grid.state.queue(name))
                    .extracting(queue -> queue.settings().deliveries().topic())
                    .isEqualTo(source.topic());
        }
    }

    /** Some filters have too many combinations of values for all of their conditions to be indexed. */
    private static @Nullable HeaderFilter filter(Random random) {
        int kind = random.nextInt(10);
        if (kind < 2) {
            return kind == 0 ? null : selector(random);
        }
        HeaderFilter filter = HeaderFilter.ALL;
        for (String header : HEADERS) {
            if (kind > 7 || random.nextInt(3) == 0) {
                int count = kind > 7 ? 10 : 1 + random.nextInt(3);
                filter = filter.with(
                        header,
                        random.ints(count, 0, VALUES).mapToObj(String::valueOf).toArray(String[]::new));
            }
        }
        return filter;
    }

    private static HeaderFilter selector(Random random) {
        return HeaderFilter.selector("a <> " + random.nextInt(3));
    }

    /** Returns the number of copies. */
    private int publish(Random random) {
        String topic = "topic:t" + random.nextInt(2);
        Map<String, String> headers = new HashMap<>();
        OfferOptions options = OfferOptions.NONE;
        for (String header : HEADERS) {
            if (random.nextInt(5) > 0) {
                headers.put(header, String.valueOf(random.nextInt(VALUES)));
                options = options.withHeader(header, headers.get(header));
            }
        }
        UUID unmatched = selector(random).selectorDigest().orElseThrow();
        QueueAction.OfferWith offer = new QueueAction.OfferWith(
                topic, Slice.of(Envelope.wrap(new byte[1], options)), null, 0, false, Set.of(unmatched), false);
        List<ReadOnlyQueue> before = grid.state.subscriptionsOf(topic);
        List<String> expected = before.stream()
                .filter(queue -> {
                    HeaderFilter filter = queue.settings().deliveries().filter();
                    return filter == null
                            || (filter.matches(headers)
                                    && !unmatched.equals(filter.selectorDigest().orElse(null)));
                })
                .map(FilterIndexTest::name)
                .toList();

        assertThat(FanOut.reached(grid.state, offer)).isEqualTo(expected);
        assertThat(grid.state.subscriptionsWithSelectors(topic))
                .isEqualTo(before.stream()
                        .filter(queue -> String.valueOf(
                                        queue.settings().deliveries().filter())
                                .startsWith("selector"))
                        .toList());
        grid.run(offer);
        assertThat(before.stream()
                        .filter(queue -> grid.state.queue(name(queue)).tail() > queue.tail())
                        .map(FilterIndexTest::name))
                .isEqualTo(expected);
        return expected.size();
    }

    private static String name(ReadOnlyQueue queue) {
        return queue.settings().name();
    }

    private GridState reloaded() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        return StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"tenant=%d", "a=order, tenant=%d", "tenant=%d, type=order|refund", "a=1|2, b=1|2, flag%d=on"})
    void filtersThatShareConditionsDoNotShareCandidates(String pattern) {
        FilterIndex index = FilterIndex.EMPTY;
        for (int i = 0; i < 1_000; i++) {
            index = index.with(new FilterIndex.Member("s" + i, HeaderFilter.parse(pattern.formatted(i))));
        }

        assertThat(mostMembers(index)).isEqualTo(1);
    }

    private static int mostMembers(FilterIndex index) {
        return index.children()
                .values()
                .foldLeft(index.members().size(), (most, child) -> Math.max(most, mostMembers(child)));
    }

    @Test
    void pathsDoNotMultiplyWithTheConditions() {
        String[] values = IntStream.range(0, 100).mapToObj(String::valueOf).toArray(String[]::new);
        HeaderFilter filter = HeaderFilter.ALL;
        for (int i = 0; i < OfferOptions.MAX_HEADERS; i++) {
            filter = filter.with("h" + i, values);
        }
        FilterIndex.Member member = new FilterIndex.Member("s", filter);

        FilterIndex index = FilterIndex.EMPTY.with(member);

        assertThat(index.children().values())
                .hasSize(100)
                .allMatch(child -> child.children().isEmpty());
        assertThat(index.without(member)).isEqualTo(FilterIndex.EMPTY);
    }
}
