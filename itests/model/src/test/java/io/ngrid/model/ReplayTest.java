package io.ngrid.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.Components;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Validates simulated runs of the real cores and storage against the specification, step by step. */
@Tag("proof")
class ReplayTest {
    private static final long SEEDS = 20;

    /** The kinds of step that this many runs must include. */
    private static final Set<String> KINDS = Set.of(
            "stand",
            "grant",
            "adopt",
            "lead",
            "offer",
            "replicate",
            "flush",
            "ack",
            "commit",
            "answer",
            "read",
            "echo",
            "confirm",
            "crash",
            "fetch",
            "use",
            "down",
            "drop");

    /**
     * [C1] Needs a run with enough traffic that a follower falls behind the start of the log. Which seeds qualify
     * changes with the code.
     */
    @Test
    void specificationAllowsSnapshotInstallation() throws Exception {
        RecordedRun run = LongStream.range(30, 30 + SEEDS)
                .mapToObj(seed -> RecordedRun.of(seed, RecordedRun.Traffic.HEAVY, Components.real(), null))
                .filter(candidate ->
                        candidate.violation() != null || candidate.kinds().containsKey("install"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("none of these seeds installs a snapshot"))
                .endingAfter("install", 1_000);
        List<Replay.Result> results = new Replay(new Tlc(512)).validate(List.of(run));
        System.out.println(results + " " + run.kinds());
        assertThat(run.kinds()).containsKey("install");
        assertThat(results).allMatch(Replay.Result::accepted);
        assertThat(run.violation()).isNull();
    }

    @Test
    void specificationAllowsEveryRecordedStep() throws Exception {
        List<RecordedRun> runs = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> RecordedRun.of(seed, RecordedRun.Traffic.LIGHT, Components.real(), null))
                .toList();
        List<Replay.Result> results = new Replay(new Tlc(512)).validate(runs);
        results.forEach(System.out::println);
        assertThat(results).allMatch(Replay.Result::accepted);
        assertThat(runs).as("runs pass the simulator's own checks").allMatch(run -> run.violation() == null);
        Set<String> kinds = new HashSet<>();
        runs.forEach(run -> kinds.addAll(run.kinds().keySet()));
        assertThat(kinds).as("kinds of steps in these runs").containsAll(KINDS);
    }
}
