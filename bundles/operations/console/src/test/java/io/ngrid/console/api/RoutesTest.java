package io.ngrid.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.spi.admin.Operations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RoutesTest {
    @Test
    void everyRouteIsDeclaredInOperations() {
        assertThat(Dispatcher.ROUTES)
                .map(Route::name)
                .containsExactlyInAnyOrderElementsOf(Operations.ALL.stream()
                        .flatMap(operation -> operation.http().names().stream())
                        .toList());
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
        return Files.readString(Path.of("../../../docs/reference/http-api.md"));
    }
}
