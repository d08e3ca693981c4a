package io.ngrid.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.runtime.FailureReason;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ReasonTest {
    record Item(long id) {}

    @Test
    void theReasonOfADeadLetterKeepsTheProblemAndItsPath() {
        byte[] json = "{\"id\":\"abc\"}".getBytes(StandardCharsets.UTF_8);
        Throwable thrown = catchThrowable(() -> JsonCodecs.of(Item.class).decode(json));
        assertThat(FailureReason.of(thrown).text("cannot be decoded; stack trace on node-1"))
                .contains("from String \"abc\": not a valid `long` value; ")
                .endsWith("at /id [cannot be decoded; stack trace on node-1]");
    }
}
