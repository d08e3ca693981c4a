package io.ngrid.node.management;

import static io.ngrid.spi.view.Actor.Channel.CLUSTER;
import static io.ngrid.spi.view.Actor.Channel.HTTP;
import static io.ngrid.spi.view.Actor.Channel.JAVA;
import static io.ngrid.spi.view.Actor.Channel.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Printable;
import io.ngrid.node.management.EventLog.Entry;
import io.ngrid.spi.view.Actor.Channel;
import io.ngrid.spi.view.ClusterEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventRetentionTest {
    private final EventLog log = new EventLog();
    private long ids;

    @Test
    void routineEventsAndFailuresDisplaceNoChangeAndNoElection() {
        List<Entry> significant = new ArrayList<>(record(42, i -> entry(CLUSTER, "leader-elected", "node-1", true)));
        significant.addAll(record(EventRetention.SIGNIFICANT - 42, i -> entry(SHELL, "queue-purge", "orders", true)));
        List<Entry> partial = record(1, i -> entry(SHELL, "restore", "backup", false));

        for (String action : List.of("queue-offer", "queue-poll", "topic-publish", "map-put", "element-retry")) {
            record(2_000, i -> entry(HTTP, action, "q" + i, true));
        }
        record(2_000, i -> entry(HTTP, "queue-delete", "q" + i, false));

        assertThat(log.entries().containsAll(significant)).isTrue();
        assertThat(log.entries()).containsAll(partial);
    }

    @Test
    void floodOfOneKindDisplacesOnlyItsOwnEvents() {
        List<Entry> earlier = List.of(
                entry(SHELL, "queue-purge", "orders", true),
                entry(SHELL, "queue-purge", "orders", true),
                entry(JAVA, "queue-purge", "invoices", true),
                entry(HTTP, "queue-delete", "old", true),
                entry(CLUSTER, "node-lost", "node-2", false));
        log.merge(earlier);

        record(10_000, i -> entry(HTTP, "element-delete", "orders#" + i, true));
        record(10_000, i -> entry(JAVA, "queue-purge", "cache", true));
        record(10_000, i -> entry(SHELL, "queue-purge", "scratch", true));
        record(10_000, i -> entry(JAVA, "queue-delete", "reply-" + i, true));
        record(10_000, i -> entry(CLUSTER, "leader-elected", "node-1", true));

        assertThat(log.entries()).containsAll(earlier);
    }

    @Test
    void nodesConvergeInWhateverOrderTheyMerge() {
        for (int seed = 0; seed < 5; seed++) {
            Random random = new Random(seed);
            List<Entry> all = new ArrayList<>(mixed(random, 8_000));
            EventLog whole = new EventLog();
            whole.merge(all);
            Collections.shuffle(all, random);
            EventLog first = new EventLog();
            EventLog second = new EventLog();
            for (int i = 0; i < all.size(); i += 200) {
                (random.nextBoolean() ? first : second).merge(all.subList(i, i + 200));
            }
            assertThat(first.digest()).isNotEqualTo(second.digest());

            List<Entry> sent = first.entries();
            first.merge(second.entries());
            second.merge(sent);

            assertThat(first.entries()).isEqualTo(second.entries()).isEqualTo(whole.entries());
            assertThat(first.digest()).isEqualTo(second.digest());
            assertThat(first.merge(all)).isFalse();
        }
    }

    @Test
    void exchangeWithRelease14Ends() {
        List<Entry> all = mixed(new Random(1), 8_000);
        List<Entry> old = keptByRelease14(all.stream().filter(entry -> entry.id() % 2 == 0));
        log.merge(all.stream().filter(entry -> entry.id() % 2 != 0).toList());
        assertThat(log.digest()).isNotEqualTo(digestOfRelease14(old));

        log.merge(old);
        old = keptByRelease14(Stream.concat(old.stream(), log.entries().stream()));

        assertThat(log.entries()).hasSizeGreaterThan(old.size());
        assertThat(log.digest()).isEqualTo(digestOfRelease14(old));
    }

    @Test
    void largestFileFitsIntoWhatRelease14Reads(@TempDir Path directory) throws IOException {
        String name = "€".repeat(Printable.MAX_VALUE + 3);
        String result = "€".repeat(503);
        for (Entry kind : List.of(
                entry(HTTP, "queue-purge", "", true),
                entry(HTTP, "queue-purge", "", false),
                entry(HTTP, "topic-publish", "", true))) {
            ClusterEvent event = kind.event();
            record(
                    2_000,
                    i -> new Entry(
                            ++ids,
                            new ClusterEvent(
                                    ids,
                                    "n".repeat(200),
                                    name,
                                    HTTP,
                                    event.action(),
                                    name,
                                    event.succeeded(),
                                    result)));
        }
        EventFile file = new EventFile(directory);

        assertThat(log.entries()).hasSize(2_500);
        assertThat(file.write(log.entries())).isTrue();
        assertThat(Files.size(directory.resolve(EventFile.NAME))).isLessThan(8 << 20);
        assertThat(file.read()).isEqualTo(log.entries());
    }

    private List<Entry> record(int count, IntFunction<Entry> entry) {
        List<Entry> entries = IntStream.range(0, count).mapToObj(entry).toList();
        log.merge(entries);
        return entries;
    }

    /** Kinds and targets differ widely in their frequency. */
    private List<Entry> mixed(Random random, int count) {
        List<Channel> channels = List.of(Channel.values());
        List<String> actions = List.of("queue-purge", "queue-offer", "element-delete", "map-set", "restore");
        return IntStream.range(0, count)
                .mapToObj(i -> entry(
                        channels.get(random.nextInt(channels.size())),
                        actions.get(random.nextInt(1 + random.nextInt(actions.size()))),
                        "q" + random.nextInt(1 + random.nextInt(30)),
                        random.nextInt(5) > 0))
                .toList();
    }

    private Entry entry(Channel channel, String action, String target, boolean succeeded) {
        ids++;
        return new Entry(ids, new ClusterEvent(ids / 7, "n", "u", channel, action, target, succeeded, "r"));
    }

    private static List<Entry> keptByRelease14(Stream<Entry> entries) {
        Map<Channel, Integer> counts = new EnumMap<>(Channel.class);
        return entries.distinct()
                .sorted(Comparator.comparingLong(Entry::id).reversed())
                .filter(entry -> {
                    Channel channel = entry.event().channel();
                    return (channel != CLUSTER && channel != JAVA) || counts.merge(channel, 1, Integer::sum) <= 400;
                })
                .limit(1_000)
                .toList();
    }

    private static long digestOfRelease14(List<Entry> entries) {
        long digest = 0;
        for (Entry entry : entries) {
            digest = (digest ^ entry.id()) * 0x9E37_79B9_7F4A_7C15L;
            digest ^= digest >>> 32;
        }
        return digest;
    }
}
