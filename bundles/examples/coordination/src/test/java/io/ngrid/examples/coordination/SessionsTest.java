package io.ngrid.examples.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.testing.NGridExtension;
import io.ngrid.testing.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class SessionsTest {
    private DistributedMap<String, String> entries;
    private Sessions sessions;

    @BeforeEach
    void open(TestNode grid) {
        entries = grid.map("sessions", Codecs.string(), Codecs.string());
        sessions = new Sessions(grid.node(), entries, Duration.ofMinutes(30));
    }

    @Test
    void onlyIdleSessionsEnd(TestNode grid) {
        String active = sessions.logIn("ann");
        String idle = sessions.logIn("ann");
        grid.advance(Duration.ofMinutes(15));
        for (int i = 0; i < 4; i++) {
            assertThat(sessions.access(active)).contains("ann");
            grid.advance(Duration.ofMinutes(20));
            assertThat(sessions.of("ann")).containsExactly(active);
            assertThat(sessions.access(idle)).isEmpty();
        }

        grid.advance(Duration.ofHours(1));
        assertThat(entries).isEmpty();
    }

    @Test
    void logsOutOneUserEverywhere() {
        String phone = sessions.logIn("ann");
        String laptop = sessions.logIn("ann");
        List<String> others = List.of(sessions.logIn("anna"), sessions.logIn("ann/admin"));
        assertThat(sessions.of("ann")).containsExactlyInAnyOrder(phone, laptop);

        sessions.logOutEverywhere("ann");
        assertThat(sessions.of("ann")).isEmpty();
        assertThat(sessions.access(phone)).isEmpty();
        assertThat(others).allMatch(id -> sessions.access(id).isPresent());
        assertThat(entries).hasSize(2 * others.size());
    }
}
