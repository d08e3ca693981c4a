package io.ngrid.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RoutesTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `((?:GET|POST) [a-z/-]+)` \\|(?: (viewer|manager|admin) \\|)?");

    @Test
    void theManualListsEveryRouteWithItsRole() throws IOException {
        List<String> expected =
                new ArrayList<>(List.of("POST login viewer", "GET session viewer", "POST logout viewer"));
        Api.ROUTES.forEach(route -> expected.add(route.method() + " " + route.path() + " " + route.role()));

        assertThat(ROW.matcher(manual())
                        .results()
                        .map(row -> row.group(1) + " " + Objects.requireNonNullElse(row.group(2), "viewer")))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void theManualListsEveryError() throws IOException {
        String manual = manual();
        for (Failure failure : Failure.values()) {
            assertThat(manual)
                    .contains("| " + failure.exception("").response().status() + " | `"
                            + failure.name().toLowerCase(Locale.ROOT).replace('_', '-') + "` |");
        }
    }

    @Test
    void changesNeedTheRoleOfTheirShellCommand() throws IOException {
        List<String> acl =
                Files.readAllLines(Path.of("../../../features/src/main/etc/org.apache.karaf.command.acl.ngrid.cfg"));
        Map<String, String> renamed = Map.of(
                "cluster/transfer-leadership",
                "leader-transfer",
                "cluster/promote",
                "node-promote",
                "cluster/remove",
                "node-remove",
                "cluster/upgrade",
                "upgrade",
                "search/apply",
                "element-delete");

        assertThat(Api.ROUTES.stream()
                        .filter(route -> route.kind() == Route.Kind.CHANGE)
                        .map(route -> renamed.getOrDefault(
                                        route.path(), route.path().replace('/', '-')) + " = " + route.role()))
                .isNotEmpty()
                .isSubsetOf(acl);
    }

    @Test
    void onlyAChangeCanHaveAnUnknownOutcome() {
        RuntimeException timeout = new OutcomeUnknownException("late");
        RuntimeException bug = new ArithmeticException("bug");

        assertThat(describe(timeout, true)).startsWith("504").contains("\"outcome\":\"unknown\"");
        assertThat(describe(timeout, false)).startsWith("503").contains("not-executed");
        assertThat(describe(bug, true)).startsWith("500").contains("\"outcome\":\"unknown\"");
        assertThat(describe(bug, false)).startsWith("500").contains("not-executed");
        assertThat(describe(new NoQuorumException("none"), true))
                .startsWith("503")
                .contains("not-executed");
    }

    private static String describe(RuntimeException e, boolean change) {
        HttpException translated = Failures.translate(e, change);
        return translated.response().status() + " " + translated.getMessage();
    }

    private static String manual() throws IOException {
        return Files.readString(Path.of("../../../docs/http-api.md"));
    }
}
