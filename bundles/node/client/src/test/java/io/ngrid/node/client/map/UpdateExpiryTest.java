package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.CatalogAction;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which writes keep the expiry of an existing entry [Q28]. */
class UpdateExpiryTest {
    private static final Duration TTL = Duration.ofMinutes(10);

    /** Changes the value of the key from "old" to "new". */
    interface Update extends Consumer<DistributedMap<String, String>> {}

    @AutoClose
    private final OneNodeGrid grid = new OneNodeGrid();

    private final DistributedMap<String, String> map = grid.map("m");

    static Stream<Named<Update>> updates() {
        return Stream.of(
                named("replace", map -> map.replace("k", "new")),
                named("replace a value", map -> map.replace("k", "old", "new")),
                named(
                        "replaceIfVersion",
                        map -> map.replaceIfVersion("k", map.getVersioned("k").version(), "new")),
                named("compute", map -> map.compute("k", (key, value) -> "new")),
                named("computeIfPresent", map -> map.computeIfPresent("k", (key, value) -> "new")),
                named("merge", map -> map.merge("k", "new", (current, given) -> given)),
                named("replaceAll", map -> map.replaceAll((key, value) -> "new")));
    }

    @ParameterizedTest
    @MethodSource("updates")
    void anUpdateKeepsTheDeadline(Update update) {

        updateAfterNineMinutes(update);

        assertThat(map).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("updates")
    void theTtlOfTheMapStartsAgain(Update update) {
        new CatalogClient(grid.client, grid.timeoutNanos)
                .define(new CatalogAction.DefineMap(
                        MapSettings.of("m", "string", "string").withTtl(TTL), false));

        updateAfterNineMinutes(update);

        assertThat(map.get("k")).isEqualTo("new");
        grid.advanceLogTime(TTL);
        assertThat(map).isEmpty();
    }

    @Test
    void aPlainPutMakesTheEntryPermanent() {

        updateAfterNineMinutes(updated -> updated.put("k", "new"));

        assertThat(map.get("k")).isEqualTo("new");
    }

    /** Ends a minute after the entry's first deadline. */
    private void updateAfterNineMinutes(Update update) {
        map.put("k", "old", TTL);
        grid.advanceLogTime(Duration.ofMinutes(9));
        update.accept(map);
        assertThat(map.get("k")).isEqualTo("new");
        grid.advanceLogTime(Duration.ofMinutes(2));
    }
}
