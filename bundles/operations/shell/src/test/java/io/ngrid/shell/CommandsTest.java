package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ClientLink;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferResult;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.DamagedElements;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Views;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.security.PrivilegedAction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.apache.karaf.shell.api.console.Session;
import org.junit.jupiter.api.Test;

/** The translation between commands and the management service. ShellCase runs them against a real node. */
class CommandsTest {
    private static final String ORDERS = "orders";

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final List<String> calls = new ArrayList<>();

    /** The results of the service's methods by name. An exception is thrown. */
    private final Map<String, Object> results = new HashMap<>(Map.of(
            "gateways",
            List.of(),
            "purge",
            new ChangeResult.Purged(7, 0),
            "delete",
            new ChangeResult.Deleted(0),
            "deleteElement",
            new ChangeResult.Deleted(0),
            "retryElement",
            Simple.REQUEUED,
            "deliverElement",
            Simple.READY,
            "moveElement",
            new ChangeResult.Moved("other", 1, 0),
            "create",
            Simple.CREATED,
            "pause",
            new ChangeResult.Paused(0),
            "resume",
            Simple.RESUMED));

    private DeliverySettings settings = DeliverySettings.UNSET;
    private long size = 7;
    private long dead;
    private long blocked;
    private boolean paused;
    private String limitedBy = "";
    private boolean caughtUp;
    private int width;

    static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private Management management() {
        return fake(
                Management.class,
                (self, part, actor) -> fake(part.getReturnType(), (service, method, args) -> {
                    String name = method.getName();
                    caughtUp |= name.equals("statusNow") || name.equals("storedSettings");
                    if (!results.containsKey(name) && (name.equals("status") || name.equals("statusNow"))) {
                        return TablesTest.status(caughtUp ? List.of(currentQueue()) : List.of());
                    }
                    if (name.equals("queues")) {
                        return List.of(new QueueSummary(
                                ORDERS, "", "string", paused, size, 1, 2, dead, 10, 0, 0, 0, 4, 0, "", "", 0, -1, 0,
                                ORDERS, limitedBy, ""));
                    }
                    calls.add((actor == null ? "" : ((Actor) actor[0]).user() + " ") + name + Arrays.toString(args));
                    if (results.get(name) instanceof RuntimeException failure) {
                        throw failure;
                    }
                    return results.getOrDefault(
                            name,
                            switch (name) {
                                case "allFindings", "held", "deadLetters" -> List.of();
                                case "olderNodes" -> "";
                                case "figures" -> Map.of();
                                case "damagedElements" -> new DamagedElements(0, List.of());
                                default -> null;
                            });
                }));
    }

    private NodeStatus.QueueView currentQueue() {
        return new NodeStatus.QueueView(
                ORDERS,
                "string",
                List.of(),
                size,
                10,
                FullPolicy.REJECT,
                7,
                0,
                0,
                settings,
                Views.deliveries("orders.dlq")
                        .with("inFlight", 2)
                        .with("delayed", 1 + blocked)
                        .with("dead", dead)
                        .with("blocked", blocked)
                        .with("blocker", blocked == 0 ? null : new NodeStatus.Blocker(61, 8, false, 0))
                        .build(),
                0,
                0,
                paused,
                ORDERS);
    }

    /** Injects a field, as Karaf does. */
    static void set(NodeCommand command, String name, Object value) {
        for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    try {
                        field.setAccessible(true);
                        field.set(command, value);
                        return;
                    } catch (IllegalAccessException e) {
                        throw new AssertionError(e);
                    }
                }
            }
        }
        throw new AssertionError(name);
    }

    /** Runs a command with pairs of field names and values. */
    private String run(NodeCommand command, Object... fields) {
        for (int i = 0; i < fields.length; i += 2) {
            set(command, (String) fields[i], fields[i + 1]);
        }
        set(command, "management", management());
        caughtUp = false;
        errors.reset();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        command.run(new Output(
                new PrintStream(bytes, true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8),
                width));
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    static Session answering(String answer) {
        return fake(Session.class, (self, method, args) -> answer);
    }

    private static ConnectionSummary connection(int number, int blocked) {
        return new ConnectionSummary(
                "amqp-" + number,
                "id\u001b" + "x".repeat(200),
                "alice",
                "127.0.0.1:9",
                "QpidJMS",
                1,
                1,
                2,
                0,
                blocked,
                3,
                0);
    }

    @Test
    void withoutAGatewayTheCommandsSaySo() {
        results.put("listAll", new ConnectionOperations.Listing(List.of(), List.of()));
        assertThat(run(new ConnectionListCommand())).endsWith(ConnectionTables.NO_GATEWAY);
        assertThat(run(new GatewayInfoCommand())).endsWith(ConnectionTables.NO_GATEWAY);
        assertThat(run(new ConnectionListCommand(), "noFormat", true)).isEmpty();
    }

    @Test
    void statusNamesTheNodesThatKeepTheLevelFromRising() {
        results.put("refusedFiles", List.of());
        results.put("nodes", List.of());
        assertThat(run(new StatusCommand())).doesNotContain("Level waits");
        results.put("olderNodes", "the learner branch supports level 13: upgrade it");
        assertThat(run(new StatusCommand())).containsPattern("Level waits .*the learner branch");
    }

    @Test
    void statusEndsWithTheProblemOfAGateway() {
        results.put("refusedFiles", List.of());
        results.put("nodes", List.of());
        assertThat(run(new StatusCommand())).doesNotContain("Gateway");
        results.put(
                "gateways",
                List.of(new GatewaySummary(
                        "amqp",
                        "127.0.0.1:5672",
                        false,
                        "The port is busy.",
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        7,
                        0,
                        0,
                        0,
                        0,
                        0,
                        new GatewayHealth.Report(
                                List.of(), Instant.parse("2099-03-01T12:00:00Z").toEpochMilli(), 0))));
        assertThat(run(new StatusCommand())).containsPattern("Gateway +\\| amqp at 127.0.0.1:5672: The port is busy.$");
        assertThat(run(new GatewayInfoCommand()))
                .containsPattern("Failed logins +\\| 7")
                .containsPattern("Certificate expiry +\\| 2099-03-01");
    }

    @Test
    void connectionListIsBoundedAndFitsATerminal() {
        results.put(
                "listAll",
                new ConnectionOperations.Listing(
                        IntStream.rangeClosed(1, 10_000)
                                .mapToObj(i -> connection(i, i == 777 ? 1 : 0))
                                .toList(),
                        List.of()));
        assertThat(run(new ConnectionListCommand(), "noFormat", true).lines()).hasSize(100);
        assertThat(run(new ConnectionListCommand(), "noFormat", true, "blocked", true)
                        .lines())
                .singleElement()
                .asString()
                .startsWith("amqp-777");
        assertThatThrownBy(() -> run(new ConnectionListCommand(), "max", 0)).hasMessageContaining("1 or more");
        width = 80;
        String shown = run(new ConnectionListCommand(), "text", "ali", "destination", ORDERS);
        assertThat(calls).anyMatch(call -> call.endsWith("listAll[ali, orders]"));
        assertThat(shown).contains("Blocked", "--max 10000").doesNotContain("\u001b");
        assertThat(shown.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void connectionListNamesAMissingNodeForPeopleAndScripts() {
        results.put(
                "listAll",
                new ConnectionOperations.Listing(
                        List.of(connection(1, 0)),
                        List.of(new ConnectionOperations.Missing("node-3", "it is unreachable"))));
        run(new ConnectionListCommand());
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .contains("connections of node-3 are missing: it is unreachable");
        assertThat(run(new ConnectionListCommand(), "noFormat", true).lines())
                .hasSize(2)
                .last()
                .asString()
                .startsWith("?@node-3");
    }

    @Test
    void connectionIsShownWithItsLinksAndClosedOnlyAfterConfirmation() {
        results.put(
                "detail",
                new ConnectionDetail(
                        connection(1, 1),
                        List.of(new ConnectionDetail.Link(
                                ClientLink.Role.PRODUCER, "a/b", ORDERS, "", "", 0, 5, "it is full", ORDERS))));
        assertThat(run(new ConnectionInfoCommand(), "id", "amqp-1")).contains("alice", "producer", "a/b", "it is full");
        run(new ConnectionCloseCommand(), "id", "amqp-1", "session", answering("no"));
        assertThat(calls).noneMatch(call -> call.endsWith("close[amqp-1]"));
        run(new ConnectionCloseCommand(), "id", "amqp-1", "session", answering("yes"));
        assertThat(calls).anyMatch(call -> call.endsWith("close[amqp-1]"));
    }

    @Test
    void showsRecentChanges() {
        assertThat(run(new QueueListCommand())).contains(ORDERS);
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).contains("Capacity");
    }

    @Test
    void incompleteListOfElementsInFlightNamesTheCommandForAll() {
        HeldElement held = new HeldElement(5, "node-2", 1, 1_000);
        results.put("status", TablesTest.status(List.of(currentQueue())));
        results.put("held", List.of(held, held));
        run(new QueueInfoCommand(), "queue", ORDERS);
        assertThat(errors.size()).isZero();
        results.put("held", List.of(held));
        run(new QueueInfoCommand(), "queue", ORDERS);
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("ngrid:element-list --state in-flight orders");
    }

    @Test
    void aReachedLimitIsEvidentOnATerminal() {
        String piped = run(new QueueListCommand());
        limitedBy = "delivery.rate";
        assertThat(run(new QueueListCommand())).isEqualTo(piped);
        width = 80;
        assertThat(run(new QueueListCommand())).contains("orders (limited)");
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).containsPattern("Limited by +. delivery.rate");
    }

    @Test
    void pauseIsEvidentButLeavesPipedColumnsUnchanged() {
        String running = run(new QueueListCommand());
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).doesNotContain("Paused");
        paused = true;
        assertThat(run(new QueueListCommand())).isEqualTo(running);
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("paused: orders");
        assertThat(run(new QueueListCommand(), "noFormat", true).split("\t")).hasSize(18);
        assertThat(errors.size()).isZero();
        assertThat(run(new QueueListCommand(), "noFormat", true, "wide", true))
                .containsPattern("\t4 *\ttrue *\t0 *\t1$");
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).containsPattern("(?m)Paused +\\| true$");
        width = 80;
        assertThat(run(new QueueListCommand())).contains("orders (paused)", "Consumers", "--wide");
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).contains("ngrid:queue-resume orders");
        assertThat(run(new QueueListCommand(), "noFormat", true).split("\t")).hasSize(18);
    }

    @Test
    void showsBlockedElementsButLeavesPipedCountsUnchanged() {
        blocked = 300;
        assertThat(run(new QueueListCommand(), "noFormat", true).split(" *\t"))
                .hasSize(18)
                .contains("301");
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)
                        .replaceAll(" +", " ")
                        .lines())
                .contains("Delayed | 301", "Scheduled | 1", "Blocked | 300", "Blocker | 61");
        width = 80;
        assertThat(run(new QueueListCommand())).contains("301 (300 blocked)");
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).contains("element 61, 8 attempts");
    }

    private static ElementView element(ElementState state, String reason, long blockedBy, String holder) {
        Content content = new Content(Content.Format.TEXT, "x".repeat(200), 200, false, "");
        boolean held = !holder.isEmpty();
        return new ElementView(
                200,
                state,
                1,
                5_000,
                held ? 9_000 : -1,
                "node-1",
                reason,
                content,
                blockedBy < 0 ? "" : "k",
                "",
                Map.of(),
                4,
                -1,
                blockedBy,
                holder,
                held ? 360_000 : -1,
                "",
                Map.of());
    }

    private String listAt80Columns(String state, ElementView element) {
        width = 80;
        results.put("element", element);
        results.put("stackTrace", "");
        results.put("elementsIn", new QueueOperations.Page(List.of(element), -1));
        String list = run(new ElementListCommand(), "queue", ORDERS, "state", state);
        assertThat(list.lines()).allMatch(line -> line.length() <= 80);
        return list;
    }

    @Test
    void scriptsGetAStackTraceOnlyOnRequest() {
        results.put("element", element(ElementState.DEAD, "why", -1, ""));
        results.put("stackTrace", "Error\n    at \033[2J");
        String printed = "Error\n    at " + Printable.of("\033[2J");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS)).doesNotContain("Error");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS, "onlyStackTrace", true))
                .isEqualToNormalizingNewlines(printed);
        width = 80;
        assertThat(run(new ElementGetCommand(), "queue", ORDERS).lines())
                .endsWith("Stack trace:", "Error", "    at " + Printable.of("\033[2J"));

        results.put("stackTrace", "");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS)).doesNotContain("Stack trace");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS, "onlyStackTrace", true))
                .isEqualTo("element 0 has no stack trace");
    }

    @Test
    void narrowListsKeepTheColumnsThatExplainTheirState() {
        assertThat(listAt80Columns("dead", element(ElementState.DEAD, "no stock " + "y".repeat(99), -1, "")))
                .contains("Reason", "no stock")
                .doesNotContain("Remaining");

        assertThat(listAt80Columns("BLOCKED", element(ElementState.DELAYED, "", 61, "")))
                .contains("blocked", "waits for 61");
        assertThat(calls).endsWith(" elementsIn[orders, BLOCKED, 0, 20]");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS, "noFormat", true)
                        .replaceAll(" *\t", "=")
                        .lines())
                .contains("State=delayed", "Blocked by=61");

        assertThat(listAt80Columns("in-flight", element(ElementState.IN_FLIGHT, "timeout", -1, "shop [7]")))
                .contains("shop [7]", "6 min");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS)).contains("shop [7]", "6 min", "timeout");
    }

    @Test
    void offerPrintsItsSequenceForPeopleAndOnRequest() {
        results.put("offer", new OfferResult(OfferResult.Status.ADDED, 17));
        assertThat(run(new QueueOfferCommand(), "queue", ORDERS, "text", "a")).isEqualTo("offered");
        assertThat(run(new QueueOfferCommand(), "queue", ORDERS, "text", "a", "sequence", true))
                .isEqualTo("offered 17");
        width = 80;
        assertThat(run(new QueueOfferCommand(), "queue", ORDERS, "text", "a")).isEqualTo("offered (sequence 17)");
    }

    @Test
    void mapKeysHavePagesButScriptsThatDoNotAskForThemGetOnlyKeys() {
        results.put("keys", new MapOperations.KeyPage(List.of("a b", "a ", ""), "p1"));
        assertThat(run(new MapKeysCommand(), "map", "m", "max", 3, "prefix", "a"))
                .isEqualTo("a b\na");
        assertThat(errors.size()).isZero();
        run(new MapKeysCommand(), "map", "m", "max", 6, "from", "p0");
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("--from p1");
        assertThat(calls).containsExactly(" keys[m, a, , 3]", " keys[m, , p0, 6]", " keys[m, , p1, 3]");
        width = 80;
        assertThat(run(new MapKeysCommand(), "map", "m", "max", 3).lines())
                .containsExactly("a b", "'a '", "''", "Next page: --from p1");
    }

    @Test
    void mapListHidesTheInternalMapsOnlyInATerminal() {
        String[] names = {"ngrid.amqp.claims", "ngrid.schedules", "prices"};
        NodeStatus status = TablesTest.statusWithMaps(names);
        results.put("statusNow", status);
        results.put(
                "maps",
                Stream.of(names)
                        .map(name -> new MapSummary(name, "string", "bytes", 3, 40, 0, 424))
                        .toList());
        assertThat(run(new MapListCommand())).contains(names);
        width = 120;
        assertThat(run(new MapListCommand())).contains("prices", "--all").doesNotContain("ngrid.");
        assertThat(run(new MapListCommand(), "all", true)).contains(names);
        assertThat(run(new MapListCommand(), "noFormat", true)).contains(names);
        assertThat(new MapNameCompleter().names(status)).containsExactly("prices");
    }

    @Test
    void mapEntriesHaveTheirValuesExpiryAndHolders() {
        Content value = new Content(Content.Format.TEXT, "up\u001b", 300, true, "");
        results.put(
                "entries",
                new MapOperations.EntryPage(
                        List.of(new MapOperations.Entry("member", 7, value, 9_000, "shop [7]", "node-2")), "p1"));
        width = 100;
        assertThat(run(new MapEntriesCommand(), "map", "m"))
                .containsSubsequence("member", "9", "shop [7] on node-2", "up\\u001b...", "--from p1");
    }

    @Test
    void jsonIsPrintableAscii() {
        results.put("write", "[\"a\u009b\u202e\u00e9\u007f" + Character.toString(0x20000) + "\"]");
        paused = true;
        assertThat(run(new QueueListCommand(), "json", true))
                .isEqualTo("[\"a\\u009b\\u202e\\u00e9\\u007f\\ud840\\udc00\"]");
        assertThat(errors.size()).isZero();
    }

    /** As with bin/client -b. */
    @Test
    void confirmationWithoutTerminalSuggestsForce() {
        Session batch = fake(Session.class, (self, method, args) -> {
            throw new UnsupportedOperationException();
        });
        for (NodeCommand command : List.of(new QueueDeleteCommand(), new QueuePurgeCommand())) {
            assertThatThrownBy(() -> run(command, "queue", ORDERS, "session", batch))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("nothing was changed")
                    .hasMessageContaining("--force");
            assertThat(run(command, "force", true)).isEqualTo("done");
        }
        assertThat(calls).containsOnlyOnce(" delete[orders, true]", " purge[orders]");
    }

    private static ElementView element(long sequence) {
        return new ElementBuilder(sequence, ElementState.DEAD, new Content(Content.Format.TEXT, "x", 1, false, ""))
                .attempts(3)
                .reason("no stock")
                .build();
    }

    @Test
    void deletesDamagedElementsWithoutReadingThemAndNamesUnaskedMembers() {
        DamagedElements damaged = new DamagedElements(1, List.of("node-2"));
        results.put("damagedElement", Optional.of(damaged));
        results.put("damagedElements", damaged);
        results.put("deleteDamagedElements", new ChangeResult.DeletedDamaged(damaged));
        List<String> prompts = new ArrayList<>();
        Session yes = fake(Session.class, (self, method, args) -> {
            prompts.add((String) args[0]);
            return "yes";
        });

        run(new ElementDeleteCommand(), "queue", ORDERS, "sequence", 5L, "session", yes);
        run(new ElementDeleteDamagedCommand(), "queue", ORDERS, "session", yes);

        assertThat(prompts).hasSize(2).allMatch(prompt -> prompt.contains("node-2 could not be asked"));
        assertThat(calls)
                .contains(" deleteElement[orders, 5]", " deleteDamagedElements[orders, 1]")
                .doesNotContain(" element[orders, 5]");
    }

    @Test
    void describesChecksAndRepairs() {
        assertThat(NodeStatsCommand.describe(
                        "node-1", new Integrity(1_500, 2, 1, 3, "", 4, 0, List.of(), List.of(), "")))
                .isEqualTo(
                        "Files of node-1: last complete check 1970-01-01T00:00:01Z; repaired 2 elements and 1 file; still damaged: 4 elements and 3 files");
    }

    @Test
    void deletesElementOnlyAfterYes() {
        results.put("damagedElement", Optional.empty());
        results.put("element", element(5));
        assertThat(run(new ElementDeleteCommand(), "queue", ORDERS, "sequence", 5L, "session", answering("no")))
                .isEqualTo("nothing was changed");
        assertThat(calls).noneMatch(call -> call.contains("deleteElement"));
        assertThat(run(new ElementDeleteCommand(), "queue", ORDERS, "sequence", 5L, "session", answering("yes")))
                .isEqualTo("done");
        assertThat(calls).endsWith(" deleteElement[orders, 5]");
    }

    @Test
    void elementCommandsCallTheirOperations() {
        run(new ElementRetryCommand(), "queue", ORDERS, "sequence", 1L);
        run(new ElementDeliverCommand(), "queue", ORDERS, "sequence", 2L);
        run(new ElementMoveCommand(), "queue", ORDERS, "sequence", 3L, "target", "other");
        assertThat(calls)
                .containsExactly(
                        " retryElement[orders, 1]", " deliverElement[orders, 2]", " moveElement[orders, 3, other]");
    }

    @Test
    void showsOrderingKeyAndHeadersButLeavesPipedColumnsUnchanged() {
        ElementView waiting = new ElementBuilder(
                        5, ElementState.DELAYED, element(5).content())
                .orderingKey("k\033[2J")
                .headers(Map.of("trace", "a\nb", "by", "c"))
                .build();
        results.put("element", waiting);
        results.put("elementsIn", new QueueOperations.Page(List.of(waiting), -1));
        String key = Printable.of(waiting.orderingKey());
        String trace = Printable.of("trace=a\nb");
        NodeCommand list = new ElementListCommand();

        assertThat(run(list, "queue", ORDERS, "state", "delayed", "noFormat", true)
                        .split("\t"))
                .hasSize(9);
        assertThat(run(list, "wide", true)).hasLineCount(1).contains(key).endsWith("by=c, " + trace);
        width = 120;
        assertThat(run(list, "noFormat", false, "wide", false)).contains("waits for its key", key);
        width = 80;
        assertThat(run(list)).contains("waits for its key");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS, "sequence", 5L))
                .contains("waits for its key", key, "by=c", trace)
                .doesNotContain("\033")
                .endsWith("x");
    }

    @Test
    void listsCurrentLocksAndRaisesTheirTokens() {
        results.put("locks", List.of(new LockView("report", 42, "node-2", "shop [7]", 15_000, 12_500, false)));
        assertThat(run(new LockListCommand(), "noFormat", true).split(" *\t"))
                .containsExactly("report", "node-2", "42", "15.0 s", "12.5 s", "shop [7]");
        assertThat(caughtUp).isTrue();

        results.put("raiseTokens", "the next token is 501");
        assertThat(run(new LockFloorCommand(), "floor", 500L)).isEqualTo("the next token is 501");
        assertThat(calls).endsWith(" raiseTokens[500]");
    }

    @Test
    void breaksTheLockOfTheHolderThatItShows() {
        results.put("locks", List.of(new LockView("report", 42, "node-2", "shop [7]", 15_000, 12_500, true)));
        results.put("breakLock", "lock report is broken");

        assertThat(run(new LockBreakCommand(), "name", "report", "force", true)).startsWith("lock report is broken");
        assertThat(calls).endsWith(" breakLock[report, 42]");
        run(new LockBreakCommand(), "name", "report", "token", 41L, "force", true);
        assertThat(calls).endsWith(" breakLock[report, 41]");
        assertThat(run(new LockListCommand())).contains("(broken) shop [7]");
    }

    @Test
    void setsAndShowsTheDeduplicationWindow() {
        results.put("set", Simple.CHANGED);
        run(new QueueSetCommand(), "queue", ORDERS, "dedupWindow", "2h");
        assertThat(calls).containsExactly(" set[orders, {dedup.window=2h}]");
        settings = settings.withDedupWindow(Duration.ofHours(2));
        assertThat(run(new QueueInfoCommand(), "queue", ORDERS)).containsPattern("Deduplication window +\\| PT2H");
    }

    @Test
    void elementListNamesTheNextPage() {
        width = 80;
        results.put("elementsIn", new QueueOperations.Page(List.of(element(5)), 9));
        assertThat(run(new ElementListCommand(), "queue", ORDERS, "state", "in-flight", "from", 2L))
                .endsWith("Next page: ngrid:element-list --state in-flight --from 9 orders");
        assertThat(calls).containsExactly(" elementsIn[orders, IN_FLIGHT, 2, 20]");
        assertThatThrownBy(() -> run(new ElementListCommand(), "state", "lost"))
                .hasMessageStartingWith("--state lost is not allowed");
    }

    @Test
    void eventsOfAQueueIncludeItsElements() {
        results.put(
                "events",
                Stream.of("orders#4", "orders2", ORDERS)
                        .map(target -> new ClusterEvent(
                                0, "node-1", "alice", Actor.Channel.HTTP, "action", target, false, "why"))
                        .toList());
        assertThat(run(new EventListCommand(), "target", ORDERS, "noFormat", true))
                .hasLineCount(2)
                .contains("orders#4", "FAILED: why")
                .doesNotContain("orders2");
    }

    @Test
    void readinessUsesItsOwnChecksWithoutWaiting() {
        results.put("checks", List.of(new HealthCheck(false, "deadletters", "2")));
        results.put("readiness", List.of(new HealthCheck(true, "leader", "node-2")));
        assertThatThrownBy(() -> run(new CheckCommand())).hasMessage("1 of 1 checks failed");
        assertThat(run(new CheckCommand(), "ready", true)).isEqualTo("OK   leader node-2");
        assertThat(caughtUp).isFalse();
        results.put("mayStop", new HealthCheck(false, "stop", "there is no leader"));
        assertThatThrownBy(() -> run(new CheckCommand(), "mayStop", true)).hasMessage("1 of 1 checks failed");
    }

    @Test
    void passesGivenOptionsAsKeysOnBehalfOfTheUser() {
        results.put("set", Simple.CHANGED);
        Subject alice = new Subject();
        alice.getPrincipals().addAll(List.of(new RolePrincipal("admin"), new UserPrincipal("alice")));
        Subject.doAs(alice, (PrivilegedAction<String>)
                () -> run(new MapSetCommand(), "map", "prices", "valueClasses", "", "ttl", "none"));
        run(new QueueSetCommand(), "queue", ORDERS, "capacityBytes", "1MB", "maxDeliveries", "3");
        assertThat(calls)
                .containsExactly(
                        "alice set[prices, {value.classes=, ttl=none}]",
                        " set[orders, {capacity.bytes=1MB, max.deliveries=3}]");
    }

    /** Named like Karaf's principals, which the shell recognizes by their simple names. */
    private record UserPrincipal(String getName) implements Principal {}

    private record RolePrincipal(String getName) implements Principal {}

    @Test
    void invalidSettingIsReportedAsItsOption() {
        results.put("set", new SettingException("", "element.ttl", "soon is not allowed; allowed: 1h", null));
        assertThatThrownBy(() -> run(new QueueSetCommand(), "queue", ORDERS, "elementTtl", "soon"))
                .hasMessage("--element-ttl soon is not allowed; allowed: 1h");
        assertThatThrownBy(() -> run(new QueueSetCommand(), "queue", ORDERS, "pairs", List.of("element.ttl=soon")))
                .hasMessage("--setting element.ttl soon is not allowed; allowed: 1h");
    }

    @Test
    void passesTheOptionsOfAnOffer() {
        results.put("offer", new OfferResult(OfferResult.Status.DUPLICATE, 1));
        assertThat(run(
                        new QueueOfferCommand(),
                        "queue",
                        ORDERS,
                        "text",
                        "a",
                        "priority",
                        "9",
                        "dedupKey",
                        "k",
                        "headers",
                        List.of("region=e=u")))
                .isEqualTo("duplicate");
        assertThat(calls).containsExactly(" offer[orders, a, {priority=9, dedup.key=k, header.region=e=u}]");
        assertThatThrownBy(() ->
                        run(new TopicPublishCommand(), "topic", ORDERS, "text", "a", "headers", List.of("region")))
                .hasMessage("--header region is not allowed; allowed: KEY=VALUE");
    }

    @Test
    void topicInfoListsSubscriptionsWithEscapedFilters() {
        QueueSummary full = new QueueSummary(
                "orders.eu",
                "",
                "string",
                false,
                7,
                1,
                2,
                0,
                10,
                0,
                0,
                0,
                4,
                0,
                ORDERS,
                "a=\u001b[2J",
                3,
                -1,
                0,
                "orders.eu",
                "",
                "");
        results.put("summary", new TopicSummary(ORDERS, "string", 13, 0, List.of(full), List.of("orders.eu"), 0));
        results.put("settings", Map.of("codec", "string"));
        assertThat(run(new TopicInfoCommand(), "topic", ORDERS))
                .containsPattern("Full +\\| orders.eu")
                .containsPattern("orders.eu +\\| a=\\S+ +\\| 10 +\\| 0 +\\| 3 ")
                .doesNotContain("\u001b");
    }

    @Test
    void showsPriorityAndTimeToLiveOnlyIfAnElementHasThem() {
        Content content = new Content(Content.Format.TEXT, "a", 1, false, "");
        ElementView plain = new ElementBuilder(1, ElementState.READY, content).build();
        ElementView urgent = new ElementBuilder(2, ElementState.READY, content)
                .priority(9)
                .ttlMillis(60_000)
                .build();
        width = 200;
        results.put("elementsIn", new QueueOperations.Page(List.of(plain), -1));
        assertThat(run(new ElementListCommand(), "queue", ORDERS)).doesNotContain("Priority", "TTL");
        results.put("elementsIn", new QueueOperations.Page(List.of(plain, urgent), -1));
        assertThat(run(new ElementListCommand(), "queue", ORDERS)).contains("Priority", "TTL", "1m");
        results.put("element", urgent);
        assertThat(run(new ElementGetCommand(), "queue", ORDERS)).contains("Priority", "Time to live");
        width = 0;
        assertThat(run(new ElementListCommand(), "queue", ORDERS, "wide", true))
                .contains("1m")
                .doesNotContain("PT1M");
        assertThat(run(new ElementGetCommand(), "queue", ORDERS)).doesNotContain("PT1M");
    }

    @Test
    void passesAnyKeyWithItsValue() {
        results.put("set", Simple.CHANGED);
        run(new MapSetCommand(), "map", "prices", "ttl", "1h", "pairs", List.of("a.b = c=d", "key.classes="));
        assertThat(calls).containsExactly(" set[prices, {ttl=1h, a.b=c=d, key.classes=}]");
        assertThatThrownBy(() -> run(new MapSetCommand(), "map", "prices", "ttl", "1h", "pairs", List.of("ttl=2h")))
                .hasMessage("the setting ttl is given twice");
        assertThatThrownBy(() -> run(new MapSetCommand(), "map", "prices", "pairs", List.of("ttl")))
                .hasMessage("--setting ttl is not allowed; allowed: KEY=VALUE");
    }

    @Test
    void redriveExplainsRemainingDeadLetters() {
        NodeCommand redrive = new QueueRedriveCommand();
        results.put("redrive", new QueueOperations.Redriven(95, 0, ""));
        assertThat(run(redrive, "queue", ORDERS)).isEqualTo("put back 95");

        results.put("redrive", new QueueOperations.Redriven(0, 1_766, "queue orders is full"));
        assertThat(run(redrive)).isEqualTo("put back 0 of 1766: queue orders is full");
        results.put("redrive", new QueueOperations.Redriven(5, 1_766, ""));
        assertThat(run(redrive, "max", 5L)).isEqualTo("put back 5 of 1771");
    }

    @Test
    void topicSubscribeTakesTheLimitsOfAQueue() {
        results.put("subscribe", Simple.CREATED);
        run(new TopicSubscribeCommand(), "topic", ORDERS, "name", "audit", "capacity", "3", "dedupWindow", "1h");
        assertThat(calls.toString()).contains("capacity=3", "dedup.window=1h");
    }

    @Test
    void statusBeginsWithAVerdictOnlyOnATerminal() throws Exception {
        results.put("refusedFiles", List.of());
        results.put("nodes", List.of());
        results.put(
                "allFindings",
                List.of(new Finding(
                        Finding.Severity.WARNING, "paused", Finding.Subject.QUEUE, ORDERS, "It is paused.", "")));
        results.put("timeToUpgrade", Optional.of(Duration.ofMinutes(42)));
        assertThat(run(new StatusCommand())).startsWith("Property").doesNotContain("serves");

        width = 200;
        assertThat(run(new StatusCommand()).lines())
                .startsWith(
                        "The cluster serves. ngrid:findings has advice on 1 finding:",
                        "WARNING: It is paused.",
                        "The versions are mixed: 1.0.0 on node-1; 1.1.0 on node-2.",
                        "Time left to downgrade: 42 minutes. Then the feature level rises.",
                        "");
        StatusCommand forScripts = new StatusCommand();
        set(forScripts, "noFormat", true);
        assertThat(run(forScripts)).startsWith("Node");

        results.put("allFindings", List.of());
        results.put("timeToUpgrade", Optional.empty());
        assertThat(run(new StatusCommand())).contains("There are no findings.", "A downgrade is still possible");
    }

    @Test
    void policyListHintsAtAPolicyForDeadLetterQueues() {
        QueueSettings defaults = Settings.QUEUE.defaults("policy");
        results.put("list", List.of(new Policy("orders.*", defaults), new Policy("*.dlq", defaults)));
        assertThat(run(new PolicyListCommand()).lines()).containsExactly("orders.*", "*.dlq");
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .contains("*.dlq has no effect on dead-letter queues", "dead.letters.max")
                .hasLineCount(1);
    }
}
