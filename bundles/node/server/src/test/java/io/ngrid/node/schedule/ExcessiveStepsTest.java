package io.ngrid.node.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Schedule;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Schedules;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps that exceed their field, which releases before 1.13 have accepted. */
class ExcessiveStepsTest {
    @TempDir
    Path directory;

    private NGridConfig.Builder config() {
        return Timeouts.config().port(0).dataDirectory(directory.resolve("data"));
    }

    private static Schedule job(String cron) {
        return Schedule.of("job", cron, ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNIX   | */# * * * *          | 60
            UNIX   | 1,5-50/# * * * *     | 60
            UNIX   | 0 */# * * *          | 24
            UNIX   | 0 0 */# * *          | 31
            UNIX   | 0 0 1 JAN/# *        | 12
            UNIX   | 0 0 * * */#          | 7
            SPRING | */# * * * * *        | 60
            SPRING | 0 0 0 * * MON-FRI/#  | 7
            QUARTZ | 0 /# * * * ?         | 60
            QUARTZ | 0 0 0 ? * 1/#        | 7
            QUARTZ | 0 0 0 1 1 ? 2100/#   | 230
            """)
    void stepMayBeAsLargeAsItsField(Schedule.Dialect dialect, String cron, int size) {
        assertThat(CronParser.parse(cron.replace("#", "" + size), dialect).excessiveStep())
                .isNull();
        assertThat(CronParser.parse(cron.replace("#", "" + (size + 1)), dialect).excessiveStep())
                .contains("has a step above " + size);
    }

    @Test
    void newScheduleIsRefusedInAProgramAndBlockedInAFile() {
        try (NGridNode node = NGridNodes.start(config().build())) {
            node.catchUp();
            AtomicPart offer = node.queue("jobs", Codecs.string()).offering("run");
            Scheduler scheduler = ((Scheduler.Host) node).scheduler();

            assertThatThrownBy(() -> node.schedule(job("*/90 * * * *"), offer))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("schedule job", "step above 60");
            var _ = scheduler.register(Definition.of(job("*/90 * * * *"), offer), "job.cfg", false);
            var _ = scheduler.runDue();

            assertThat(scheduler.conditions().map(NodeCondition::toString))
                    .singleElement()
                    .asString()
                    .contains("step above 60");
        }
    }

    @Test
    void storedScheduleKeepsRunningUntilItIsEdited() {
        try (NGridNode node = NGridNodes.start(config().build())) {
            node.catchUp();
            AtomicPart offer = node.queue("jobs", Codecs.string()).offering("run");
            Definition stored = Definition.of(job("*/90 * * * *"), offer);
            node.map(Schedules.MAP, Codecs.string(), Codecs.bytes())
                    .put(
                            "job",
                            ScheduleState.create("", stored)
                                    .declaredBy("node-1", stored, 1)
                                    .encode());
            Scheduler scheduler = ((Scheduler.Host) node).scheduler();

            assertThatThrownBy(() -> node.schedule(job("*/80 * * * *"), offer))
                    .isInstanceOf(ConfigurationException.class);
            var _ = node.schedule(job("*/90 * * * *"), offer);

            assertThat(scheduler.runDue()).isLessThan(Long.MAX_VALUE);
            assertThat(scheduler.conditions()).isEmpty();
        }
    }

    @Test
    void backupCronStopsOnlyANodeWithoutData() {
        NGridConfig excessive = config().option("backup.cron", "0 */36 * * *")
                .option("backup.directory", directory.resolve("backups").toString())
                .build();
        assertThatThrownBy(() -> NGridNodes.start(excessive))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("backup.cron", "step above 24");

        NGridNodes.start(config().build()).close();

        NGridNodes.start(excessive).close();
    }
}
