package io.ngrid.amqp.checker;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Runs scenarios in batches. Those of a batch run at the same time, and share one fault of a node. */
final class Checker {
    static final int BATCH = 20;

    /** The batches take turns. */
    static final List<Fault> FAULTS = List.of(Fault.values());

    private static final int MAX_REPORTS = 3;
    private static final boolean REPORTS_ALL = Boolean.getBoolean("ngrid.checker.histories");

    private final Cluster cluster;
    private final List<Client> clients;
    private final List<Run> failed = new ArrayList<>();

    /** Each scenario runs once with each client. */
    Checker(Cluster cluster, Client... clients) {
        this.cluster = cluster;
        this.clients = List.of(clients);
    }

    /** The fault of a seed does not depend on the range in which it runs. */
    void runSeeds(long first, int count) {
        for (long start = first; start < first + count; ) {
            long batch = start / BATCH;
            long end = Math.min(first + count, (batch + 1) * BATCH);
            List<Run> runs = LongStream.range(start, end)
                    .boxed()
                    .flatMap(seed -> clients.stream()
                            .map(client -> new Run(Generator.scenario(seed, client), client, cluster, Plant.NONE)))
                    .toList();
            SplittableRandom random = new SplittableRandom(batch);
            execute(
                    runs,
                    FAULTS.get((int) (batch % FAULTS.size())),
                    1 + random.nextInt(Cluster.SIZE),
                    random.nextInt(2, 14));
            start = end;
        }
    }

    List<Run> run(List<Scenario> scenarios, Plant plant) {
        return run(scenarios, Fault.NONE, 0, plant);
    }

    /** @param progress the average progress of the scenarios at which the fault strikes node 1 */
    List<Run> run(List<Scenario> scenarios, Fault fault, int progress, Plant plant) {
        List<Run> runs = scenarios.stream()
                .flatMap(each -> clients.stream().map(client -> new Run(each, client, cluster, plant)))
                .toList();
        execute(runs, fault, 1, progress);
        return runs;
    }

    private void execute(List<Run> runs, Fault fault, int victim, int progress) {
        long start = System.nanoTime();
        cluster.plan(fault, victim);
        concurrently(runs, Run::prepare).join();
        CompletableFuture<?> running = concurrently(runs, Run::execute);
        if (fault != Fault.NONE) {
            await().forever() // each run ends when it stands still
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> running.isDone()
                            || runs.stream()
                                            .mapToInt(run -> run.history.progress.get())
                                            .sum()
                                    >= progress * runs.size());
            cluster.strike(runs, running);
        }
        runs.forEach(run -> run.struck.countDown());
        running.join();
        cluster.heal();
        concurrently(runs, run -> run.queues.delete()).join();
        List<Run> violating =
                runs.stream().filter(run -> !run.violations().isEmpty()).toList();
        failed.addAll(violating);
        (REPORTS_ALL ? runs : violating).forEach(run -> System.out.println(run.report() + "\n"));
        System.out.printf(
                "%s, %d scenarios from %s, fault %s: %d failed, %d ms, longest standstill %d ms, connections %s%n",
                clients,
                runs.size(),
                runs.get(0).scenario.name(),
                fault,
                violating.size(),
                Duration.ofNanos(System.nanoTime() - start).toMillis(),
                runs.stream()
                        .mapToLong(run -> run.longestPause().toMillis())
                        .max()
                        .orElseThrow(),
                runs.stream()
                        .flatMap(run -> run.history.wires.stream())
                        .collect(Collectors.groupingBy(
                                wire -> String.valueOf(wire.end), TreeMap::new, Collectors.counting())));
    }

    private CompletableFuture<?> concurrently(List<Run> runs, Consumer<Run> action) {
        return CompletableFuture.allOf(runs.stream()
                .map(run -> cluster.background(() -> action.accept(run)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Fails if a scenario so far has broken a rule. The output has the reports of all of them. */
    void verify() {
        if (!failed.isEmpty()) {
            throw new AssertionError("These scenarios have failed: "
                    + failed.stream().map(run -> run.scenario.name()).toList() + "\n"
                    + failed.stream().limit(MAX_REPORTS).map(Run::report).collect(Collectors.joining("\n\n")));
        }
    }
}
