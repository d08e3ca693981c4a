package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.printed;
import static io.ngrid.architecture.OperatorShell.refusal;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.OlderNodes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Schedules;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of schedules, and does with them, on the first of three real nodes. */
@Tag("manual")
class ScheduleConditionsTest {
    private static final String NAME = "nightly-report";
    private static final String CRON = "30 2 * * *";
    private static final Instant START = Instant.parse("2027-01-14T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);

    private final Map<String, Instant> wrongClocks = new ConcurrentHashMap<>();
    private volatile Instant now = START;

    @AutoClose
    private TestCluster cluster;

    @AutoClose
    private ManagementService management;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(
                        directory,
                        3,
                        config -> OlderNodes.start(
                                config,
                                FeatureLevel.LATEST,
                                () -> wrongClocks.getOrDefault(config.nodeId().value(), now)))
                .start()
                .awaitReady();
        management = new ManagementService((NodeAdmin) cluster.node(1));
    }

    @Test
    @Observes(events = {"schedule-pause", "schedule-resume", "schedule-run", "schedule-delete"})
    void commandsWorkOnANodeThatDoesNotDeclareTheScheduleAndAreAudited() throws Exception {
        declare(2, CRON).close();
        assertThat(run("list")).contains("active", "2027-01-15T02:30:00+01:00", "Europe/Berlin");
        assertThat(run("pause " + NAME)).isEqualTo("paused");
        assertThat(run("pause " + NAME)).isEqualTo("nothing to change");
        assertThat(run("run " + NAME)).startsWith("offered with the due time 2027-01-14T12:00");
        assertThat(reports(1)).containsExactly("sales");
        assertThat(run("list")).contains("paused", "2027-01-14T13:00").doesNotContain("2027-01-15");
        assertThat(run("resume " + NAME)).isEqualTo("resumed");
        assertThat(refusal(management, "ngrid:schedule-run nightly-reprot"))
                .isEqualTo("there is no schedule nightly-reprot; did you mean nightly-report?");
        run("delete " + NAME);
        assertThat(run("list --json")).isEqualTo("[]");
        assertThat(management.monitoring().events(100))
                .extracting(event -> event.action() + " " + event.succeeded())
                .contains(
                        "schedule-pause true",
                        "schedule-resume true",
                        "schedule-run true",
                        "schedule-run false",
                        "schedule-delete true");
    }

    @Test
    void theListIsCurrentAfterARestartAndRemainsWithoutAQuorum() throws Exception {
        declare(2, CRON);
        management.close();
        cluster.stop(1);
        ((NodeAdmin) cluster.node(2)).schedules().runNow(NAME);
        management = new ManagementService((NodeAdmin) cluster.start(1));
        assertThat(run("list")).contains("2027-01-14T13:00");

        cluster.stop(2);
        cluster.stop(3);
        eventually().until(() -> management.monitoring().status().leader() == null);
        now = START.plus(DAY);
        eventually().untilAsserted(() -> assertThat(run("list")).contains("overdue"));
        assertThat(findings("schedule-overdue")).isEmpty();
    }

    @Test
    @Observes(findings = {"schedule-blocked", "schedule-overdue"})
    void anOccurrenceThatWaitsIsEitherBlockedOrOverdue() throws Exception {
        List<ScheduleRegistration> registrations = List.of(declare(2, CRON), declare(3, CRON));
        cluster.node(1).deleteQueue("reports", true);
        now = START.plus(DAY);
        eventually().until(() -> management.monitoring().schedules().get(0).overdue());
        awaitOne("schedule-blocked", NAME, "On node-2, node-3: schedule nightly-report cannot run");
        assertThat(findings("schedule-overdue")).isEmpty();
        assertThat(management.monitoring().checks())
                .as("the checks of a rolling upgrade")
                .allMatch(check -> check.ok());

        registrations.forEach(ScheduleRegistration::close);
        Finding overdue = awaitOne("schedule-overdue", NAME, "was due at 2027-01-15T02:30:00+01:00");
        OperatorShell.run(management, printed(overdue.advice(), "schedule-delete"));
        assertThat(findings("schedule-overdue")).isEmpty();
    }

    @Test
    @Observes(findings = "schedule-differs")
    void nodesThatDifferShareAFindingWhoseAdviceEndsIt() throws Exception {
        declare(2, "0 4 * * *").close();
        declare(1, "0 4 * * *").close();
        ScheduleRegistration edited = declare(1, CRON);
        eventually().until(() -> run("list").contains(CRON));
        edited.close();
        declare(2, "0 4 * * *");
        declare(3, "0 4 * * *");
        Finding differs = awaitOne("schedule-differs", NAME, "On node-2, node-3: ");

        OperatorShell.run(management, printed(differs.advice(), "schedule-delete"));
        eventually().until(() -> findings("schedule-differs").isEmpty());
        assertThat(run("list")).contains("0 4 * * *");
    }

    @Test
    @Observes(findings = "schedule-dropped")
    void aDroppedOccurrenceHasAFindingWhoseAdviceEndsIt() throws Exception {
        declare(1, CRON).close();
        now = START.plus(DAY);
        eventually().until(() -> management.monitoring().schedules().get(0).overdue());
        declare(1, "0 4 * * *");
        Finding dropped = awaitOne("schedule-dropped", NAME, "its occurrence of 2027-01-15T02:30:00+01:00");

        OperatorShell.run(management, printed(dropped.advice(), "schedule-run"));
        assertThat(findings("schedule-dropped")).isEmpty();
    }

    @Test
    @Observes(findings = "schedule-clock")
    void aWrongClockHasOneFindingAndSoHasAScheduleThatWasAhead() {
        declare(1, CRON);
        declare(2, CRON);
        wrongClocks.put("node-3", START.plus(DAY));
        awaitOne("schedule-clock", "node-3", "The clock of node-3");

        now = START.plus(DAY);
        eventually().until(() -> !reports(1).isEmpty());
        wrongClocks.clear();
        now = START;
        awaitOne("schedule-clock", NAME, "omits its occurrences");
    }

    @Test
    void theMapOfSchedulesAllowsOnlyTheRemovalOfAnUnreadableState() throws Exception {
        declare(1, CRON).close();
        for (String line : List.of(
                "put MAP k v",
                "put --keep-expiry MAP k v",
                "remove MAP " + NAME,
                "clear MAP",
                "set --ttl 1h MAP",
                "create MAP",
                "delete MAP")) {
            assertThat(refusal(management, "ngrid:map-" + line.replace("MAP", Schedules.MAP)))
                    .contains("ngrid:schedule-delete");
        }
        assertThat(run("list")).contains(NAME);
        Map<String, byte[]> states = cluster.node(1).map(Schedules.MAP, Codecs.string(), Codecs.bytes());
        states.put(NAME, new byte[] {-1});
        OperatorShell.run(management, "ngrid:map-remove " + Schedules.MAP + " " + NAME);
        assertThat(states).doesNotContainKey(NAME);
        assertThat(management.monitoring().events(100))
                .anyMatch(event -> event.result().equals("removed the unreadable state of schedule " + NAME));
    }

    private ScheduleRegistration declare(int node, String cron) {
        ScheduleRegistration registration = cluster.node(node)
                .schedule(
                        Schedule.of(NAME, cron, ZoneId.of("Europe/Berlin")),
                        reports(node).offering("sales"));
        eventually()
                .until(() -> management.monitoring().schedules().stream()
                        .anyMatch(schedule -> schedule.nodes().contains("node-" + node)));
        return registration;
    }

    private DistributedQueue<String> reports(int node) {
        return cluster.node(node).queue("reports", Codecs.string());
    }

    private String run(String command) throws Exception {
        return OperatorShell.run(management, "ngrid:schedule-" + command).strip();
    }

    private List<Finding> findings(String code) {
        return management.monitoring().allFindings().stream()
                .filter(finding -> finding.code().equals(code))
                .toList();
    }

    private Finding awaitOne(String code, String name, String text) {
        return eventually()
                .until(
                        () -> findings(code),
                        found -> found.size() == 1
                                && found.get(0).name().equals(name)
                                && found.get(0).summary().contains(text))
                .get(0);
    }
}
