package io.ngrid.management.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.Transferred;
import io.ngrid.testkit.Views;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JacksonJsonTest {
    private final Json json = new JacksonJson();

    @Test
    void writesRecordsByTheirComponents() {
        assertThat(json.write(Map.of(
                        "a", List.of(new Transferred(new NodeId("n"), 2), Duration.ofSeconds(1), MemberRole.VOTER))))
                .isEqualTo("{\"a\":[{\"leader\":\"n\",\"millis\":2},1000,\"VOTER\"]}");
        assertThat(json.write(Views.quorums(2, 2, 2, 3, true)))
                .contains("\"isEnough\":true")
                .doesNotContain("\"enough\"");
    }

    @Test
    void readsScalarsAsText() {
        assertThat(read("{\"a\":9007199254740993,\"b\":true,\"c\":\"x\",\"d\":null}"))
                .isEqualTo(Map.of("a", "9007199254740993", "b", "true", "c", "x"));
    }

    @Test
    void rejectsEverythingElse() {
        for (String text : List.of("", "[]", "{", "{}{}", "{\"a\":{}}", "{\"a\":1,\"a\":2}", "[".repeat(100_000))) {
            assertThatThrownBy(() -> read(text)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private Map<String, String> read(String text) {
        return json.readFields(text.getBytes(StandardCharsets.UTF_8));
    }
}
