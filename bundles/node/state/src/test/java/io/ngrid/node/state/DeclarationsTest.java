package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables of cases of [Q57]. The first holds at levels 15 and 16, and the others at one of them. */
class DeclarationsTest {
    /**
     * Each step is one of these, where a, b and c are nodes. The checkpoint is written and read after each step.
     *
     * <ul>
     *   <li>{@code open}, {@code create} or {@code old}: a handle, a command or a cluster at level 14 creates the object
     *   <li>{@code file a} or {@code program a}: a declaration; {@code restart a}: the program's next run
     *   <li>{@code set}: a command; {@code recreate}: a deletion and a creation by command; {@code ensure}: a repeated creation
     *   <li>{@code is}: the expected values; {@code fill} and {@code drain}: five elements arrive or leave; {@code refused}: the step must fail; {@code any}: it may wait
     *   <li>{@code waits}: some keys of the step must wait; {@code stop a}: that node is not running until its next step; {@code starting}: any may be
     *   <li>{@code subscribe a}: a program declares only a filter; {@code age}: three hours pass; {@code kill}: five dead letters arise
     *   <li>{@code pods}: 150 nodes with new names declare the values and end; {@code raise}: the level rises from 15 to 16
     * </ul>
     *
     * A value without a key is the time to live, and such a case runs for a queue and for a map.
     */
    private static final String CASES = """
            an edited file applies | open 1h; file a 1h; file a 2h; is 2h
            an edited program applies | open 1h; program a 1h; restart a; program a 2h; is 2h
            an added key applies | open; file a; file a 1h; is 1h
            an explicit none applies | open 1h; file a 1h; set 7d; file a none; is none
            a repeated file keeps a command's value | open 1h; file a 1h; set 7d; file a 1h; is 7d
            a repeated file keeps a removal | open 1h; file a 1h; set none; file a 1h; is none
            a restarted program keeps a removal | open 1h; program a 1h; set none; program a 1h; restart a; program a 1h; is none
            a new node keeps a removal | open 1h; file a 1h; set none; file b 1h; program c 1h; is none
            a repeated creation keeps a removal | create 1h; set none; ensure 1h; is none
            a late creation keeps a deletion | open 1h; file a 1h; file a; ensure 1h; is none
            an edit replaces a command's value | open 1h; file a 1h; set 7d; file a 2h; is 2h
            a rollout applies once | open 1h; file a 1h; file b 1h; file a 2h; is 2h; set 7d; file b 2h; is 7d
            an old node does not undo a rollout | open 1h; file a 1h; file b 1h; file a 2h; file b 1h; is 2h
            a slow node does not undo the next rollout | open 1h; file a 1h; file b 1h; file a 2h; file a 3h; file b 2h; is 3h
            a rollback applies | open 1h; file a 1h; file b 1h; file a 2h; file a 1h; is 1h
            a rollback applies once | open 1h; file a 1h; file b 1h; file a 2h; file b 2h; file a 1h; set 7d; file b 1h; is 7d
            a program's rollback applies | open 1h; program a 1h; restart a; program a 2h; restart a; program a 1h; is 1h
            a rollout applies again after its rollback | open 1h; file a 1h; file a 2h; file a 1h; file a 2h; is 2h
            a new node's new value applies | open 1h; file a 1h; file b 2h; is 2h
            a superseded value does not return with a new node | open 1h; file a 1h; file a 2h; any file b 1h; any program c 1h; is 2h
            differing nodes do not alternate | open 1h; file a 1h; file b 2h; file a 1h; is 2h; file b 2h; file a 1h; is 2h
            a file and a program do not alternate | open 1h; file a 1h; program a 2h; file a 1h; restart a; program a 2h; file a 1h; is 2h
            two handles do not alternate | open 1h; program a 1h; program a 2h; program a 1h; is 2h; restart a; program a 1h; is 2h
            two handles keep a command's value | open 1h; program a 1h; program a 2h; set 7d; restart a; program a 2h; program a 1h; is 7d
            a rare handle does not replace a current one | open 1h; program a 1h; program a 2h; restart a; program a 2h; restart a; program a 2h; program a 1h; is 2h
            a deleted key is reset | open 1h; file a 1h; file a; is none
            a deleted key keeps a command's value | open 1h; file a 1h; set 7d; file a; is 7d
            a deleted key keeps another node's edit | open 1h; file a 1h; file b 2h; file a; is 2h
            the rollback of a deletion applies | open 1h; file a 1h; file a; file a 1h; is 1h
            a slow node does not undo a deletion | open; file a; file b; file a 1h; file a; any file b 1h; is none
            a file that never had a key leaves it | open 1h; file a 1h; file b; file b; is 1h
            a key that a program omitted once is no edit | open 1h; program a 1h; set none; restart a; program a; restart a; program a 1h; is none
            an object opened by name gets its first declaration | open; program a 1h; is 1h
            a first declaration keeps a command's value | open; set 7d; program a 1h; file b 2h; is 7d; file b 3h; is 3h
            a first declaration keeps a created value | create 7d; file a 1h; is 7d
            a file takes over an equal value | create 1h; file a 1h; file b 2h; is 2h
            a recreated object keeps its value | open 1h; file a 1h; recreate 7d; file a 1h; is 7d
            a recreated object gets the values that it lacks | open 1h; file a 1h; recreate; file a 1h; is 1h
            an older object only records first declarations | old 7d; file a 7d; file b 1h; program c 2h; is 7d
            an older object keeps a removal | old; file a 1h; file a 1h; ensure 1h; is none
            an older object gets an edit | old 7d; file a 1h; file b 1h; file a 2h; is 2h; any file c 1h; is 2h
            an older object gets an added key | old; file a; file a 1h; is 1h
            an older object resets a deleted key | old 1h; file a 1h; file a; is none
            an older object keeps a value that was not declared | old 7d; file a 1h; file a; is 7d
            each key is compared separately | open 1h capacity=5; file a 1h capacity=5; set capacity=9; file a 2h capacity=5; is 2h capacity=9
            deleted bounds are reset | open; file a capacity=5 full.policy=drop-oldest; file a; is capacity=none full.policy=reject
            a deleted key with a default is reset | open; file a max.deliveries=3 order=strict; file a; is max.deliveries=20 order=normal
            a deleted topic keeps the subscription | open; file a topic=t filter=k=v; file a; is topic=t filter=k=v
            a deleted filter is reset | open; file a topic=t filter=k=v; file a topic=t; is topic=t filter=all
            a listener's deleted filter is reset | open topic=t; file a filter=k=v; file a; is topic=t filter=all
            an old listener keeps the new filter | open topic=t; file a filter=k=v; file b filter=all; file a filter=k=v; is filter=all
            long values are compared completely | open; file a topic=t filter=k=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1; \
            file a topic=t filter=k=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa2; is filter=k=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa2
            """;

    private static final String LEVEL_15_CASES = """
            an old node does not undo a deletion | open 1h; file a 1h; file b 1h; file a; file b 1h; file c 1h; is none
            a key that a program omits stays | open 1h; program a 1h; restart a; program a; is 1h
            a refused edit is retried | open; file a 1h; fill; refused file a 2h capacity=2; refused file a 2h capacity=2; drain; file a 2h capacity=2; is 2h capacity=2
            a refused deletion is retried | open; file a 1h; fill; refused file a capacity=2; drain; file a capacity=2; is none capacity=2
            a refused rollback is retried | open; file a capacity=2; file a capacity=9; fill; refused file a capacity=2; drain; file a capacity=2; is capacity=2
            a refused program is retried in its next run | open; fill; refused program a capacity=2; restart a; drain; program a capacity=2; is capacity=2
            a retry keeps a later command | open; file a; fill; refused file a 1h capacity=2; set 7d capacity=9; drain; file a 1h capacity=2; is 7d capacity=9
            a retry applies the other keys | open; file a; fill; refused file a 1h capacity=2; set capacity=9; file a 1h capacity=2; is 1h capacity=9
            a retry keeps a later edit | open; fill; refused file a capacity=2; file b capacity=50; drain; file a capacity=2; is capacity=50
            a retry keeps the program's later edit | open; fill; refused program a capacity=2; program a capacity=50; drain; program a capacity=2; is capacity=50
            a refusal does not end the protection | old 7d; fill; file a 1h; refused file a 1h capacity=2; drain; file a 1h capacity=2; is 7d capacity=2
            """;

    private static final String LEVEL_16_CASES = """
            a TTL that would expire the backlog waits | open; file a 7d; fill; age; waits file a 1h; is 7d; waits file a 1h; drain; file a 1h; is 1h order=normal
            a TTL that keeps the backlog applies | open; file a 7d; fill; age; file a 4h; is 4h order=normal
            a longer TTL applies | open; file a 4h; fill; age; file a 5h; is 5h order=normal
            a first TTL waits too | open; fill; age; waits program a 1h; is none order=normal
            a rollback of a TTL waits | open; program a 1h; restart a; program a 7d; fill; age; restart a; waits program a 1h; is 7d order=normal
            a TTL waits after a command's removal | open; file a 1h; set none; fill; age; waits file a 2h; is none order=normal
            a TTL waits for a leased element | open; fill; age; lease; waits file a 1h; is none order=normal
            a TTL waits for an element that is due after it | open; delay; waits file a 1h; file a 3h; is 3h order=normal
            a command applies a waiting TTL | open; fill; age; waits file a 1h; set 1h; file a 1h; is 1h order=normal
            a limit on dead letters waits | open; kill; waits file a dead.letters.max=4; is dead.letters.max=none; file a dead.letters.max=5; is dead.letters.max=5
            a dropping capacity in bytes waits | open; file a capacity.bytes=100 full.policy=drop-oldest; fill; \
            waits file a capacity.bytes=2 full.policy=drop-oldest; is capacity.bytes=100
            dropping waits while the bytes exceed the capacity | open capacity.bytes=100; fill; file a capacity.bytes=2; \
            waits file a capacity.bytes=2 full.policy=drop-oldest; is full.policy=reject
            only that key waits | open; fill; age; waits file a 1h max.deliveries=3 capacity=9; is none max.deliveries=3 capacity=9
            a policy waits for its capacity | open; fill; waits file a 1h capacity=2 full.policy=drop-oldest; is 1h capacity=none full.policy=reject; \
            drain; file a 1h capacity=2 full.policy=drop-oldest; is capacity=2 full.policy=drop-oldest
            a policy that stops dropping does not wait | open; file a capacity=9 full.policy=drop-oldest; fill; waits file a capacity=2; is capacity=9 full.policy=reject
            an order and its limits change together | open; file a order=fair key.rate=5/1s; is key.rate=5/1s; file a; is order=normal key.rate=none
            a deletion applies beside a waiting key | open; file a 1h; fill; waits file a capacity=2; is none; drain; file a capacity=2; is capacity=2
            a waiting rollback is retried | open; file a capacity=2; file a capacity=9; fill; waits file a capacity=2; drain; file a capacity=2; is capacity=2
            a waiting program is retried in its next run | open; fill; waits program a capacity=2; restart a; drain; program a capacity=2; is capacity=2
            a retry keeps a later command | open; file a; fill; waits file a 1h capacity=2; set 7d capacity=9; drain; file a 1h capacity=2; is 7d capacity=9
            a retry keeps a later edit | open; fill; waits file a capacity=2; file b capacity=50; drain; file a capacity=2; is capacity=50
            a retry keeps the program's later edit | open; fill; waits program a capacity=2; program a capacity=50; drain; program a capacity=2; is capacity=50
            a refusal does not end the protection | old 7d; fill; file a 1h; waits file a 1h capacity=2; drain; file a 1h capacity=2; is 7d capacity=2
            a program's rollback removes a TTL | open; program a; restart a; program a 1h; restart a; program a; is none
            the next rollout adds it again | open; program a 1h; restart a; program a; restart a; program a 1h; is 1h
            a rollback removes dropping bounds | open; program a capacity=2 full.policy=drop-oldest capacity.bytes=9 dead.letters.max=3; restart a; program a; \
            is capacity=none full.policy=reject capacity.bytes=none dead.letters.max=none
            an omitted key that drops nothing stays | open; program a capacity=2 max.deliveries=3; restart a; program a; is capacity=2 max.deliveries=3
            an omission keeps a command's value | open; program a 1h; set 7d; restart a; program a; is 7d
            a limit that returns replaces a command's value | open; program a 2h; restart a; program a 1h; set 7d; restart a; program a; restart a; program a 2h; is 2h
            an omission keeps a command's equal value | open; set 1h; program a 1h; restart a; program a; is 1h
            an omission removes a value that has replaced a command's | open; program a 2h; set 7d; restart a; program a 1h; restart a; program a; is none
            an omission keeps another program's value | open; program a 1h; program b 2h; stop b; restart a; program a; is 2h
            a program that never had a key leaves it | open; program a 1h; stop a; program b; restart b; program b; is 1h
            an omission in the same run is no rollback | open; program a 1h; program a; is 1h; restart a; program a 1h; program a; is 1h
            a later handle declares the limit again | open; program a 1h; restart a; program a; program a 1h; is 1h; program a; is 1h; restart a; program a; is none
            subscribing resets nothing | open topic=t; program a 1h; restart a; subscribe a filter=k=v; is 1h
            a rolling rollback ends with the last node | open; program a 1h; program b 1h; restart a; waits program a; is 1h; restart b; program b; is none; program a; is none
            a rollback waits for a node to end | open; program a 1h; program b 1h; restart a; waits program a; stop b; program a; is none
            a node that is still connecting resets nothing | open; program a 1h; program b 1h; stop b; restart a; starting; waits program a; is 1h
            a file keeps what a program has omitted | open; program a 1h; file a 1h; restart a; waits program a; is 1h
            a program keeps what a file has deleted | open; program a 1h; file a 1h; waits file a; is 1h
            a deletion applies with the last file | open; file a 1h; file b 1h; waits file a; is 1h; file b; is none; file a; is none
            a source that was stopped keeps its setting | open; file a 1h; file b 1h; stop b; file a; is none; file b 1h; is 1h; file a; is 1h; file b; is none
            that source keeps a command's removal | open; file a 1h; file b 1h; stop b; file a; set 7d; set none; file b 1h; is none
            a new node does not undo a deletion | open; file a 1h; file a; waits file c 1h; is none
            a superseded value waits for the current nodes | open; program a 1h; stop a; program b 2h; waits program c 1h; is 2h; stop b; program c 1h; is 1h
            a superseded value does not replace a voter's | open; program a 1h; program node-1 2h; stop node-1; waits program c 1h; is 2h
            a superseded value does not replace a command's | open; program a 1h; program b 2h; set 7d; stop b; program c 1h; is 7d
            a running node outlasts many others | open; program a 1h; restart a; program a 2h; pods 2h; restart a; program a 1h; is 1h
            a stopped voter outlasts many others | open; program node-1 1h; stop node-1; pods 1h; restart node-1; program node-1; is none
            the latest filter is in effect | open topic=t; subscribe a filter=k=1; subscribe a filter=k=2; restart a; subscribe a filter=k=1; is filter=k=1; \
            subscribe a filter=k=2; is filter=k=2; subscribe a filter=k=1; is filter=k=1
            a repeated filter keeps a command's | open topic=t; subscribe a filter=k=1; set filter=k=2; restart a; subscribe a filter=k=1; is filter=k=2
            a filter that level 15 has switched by a command is replaced | old15 topic=t; subscribe a filter=k=1; subscribe a filter=k=2; subscribe a filter=k=1; set filter=k=1; raise; subscribe a filter=k=2; is filter=k=2
            a repeated filter keeps a rollout | open topic=t; subscribe a filter=k=1; subscribe b filter=k=2; restart a; subscribe a filter=k=1; is filter=k=2
            an older queue becomes fair | old; program a order=fair key.rate=5/1s; is order=fair key.rate=5/1s
            an order that level 15 has only recorded applies | old15; file a order=fair; is order=normal; raise; file a order=fair; is order=fair
            that order keeps a command's | old15; file a order=fair; set order=strict; raise; file a order=fair; is order=strict
            a limit from level 15 is rolled back | old15; program a; restart a; program a 1h; raise; restart a; program a; is none
            """;

    private record Kind<S>(
            SettingsTable<S> table,
            String ttl,
            Function<GridState, S> stored,
            Function<S, Action> open,
            BiFunction<S, Boolean, Action> define,
            BiFunction<S, Declaration, Action> declare,
            Action delete) {
        @Override
        public String toString() {
            return table.kind();
        }
    }

    private static final Kind<QueueSettings> QUEUE = new Kind<>(
            Settings.QUEUE,
            "element.ttl",
            state -> state.queues().get("o").get().settings(),
            CatalogAction.CreateQueue::new,
            CatalogAction.DefineQueue::new,
            DeclarationAction.DeclareQueue::new,
            new CatalogAction.DeleteQueue("o", "", true));

    private static final Kind<MapSettings> MAP = new Kind<>(
            Settings.MAP,
            "ttl",
            state -> state.maps().get("o").get().settings(),
            CatalogAction.CreateMap::new,
            CatalogAction.DefineMap::new,
            DeclarationAction.DeclareMap::new,
            new CatalogAction.DeleteMap("o", true));

    private final TestGrid grid = TestGrid.withSession();
    private final Map<String, Integer> runs = new HashMap<>();

    private final Set<String> running = new TreeSet<>();
    private int level = FeatureLevel.SAFE_DECLARATIONS;

    static Stream<Object[]> cases() {
        return Stream.concat(
                cases(CASES + LEVEL_15_CASES, ReplayLevels.DECLARATIONS),
                cases(CASES + LEVEL_16_CASES, FeatureLevel.SAFE_DECLARATIONS));
    }

    private static Stream<Object[]> cases(String table, int level) {
        return table.lines()
                .map(line -> line.split(" \\| ", -1))
                .flatMap(row -> (row[1].contains("=") ? Stream.of(QUEUE) : Stream.of(QUEUE, MAP))
                        .map(kind -> new Object[] {row[0], kind, level, row[1]}));
    }

    @ParameterizedTest(name = "{0} ({1}, level {2})")
    @MethodSource("cases")
    void follows(String title, Kind<?> kind, int atLevel, String steps) throws IOException {
        level = steps.startsWith("old15") ? ReplayLevels.DECLARATIONS : atLevel;
        for (String step : steps.split("; ", -1)) {
            run(kind, step);
            ByteArrayOutputStream checkpoint = new ByteArrayOutputStream();
            StateCodec.write(grid.state, new DataOutputStream(checkpoint));
            assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(checkpoint.toByteArray())))
                            .declarations())
                    .isEqualTo(grid.state.declarations());
        }
    }

    private <S> void run(Kind<S> kind, String step) {
        Result result = attempt(kind, step.replaceFirst("^(refused|waits|any) ", ""));
        assertThat(result instanceof Result.Failed).as(step).isEqualTo(step.startsWith("refused "));
        if (!step.startsWith("any ")) {
            assertThat(result instanceof Result.Declared declared && declared.isPartial())
                    .as(step)
                    .isEqualTo(step.startsWith("waits "));
        }
    }

    private Declaration declaration(String node, String source, @Nullable UUID run, List<String> keys) {
        running.add(node);
        return new Declaration(
                Declaration.declarer(node, source),
                run,
                keys,
                level < FeatureLevel.SAFE_DECLARATIONS ? List.of() : List.copyOf(running));
    }

    private <S> Result attempt(Kind<S> kind, String step) {
        List<String> words = List.of(step.split(" ", -1));
        String verb = words.get(0);
        boolean hasNode =
                List.of("file", "program", "subscribe", "restart", "stop").contains(verb);
        Map<String, String> values = new LinkedHashMap<>();
        for (String word : words.subList(hasNode ? 2 : 1, words.size())) {
            String[] pair = word.split("=", 2);
            values.put(pair.length == 1 ? kind.ttl() : pair[0], pair[pair.length - 1]);
        }
        S given = with(kind, kind.table().defaults("o"), values);
        List<String> keys = List.copyOf(values.keySet());
        if (grid.state.level() == ReplayLevels.FIRST) {
            grid.upgradeTo(verb.startsWith("old") ? ReplayLevels.DECLARATIONS - 1 : level);
        }
        switch (verb) {
            case "old", "old15" -> {
                grid.run(kind.open().apply(given));
                grid.upgradeTo(level);
            }
            case "raise" -> {
                level = FeatureLevel.SAFE_DECLARATIONS;
                grid.upgradeTo(level);
            }
            case "starting" -> running.add(Declaration.OTHER_NODES);
            case "stop" -> running.remove(words.get(1));
            case "age" -> grid.advance(Duration.ofHours(3).toNanos());
            case "lease" -> lease();
            case "delay" ->
                grid.run(new QueueAction.OfferDelayed(
                        "o", List.of(TestGrid.bytes("1")), Duration.ofHours(2).toNanos()));
            case "kill" -> {
                run(kind, "fill");
                Result.Received leased = lease();
                leased.sequences()
                        .forEach(sequence -> grid.run(new DeliveryAction.Reject(
                                new DeliveryRef("o", leased.queue(), sequence, leased.receipt()), "no")));
            }
            case "pods" -> {
                for (int i = 0; i < 150; i++) {
                    grid.run(kind.declare().apply(given, declaration("pod-" + i, "program", new UUID(0, 0), keys)));
                    running.remove("pod-" + i);
                }
            }
            case "fill" -> grid.run(TestGrid.offer("o", "1", "2", "3", "4", "5"));
            case "drain" -> grid.run(new QueueAction.Clear("o"));
            case "restart" -> runs.merge(words.get(1), 1, Integer::sum);
            case "recreate" -> {
                grid.run(kind.delete());
                return grid.run(kind.define().apply(given, false));
            }
            case "is" ->
                values.forEach((key, value) -> assertThat(
                                setting(kind, key).text(kind.stored().apply(grid.state)))
                        .as(key)
                        .isEqualTo(value));
            default -> {
                return grid.run(
                        switch (verb) {
                            case "open" -> kind.open().apply(given);
                            case "create", "ensure" -> kind.define().apply(given, false);
                            case "set" ->
                                kind.define().apply(with(kind, kind.stored().apply(grid.state), values), true);
                            case "file" -> kind.declare().apply(given, declaration(words.get(1), "file", null, keys));
                            case "program", "subscribe" -> {
                                UUID run = new UUID(0, runs.getOrDefault(words.get(1), 0));
                                yield kind.declare().apply(given, declaration(words.get(1), "program", run, keys));
                            }
                            default -> throw new IllegalArgumentException(step);
                        });
            }
        }
        return new Result.Done();
    }

    private Result.Received lease() {
        return (Result.Received) grid.run(
                new DeliveryAction.Receive("o", 5, Duration.ofMinutes(1).toNanos()));
    }

    private static <S> Setting<S, ?> setting(Kind<S> kind, String key) {
        return kind.table().all().stream()
                .filter(each -> each.key().equals(key))
                .findAny()
                .orElseThrow();
    }

    private static <S> S with(Kind<S> kind, S settings, Map<String, String> values) {
        S result = settings;
        for (Map.Entry<String, String> value : values.entrySet()) {
            Setting<S, ?> setting = setting(kind, value.getKey());
            result = setting.with(result, setting.parse(value.getValue()));
        }
        return result;
    }

    @Test
    void refusedEditOfLevel15ChangesNothingAndAppliesWhenItIsRepeated() {
        level = ReplayLevels.DECLARATIONS;
        run(QUEUE, "open");
        run(QUEUE, "file a 1h capacity=5");
        grid.run(TestGrid.offer("o", "1", "2", "3"));

        assertThat(attempt(QUEUE, "file a 2h capacity=2"))
                .isEqualTo(new Result.Failed(
                        Result.Reason.OTHER_SETTINGS, "queue o has 3 elements, more than capacity = 2"));
        run(QUEUE, "is 1h capacity=5");

        grid.run(TestGrid.poll("o"));
        assertThat(attempt(QUEUE, "file a 2h capacity=2"))
                .isEqualTo(new Result.Declared(
                        grid.state.appliedIndex(), "capacity from '5' to '2', element.ttl from '1h' to '2h'"));
    }

    @Test
    void programWithAnotherCodecChangesNothing() {
        run(MAP, "open");
        MapSettings other = MapSettings.of("o", "bytes", "bytes").withTtl(Duration.ofHours(1));

        Declaration declaration = new Declaration("a", new UUID(0, 0), List.of("ttl"));
        assertThat(grid.run(new DeclarationAction.DeclareMap(other, declaration)))
                .isInstanceOf(Result.Failed.class);
        run(MAP, "is none");
    }

    @Test
    void olderObjectGetsTheKeysThatItsLevelLacked() {
        grid.upgradeTo(ReplayLevels.STACK_TRACES - 1);
        run(QUEUE, "old");

        run(QUEUE, "file a 1h in.flight.max=3");

        run(QUEUE, "is none in.flight.max=3");
    }

    @Test
    void recordIsBoundedAndEndsWithItsObject() {
        run(QUEUE, "open");
        for (int i = 1; i <= 2 * DeclarationHistory.MAX_DECLARERS; i++) {
            run(QUEUE, "file pod-" + i + " capacity=" + i);
            run(QUEUE, "stop pod-" + i);
        }

        DeclarationRecord record = grid.state.declarations().ofQueue("o");
        assertThat(record.declarers()).hasSize(DeclarationHistory.MAX_DECLARERS);
        assertThat(record.history("capacity").known()).hasSize(DeclarationHistory.MAX_VALUES);
        assertThat(grid.state.queuesMemory().bytes())
                .isGreaterThan(record.memoryBytes() - 1)
                .isGreaterThan(30_000);
        grid.run(QUEUE.delete());
        assertThat(grid.state.queuesMemory().bytes()).isZero();
        assertThat(grid.state.declarations()).isEqualTo(DeclarationRecords.NONE);
    }

    @Test
    void sourcesOfRunningNodesAreBoundedToo() {
        run(QUEUE, "open");
        for (int i = 0; i <= DeclarationHistory.MAX_KEPT_DECLARERS; i++) {
            grid.run(QUEUE.declare()
                    .apply(QueueSettings.of("o", "string"), declaration("a", "file " + i, null, List.of())));
        }

        assertThat(grid.state.declarations().ofQueue("o").declarers()).hasSize(DeclarationHistory.MAX_KEPT_DECLARERS);
    }

    @Test
    void waitingKeysNameTheCommandOrTheOtherSource() {
        List.of("open", "file a 7d max.deliveries=3", "file b max.deliveries=3", "fill", "age")
                .forEach(step -> run(QUEUE, step));

        assertThat(attempt(QUEUE, "file a 1h capacity=9"))
                .isEqualTo(new Result.Declared(
                        grid.state.appliedIndex(),
                        "capacity from 'none' to '9'",
                        "stored elements would expire with element.ttl = 1h (cluster: 7d); to change the cluster: ngrid:queue-set --element-ttl 1h o",
                        "max.deliveries keeps its value while 'b file' declares it"));
    }
}
