package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoginFailuresTest {
    private long now;
    private final LoginFailures failures = new LoginFailures(() -> now);

    @Test
    void onlyRepeatedRecentFailuresRaiseAFinding() {
        for (int i = 1; i < LoginFailures.REPEATED; i++) {
            failures.refused("ann", "10.0.0.1:1", "the password is wrong");
        }
        assertThat(failures.warnings()).isEmpty();

        failures.refused("bob\n", "10.0.0.2:1", "the password is wrong");
        assertThat(failures.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.summary()).contains("bob\\n from 10.0.0.2:1"));

        now += LoginFailures.WINDOW.toNanos();
        failures.refused("ann", "10.0.0.1:1", "the password is wrong");
        assertThat(failures.warnings()).isEmpty();
    }
}
