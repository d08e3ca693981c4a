package io.ngrid.amqp.checker;

import io.ngrid.amqp.checker.History.Outcome;
import io.ngrid.amqp.checker.History.Send;
import io.ngrid.amqp.checker.History.Violation;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Target;
import io.ngrid.api.NGridException;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs one scenario until its source is drained or it is stuck, and then checks it. */
final class Run {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_PER_READ = 8;

    /** On the {@link Cluster#clock}. Rule 6 promises 15 s. The default leaves a margin, but still notices a wait for a lease of 30 s. */
    private static final Duration STANDSTILL = Duration.ofSeconds(Long.getLong("ngrid.checker.standstill", 25));

    /** No scenario needs nearly as many deliveries of one message. */
    private static final int ENDLESS = 60;

    final Scenario scenario;
    final Client client;
    final Cluster cluster;
    final Plant plant;
    final History history = new History();
    final Queues queues;
    final CountDownLatch consumersStarted;
    final CountDownLatch struck = new CountDownLatch(1);

    private final List<Program> programs = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<?>> tasks = new ArrayList<>();
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final CountDownLatch allBusy = new CountDownLatch(1);
    private final List<Violation> violations = new ArrayList<>();
    private Duration longestPause = Duration.ZERO;
    private int polls;
    private boolean isStopping;

    Run(Scenario scenario, Client client, Cluster cluster, Plant plant) {
        this.scenario = scenario;
        this.client = client;
        this.cluster = cluster;
        this.plant = plant;
        this.queues = new Queues(scenario, history, cluster);
        this.consumersStarted = new CountDownLatch(scenario.consuming().processes());
    }

    void prepare() {
        try {
            queues.create();
        } catch (JMSException e) {
            throw new IllegalStateException("Cannot subscribe for " + scenario, e);
        }
    }

    void execute() {
        try {
            boolean isComplete = drive();
            violations.addAll(history.violations);
            violations.addAll(new Rules(scenario, client, history).check(isComplete));
            if (!violations.isEmpty()) {
                queues.logRemains();
            }
        } finally {
            stop();
            programs.forEach(Program::kill);
            allBusy.countDown();
        }
        // A client that is still running must not find the port of another scenario.
        var _ = CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new))
                .whenComplete((ignored, failure) -> programs.forEach(Program::dispose));
        try {
            tasks.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            e.printStackTrace(System.out);
            violations.add(new Violation(6, "The client has thrown an unchecked exception: " + e.getCause()));
        }
    }

    private boolean drive() {
        if (!scenario.sending().first()) {
            startConsumers();
            if (!await("The consumers do not start", () -> consumersStarted.getCount() == 0)) {
                return false;
            }
        }
        Program program = new Program(
                Program.PRODUCER,
                this,
                scenario.sending().node(),
                queueOf(scenario.sending().cuts()),
                queueOf(scenario.mishaps().producer()));
        programs.add(program);
        CompletableFuture<?> producer = cluster.background(new Producer(program)::run);
        tasks.add(producer);
        if (!await("The producer is stuck", producer::isDone)) {
            return false;
        }
        if (scenario.sending().first()) {
            startConsumers();
        }
        if (!await("The messages do not move", this::isDrained)) {
            return false;
        }
        stop();
        return await(
                        "A consumer does not close",
                        () -> tasks.stream().allMatch(CompletableFuture::isDone) && !hasLateBytes())
                && await("The results cannot be read", () -> {
                    queues.emptyTarget();
                    queues.readLatecomers();
                    queues.readDeadLetters();
                    return true;
                });
    }

    /** Asks the cluster only now and then while the history shows open work, because that would slow all scenarios down. */
    private boolean isDrained() {
        boolean seemsDone = history.sends.stream()
                .filter(send -> !send.isForward && send.job.selected() && send.outcome == Outcome.DONE)
                .allMatch(send -> send.handlings.stream().anyMatch(handling -> handling.outcome == Outcome.DONE));
        return (seemsDone || ++polls % POLLS_PER_READ == 0) && !hasLateBytes() && queues.isDrained();
    }

    private boolean hasLateBytes() {
        return programs.stream().anyMatch(program -> program.proxy.hasLateBytes());
    }

    private static <T> Queue<T> queueOf(List<T> faults) {
        return new ConcurrentLinkedQueue<>(faults);
    }

    private void startConsumers() {
        for (int index = 0; index < scenario.consuming().processes(); index++) {
            char name = (char) ('a' + index);
            int node = (scenario.consuming().node() - 1 + index) % Cluster.SIZE + 1;
            Queue<Cut> cuts = queueOf(index == 0 ? scenario.consuming().cuts() : List.of());
            Queue<Disturbance> disturbances =
                    queueOf(index == 0 ? scenario.mishaps().consumer() : List.of());
            tasks.add(cluster.background(() -> supervise(name, node, cuts, disturbances)));
        }
    }

    /** Starts a consuming process, and another one after each crash. */
    private void supervise(char name, int node, Queue<Cut> cuts, Queue<Disturbance> disturbances) {
        for (int life = 1; ; life++) {
            Program program;
            synchronized (this) {
                if (isStopping) {
                    return;
                }
                program = new Program(name + String.valueOf(life), this, node, cuts, disturbances);
                programs.add(program);
            }
            new Consumers(program).run();
        }
    }

    private synchronized void stop() {
        isStopping = true;
        programs.forEach(program -> program.ending.countDown());
    }

    /** Returns false, after recording a violation, if the scenario stands still or goes in circles. */
    private boolean await(String standstill, BooleanSupplier condition) {
        Duration moved = cluster.clock();
        int progress = history.progress.get();
        while (!poll(condition)) {
            for (Send send : history.sends) {
                if (send.handlings.size() > ENDLESS) {
                    return violated(new Violation(3, send + " is repeated without an end", send));
                }
            }
            int previous = progress;
            progress = history.progress.get();
            moved = progress == previous && !hasLateBytes() ? moved : cluster.clock();
            Duration pause = cluster.clock().minus(moved);
            longestPause = pause.compareTo(longestPause) > 0 ? pause : longestPause;
            if (pause.compareTo(plant.standstill().orElse(STANDSTILL.plus(client.timeouts()))) > 0) {
                return violated(
                        allBusy.getCount() > 0 && !busy.isEmpty()
                                ? new Violation(7, "Only " + busy + " have got work, and the other consumers are idle")
                                : new Violation(6, standstill + " for " + pause.toSeconds() + " s"));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }

    private boolean poll(BooleanSupplier condition) {
        if (scenario.sharing() && history.isDisturbed()) {
            allBusy.countDown();
        }
        try {
            if (targetNeedsRoom()) {
                queues.emptyTarget();
            }
            return condition.getAsBoolean();
        } catch (NGridException e) {
            history.log("checker", "cannot read the queues: " + e);
            return false;
        }
    }

    private boolean targetNeedsRoom() {
        boolean isRead = scenario.target() == Target.SMALL
                || (scenario.target() == Target.FULL && history.blockedCommits.get() >= scenario.maxDeliveries());
        return isRead && history.sends.stream().anyMatch(send -> send.isForward);
    }

    private boolean violated(Violation violation) {
        history.violations.add(violation);
        history.log("checker", "gives up");
        return false;
    }

    /** Blocks a handler until every consumer has had a job. */
    void awaitAllBusy(String consumer) throws InterruptedException {
        busy.add(consumer);
        if (busy.size() == scenario.consuming().consumers()) {
            allBusy.countDown();
        }
        allBusy.await();
    }

    void strike(int node, Fault fault) {
        history.hasNodeFault = fault.mayEndConnections(true);
        history.log("checker", fault + " of node " + node);
        programs.forEach(program -> program.proxy.strike(fault));
    }

    List<Violation> violations() {
        return violations;
    }

    Duration longestPause() {
        return longestPause;
    }

    /** Describes the violations, with the events that lead to the first one. */
    String report() {
        return violations.stream()
                        .map(each -> client + ", " + scenario.name() + ", rule " + each.rule() + ": " + each.text())
                        .distinct()
                        .collect(Collectors.joining("\n"))
                + "\n" + scenario + "\n"
                + history.describe(
                        violations.isEmpty() ? List.of() : violations.get(0).messages());
    }
}
