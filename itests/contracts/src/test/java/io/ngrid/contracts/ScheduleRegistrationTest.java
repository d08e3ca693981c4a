package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import java.time.ZoneOffset;
import java.util.List;

/** The registration of schedules. Their occurrences need a manual clock, as in the tests of the node and the test node. */
class ScheduleRegistrationTest extends Contract {
    private Schedule at(String cron) {
        return Schedule.of(name, cron, ZoneOffset.UTC);
    }

    @Case(node = "schedule(Schedule,AtomicPart)")
    void nameIsInUseUntilItsRegistrationEnds() {
        Schedule rare = at("0 0 29 2 *");
        ScheduleRegistration first = node.schedule(rare, queue.offering("e"));
        assertAllThrow(ConfigurationException.class, () -> node.schedule(rare, queue.offering("e")));
        first.close();

        ScheduleRegistration second = node.schedule(rare, topic.publishing("e", OfferOptions.NONE));
        first.close();

        assertAllThrow(IllegalStateException.class, first::delete);
        second.delete();
    }

    @Case(node = "schedule(Schedule,AtomicPart)")
    void rejectsOtherDialectsAndUnsuitableOffers() {
        assertThatThrownBy(() -> node.schedule(at("0 30 2 ? * 2-6"), queue.offering("e")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(name, "30 2 * * MON-FRI");
        OfferOptions headers = OfferOptions.NONE;
        for (int i = 0; i < 15; i++) {
            headers = headers.withHeader("h" + i, "v");
        }
        for (AtomicPart part : List.of(
                map.putting("k", "v"),
                queue.offering("e", HOUR),
                queue.offering("e", dedup("k")),
                queue.offering("e", headers),
                queue.offering("e".repeat(8_193)))) {
            assertAllThrow(IllegalArgumentException.class, () -> node.schedule(at("* * * * *"), part));
        }
    }
}
