package io.ngrid.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.peers.driver.Row;
import io.ngrid.benchmarks.processes.node.Memory;
import org.junit.jupiter.api.Test;

class ClientGoalsTest {
    private final ClientGoals goals = new ClientGoals();

    private static Rounds<Contender> round(double client, Contender other, double value) {
        Rounds<Contender> rounds = new Rounds<>();
        rounds.add(Contender.CLIENT, client);
        rounds.add(other, value);
        return rounds;
    }

    private String table() {
        return goals.toString().replaceAll(" +", " ");
    }

    @Test
    void aShorterTimeIsBetter() {
        goals.addFirstResults("empty", round(500, Contender.HAZELCAST_CLIENT, 1_000));
        goals.addFirstResults("full", round(2_000, Contender.HAZELCAST_CLIENT, 1_000));

        assertThat(table())
                .contains(
                        "| 500 | 1,000 | 2.00 (2.00 to 2.00) | at least 1.00 | yes |",
                        "| 2,000 | 1,000 | 0.50 (0.50 to 0.50) | at least 1.00 | NO |");
    }

    @Test
    void eachRowHasItsOwnRatio() {
        goals.addRates(Row.PUT, round(200, Contender.ETCD, 100));
        goals.addRates(Row.PUT_16, round(200, Contender.ETCD, 100));
        goals.addRates(Row.SEND, round(200, Contender.JMS, 200));

        assertThat(table())
                .contains("| at least 1.50 | yes |", "| at least 3.00 | NO |", "| at least 1.00 | yes |")
                .doesNotContain("Kafka");
    }

    @Test
    void idleClientsMissTheirGoalsAtTheLimits() {
        goals.addIdle(new IdleClients(Sizes.FULL, new Memory(500 * (64L << 10), 0), new Memory(0, 0), 500, 1));

        assertThat(table()).contains("| under 64 | NO |", "| at most 500 | yes |", "| 1 | | | 0 | NO |");
    }
}
