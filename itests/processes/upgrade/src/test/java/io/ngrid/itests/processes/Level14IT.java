package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.DeclarationFixture.CHANGED_CAPACITY;
import static io.ngrid.itests.processes.DeclarationFixture.CHANGED_TTL;
import static io.ngrid.itests.processes.DeclarationFixture.DECLARED_TTL;
import static io.ngrid.itests.processes.Release.CURRENT;
import static io.ngrid.itests.processes.Release.LEVEL_14;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This build reads the data directories, the backups and the export of release 1.11.0, and serves its messages to a JMS client. */
@Tag("slow")
class Level14IT extends OwnedAndDamagedDataCases {
    Level14IT() {
        super(LEVEL_14);
    }

    /** A build that only replays this level raises it no further than it must. */
    @Test
    @Tag("upgrade")
    void directoryKeepsAllDataAtTheOldestServedLevel() throws IOException {
        one.unpack(release, "killed");

        start(CURRENT);

        one.awaitLevel(FeatureLevel.OLDEST_SERVED);
        assertAllData();
    }

    @Test
    void declarationsAndDelaysKeepTheirResultsAtLevel14() throws IOException {
        Replay replay = Replay.verified(one, LEVEL_14, "killed", 1);
        GridState state = replay.last();

        assertThat(durations(replay.checkpoint(), DeliveryFixture.CHECKPOINT, "removed"))
                .containsOnlyNulls();
        for (String prefix : DeliveryFixture.PREFIXES) {
            assertThat(durations(state, prefix, "changed")).containsOnly(CHANGED_TTL);
            assertThat(durations(state, prefix, "removed"))
                    .as("a repeated declaration has set them again")
                    .containsOnly(DECLARED_TTL);
            assertThat(durations(state, prefix, "cleared")).containsOnlyNulls();
            assertThat(settings(state, prefix + "-queue-changed").capacity()).isEqualTo(CHANGED_CAPACITY);
            assertThat(state.readyCount(prefix + "-move-target"))
                    .as("the move has ended the delay")
                    .isOne();
            assertThat(elements(prefix + "-due.shorter").applyAsLong(state))
                    .as("a publication that would expire before it is due has expired at once")
                    .isZero();
            assertChange(state, DeliveryFixture.ELEMENT_TTL, elements(prefix + "-due.longer"), 1, 0);
        }
    }

    /** The settings of the queue, the subscription, the map and the topic that the {@link DeclarationFixture} has overridden. */
    private static List<Duration> durations(GridState state, String prefix, String variant) {
        String topic = prefix + "-topic-" + variant;
        return Arrays.asList(
                settings(state, prefix + "-queue-" + variant).deliveries().elementTtl(),
                settings(state, topic + ".all").deliveries().elementTtl(),
                state.maps().get(prefix + "-map-" + variant).get().settings().ttl(),
                settings(state, Names.ofTopic(topic)).deliveries().dedupWindow());
    }

    private static QueueSettings settings(GridState state, String queue) {
        return state.queues().get(queue).get().settings();
    }

    private static ToLongFunction<GridState> elements(String queue) {
        return state -> state.queues().get(queue).get().totalSize();
    }
}
