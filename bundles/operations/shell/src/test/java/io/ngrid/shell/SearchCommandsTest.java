package io.ngrid.shell;

import static io.ngrid.shell.CommandsTest.answering;
import static io.ngrid.shell.CommandsTest.fake;
import static io.ngrid.shell.CommandsTest.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ElementState;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Field;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.karaf.shell.api.console.Session;
import org.junit.jupiter.api.Test;

/** The search commands at chosen points of a search's progress. ShellCase and RolesTest run them against a real node. */
class SearchCommandsTest {
    private static final Query ANY = new Query("orders", Set.of(), "", Set.of(), "");
    private static final Cause CAUSE = new Cause("no customer *", 2, 1);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Deque<Supplier<Status>> steps = new ArrayDeque<>();
    private final List<Query> queries = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private int width;

    private final class ScriptedSearches implements SearchOperations {
        @Override
        public Status start(Query query) {
            queries.add(query);
            return found(Phase.SEARCHING, 0);
        }

        @Override
        public Status status(String id, Duration timeout) {
            return steps.remove().get();
        }

        @Override
        public List<ElementView> matches(String id, long offset, int max) {
            Content content = new Content(Content.Format.TEXT, "order\033[2J" + "x".repeat(190), 199, false, "");
            return LongStream.range(offset, offset + max)
                    .mapToObj(i -> new ElementBuilder(700 + i, ElementState.DEAD, content)
                            .attempts(3)
                            .reason("no\tstock")
                            .build())
                    .toList();
        }

        @Override
        public List<Cause> causes(String id) {
            return List.of(CAUSE);
        }

        @Override
        public Status cancel(String id) {
            changes.add("cancel");
            return steps.remove().get();
        }

        @Override
        public Status apply(String id, Action action, String target, long confirmed) {
            changes.add(action + " " + confirmed + target);
            return applied(Phase.APPLYING, 0, 0);
        }
    }

    private static Status found(Phase phase, long matches) {
        return new Status("s", ANY, phase, phase == Phase.SEARCHED ? 100 : 40, 100, matches, false, 0, 0, 0, "");
    }

    private static Status applied(Phase phase, long changed, long skipped) {
        return new Status("s", ANY, phase, 100, 100, 5, false, changed, skipped, 0, "");
    }

    private void then(Status... statuses) {
        List.of(statuses).forEach(status -> steps.add(() -> status));
    }

    private void thenCtrlC(Status status) {
        steps.add(() -> {
            Thread.currentThread().interrupt();
            return status;
        });
    }

    private String output() {
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    private String run(NodeCommand command, Object... fields) {
        set(command, "queue", "orders");
        for (int i = 0; i < fields.length; i += 2) {
            set(command, (String) fields[i], fields[i + 1]);
        }
        set(command, "management", fake(Management.class, (self, part, actor) -> switch (part.getName()) {
            case "searches" -> new ScriptedSearches();
            case "json" -> fake(Json.class, (json, write, value) -> "{}");
            default -> fake(part.getReturnType(), (service, method, args) -> null);
        }));
        bytes.reset();
        command.run(new Output(new PrintStream(bytes, true, StandardCharsets.UTF_8), null, width));
        return output();
    }

    @Test
    void printsMatchesAndProgressWhileTheSearchRuns() {
        width = 80;
        then(found(Phase.SEARCHING, 1));
        steps.add(() -> {
            assertThat(output())
                    .contains("700", "reason: no\\tstock")
                    .endsWith("1 match in 40 of 100 elements; Ctrl-C cancels");
            return found(Phase.SEARCHED, 2);
        });
        assertThat(run(new ElementSearchCommand(), "text", "a", "states", "dead,In-Flight", "fields", "key"))
                .containsOnlyOnce("700")
                .containsOnlyOnce("701")
                .containsOnlyOnce("Sequence")
                .doesNotContain("\033")
                .endsWith("2 matches in 100 elements");
        assertThat(output().lines()).allMatch(line -> line.length() <= 80);
        assertThat(queries)
                .containsExactly(new Query(
                        "orders", Set.of(ElementGroup.DEAD, ElementGroup.IN_FLIGHT), "a", Set.of(Field.KEY), ""));
    }

    @Test
    void scriptsGetOneLinePerMatchOrOneLineOfJson() {
        then(found(Phase.SEARCHING, 1), found(Phase.SEARCHED, 2_500));
        assertThat(run(new ElementSearchCommand(), "noFormat", true).lines())
                .hasSize(2_500)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.split("\t", -1).length == 11);
        width = 80;
        then(found(Phase.SEARCHING, 1), found(Phase.SEARCHED, 2), found(Phase.SEARCHED, 0));
        assertThat(run(new ElementSearchCommand(), "json", true)).isEqualTo("{\"elements\":[{},{}],\"search\":{}}");
        assertThat(run(new ElementSearchCommand(), "json", true)).isEqualTo("{\"elements\":[],\"search\":{}}");
    }

    @Test
    void maximumEndsTheSearch() {
        then(found(Phase.SEARCHING, 9), found(Phase.CANCELLED, 9));
        assertThat(run(new ElementSearchCommand(), "noFormat", true, "max", 2L)).hasLineCount(2);
        assertThat(changes).containsExactly("cancel");
    }

    @Test
    void ctrlCCancelsTheSearchAndChangesNothing() {
        width = 80;
        thenCtrlC(found(Phase.SEARCHING, 1));
        then(found(Phase.CANCELLED, 1));
        assertThatThrownBy(() -> run(new ElementSearchCommand()))
                .hasMessageStartingWith("cancelled search: 1 match in 40");
        thenCtrlC(found(Phase.SEARCHED, 5));
        assertThatThrownBy(() -> run(new ElementRetryAllCommand(), "force", true))
                .hasMessageStartingWith("cancelled search");
        assertThat(changes).containsExactly("cancel");
    }

    @Test
    void ctrlCDuringAChangePrintsItsFinalCounts() {
        width = 80;
        then(found(Phase.SEARCHED, 5));
        thenCtrlC(applied(Phase.APPLYING, 1, 0));
        then(applied(Phase.APPLYING, 1, 0), applied(Phase.CANCELLED, 3, 0));
        assertThatThrownBy(() -> run(new ElementRetryAllCommand(), "force", true))
                .hasMessage("partial result: retried 3 of 5 matches.");
        assertThat(output()).endsWith("retried 3 of 5 matches.");
    }

    @Test
    void incompleteResultsFailTheCommand() {
        then(new Status("s", ANY, Phase.SEARCHED, 40, 100, 1, true, 0, 0, 0, "It reached the limit."));
        assertThatThrownBy(() -> run(new ElementSearchCommand()))
                .hasMessage("incomplete search: 1 match in 40 of 100 elements. It reached the limit.");
        assertThat(output()).contains("700");

        then(found(Phase.SEARCHED, 5), applied(Phase.APPLIED, 4, 1));
        assertThatThrownBy(() -> run(new ElementDeleteAllCommand(), "text", "a", "force", true))
                .hasMessageStartingWith("partial result: deleted 4 of 5 matches, and skipped 1");

        then(found(Phase.SEARCHED, 3));
        assertThatThrownBy(() -> run(new CauseListCommand())).hasMessageContaining("cover 2 of 3");
    }

    @Test
    void changesNeedAConfirmationOfTheirNumber() {
        Session batch = fake(Session.class, (self, method, args) -> {
            throw new UnsupportedOperationException(String.valueOf(args[0]));
        });
        Status five = found(Phase.SEARCHED, 5);
        then(five, five, five);
        assertThatThrownBy(() -> run(new ElementMoveAllCommand(), "text", "a", "target", "b", "session", batch))
                .hasMessageContaining("--confirm 5")
                .hasRootCauseMessage("Move 5 elements of queue orders to queue b? (yes/no): ");
        assertThat(run(new ElementRetryAllCommand(), "session", answering("no")))
                .isEqualTo("nothing was changed");
        assertThatThrownBy(() -> run(new ElementRetryAllCommand(), "confirm", 4L, "force", true))
                .hasMessage("nothing was changed: --confirm is 4, but the search found 5 matches");
        assertThatThrownBy(() -> run(new ElementDeleteAllCommand(), "text", "", "force", true))
                .hasMessageContaining("give a text");
        assertThatThrownBy(() -> run(new ElementRetryAllCommand(), "states", "ready"))
                .hasMessageContaining("only to dead letters");
        assertThat(changes).isEmpty();

        then(five, applied(Phase.APPLIED, 5, 0), five, applied(Phase.APPLIED, 5, 0));
        assertThat(run(new ElementRetryAllCommand(), "session", answering("yes")))
                .isEqualTo("retried 5 matches");
        assertThat(run(new ElementMoveAllCommand(), "text", "a", "target", "b", "confirm", 5L))
                .isEqualTo("moved 5 matches");
        assertThat(changes).containsExactly("RETRY 5", "MOVE 5b");
    }

    @Test
    void retryWithoutTheExpectedMatchesSaysWhatItSearches() {
        width = 200;
        then(found(Phase.SEARCHED, 0), found(Phase.SEARCHED, 0), found(Phase.SEARCHED, 0));
        assertThat(run(new ElementRetryAllCommand(), "text", "a")).contains("retried 0 matches", "only dead letters");
        assertThatThrownBy(() -> run(new ElementRetryAllCommand(), "confirm", 3L))
                .hasMessageContaining("found 0");
        assertThat(output()).contains("only dead letters");
        assertThat(run(new ElementDeleteAllCommand(), "text", "a")).isEqualTo("deleted 0 matches");
    }

    @Test
    void theIdOfACauseSelectsItsDeadLetters() {
        Status two = found(Phase.SEARCHED, 2);
        then(two, two, two, two);
        String id = run(new CauseListCommand(), "noFormat", true).split("\t", 2)[0];
        assertThat(id).isEqualTo(SearchFormat.id(CAUSE)).matches("c\\p{XDigit}{7}");
        run(new ElementSearchCommand(), "cause", id);
        assertThat(queries).endsWith(new Query("orders", Set.of(ElementGroup.DEAD), "", Set.of(), CAUSE.cause()));
        assertThatThrownBy(() -> run(new ElementDeleteAllCommand(), "cause", "", "force", true))
                .hasMessageContaining("has the cause");
        assertThat(changes).isEmpty();
    }
}
