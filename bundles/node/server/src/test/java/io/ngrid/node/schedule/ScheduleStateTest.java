package io.ngrid.node.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleStateTest {
    private static final long NOW = Instant.parse("2030-01-01T00:30:00Z").toEpochMilli();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final Definition OLD = definition(0, "[a,b]");
    private static final Definition EDITED = definition(1, "[a,b]");

    private final ScheduleState shared =
            ScheduleState.create("c", OLD).declaredBy("a", OLD, NOW).declaredBy("b", OLD, NOW);

    private static Definition definition(int minute, String element) {
        return Definition.of(
                Schedule.of("job", minute + " * * * *", ZoneOffset.UTC),
                new AtomicPart.Offer("jobs", element.getBytes(UTF_8), Duration.ZERO));
    }

    @Test
    void supersededDefinitionDoesNotReturnWithItsSetInAnotherOrder() {
        ScheduleState edited = shared.declaredBy("a", EDITED, NOW);
        Definition reordered = definition(0, "[b,a]");

        assertThat(edited.declaredBy("b", reordered, NOW).definition()).isEqualTo(EDITED);
        assertThat(edited.isNew(reordered)).isFalse();
        assertThat(edited.declaredBy("a", OLD, NOW).definition()).isEqualTo(OLD);
        assertThat(shared.declaredBy("b", reordered, NOW).definition()).isEqualTo(reordered);
    }

    @Test
    void remembersTheLatestSupersededDefinitions() {
        ScheduleState state = shared;
        for (int minute = 1; minute <= Declarations.MAX_SUPERSEDED; minute++) {
            state = state.declaredBy("a", definition(minute, "e"), NOW);
        }
        assertThat(ScheduleState.decode("job", state.encode())).isEqualTo(state);
        assertThat(state.isNew(OLD)).isFalse();
        assertThat(state.declaredBy("a", EDITED, NOW).isNew(OLD)).isTrue();
    }

    @Test
    void dropIsAWarningForADayUnlessTheLatestOccurrenceIsOffered() {
        long later = NOW + 3 * HOUR;
        ScheduleState caughtUp = shared.after(shared.step(later, ScheduleState.NEVER), later);
        ScheduleState moved =
                shared.after(new ScheduleState.Step(shared.declaredBy("a", EDITED, later), ScheduleState.NEVER), later);

        assertThat(caughtUp.last().dropped()).isEqualTo(caughtUp.last().due() - HOUR);
        assertThat(caughtUp.view(later, true).dropped()).isFalse();
        assertThat(moved.view(later + 23 * HOUR, true).dropped()).isTrue();
        assertThat(moved.view(later + 24 * HOUR, true).dropped()).isFalse();
    }

    /** Release 1.9.0 wrote these bytes for the same calls. */
    @Test
    void readsTheFirstFormatWithTheDigestsOfItsRelease() {
        byte[] released = HexFormat.of()
                .parseHex(
                        "0101630930202a202a202a202a015a044f4e4345046a6f6273055b612c625d000201618bae24abf704cc81043e9bddf1feeb"
                                + "0801628bae24abf704cc81043e9bddf1feeb080080c5f2d78d370180c5f2d78d3780c5f2d78d37000080c5f2d78d37c0b3e0d88d37");
        ScheduleState state = shared.step(NOW + HOUR, ScheduleState.NEVER).state();

        ScheduleState read = ScheduleState.decode("job", released);

        // The first format has no unordered digests.
        Declarations.Declared declared = new Declarations.Declared(OLD.digest, OLD.digest);
        assertThat(read.declarations()).isEqualTo(new Declarations(Map.of("a", declared, "b", declared), List.of()));
        assertThat(read)
                .usingRecursiveComparison()
                .withEqualsForType(Definition::equals, Definition.class)
                .ignoringFields("declarations")
                .isEqualTo(state);
        assertThat(ScheduleState.decode("job", read.encode())).isEqualTo(read);
    }
}
