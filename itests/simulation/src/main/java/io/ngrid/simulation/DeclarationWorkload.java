package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Rolls versions of a declared time to live out and back, one instance at a time, between restarts, stale instances and commands [Q57].
 * The check does not repeat the rules: the value must be that of the latest rollout or command.
 *
 * <p>Each step is repeated on its node until it has a result, so no earlier attempt can follow the next step.
 */
final class DeclarationWorkload {
    private static final String QUEUE = "declared";
    private static final long MILLI = 1_000_000;
    private static final int INSTANCES = 3;

    /** The record keeps 16 values, and this many versions cannot displace any. */
    private static final int MAX_VERSIONS = 12;

    /** The record keeps 100 sources. */
    private static final int MAX_ADDED = 50;

    private record Step(
            SimulatedNode node, Action action, @Nullable Duration expected) {}

    private final SimulatedCluster cluster;
    private final CoordinationCalls calls;
    private final SplittableRandom random;
    private final boolean fromFiles;

    /** The version that each instance has declared last; 0 before its first start. */
    private final int[] deployed = new int[INSTANCES];

    private int target = 1;
    private int versions = 1;
    private boolean targetApplied;
    private int runs;
    private int added;
    private boolean created;
    private @Nullable Step step;
    private @Nullable Duration expected;
    private long completedIndex;
    private boolean stopped;

    DeclarationWorkload(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.calls = new CoordinationCalls(cluster, plan);
        this.random = new SplittableRandom(plan.seed() * 31 + 15);
        this.fromFiles = random.nextBoolean();
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(300) * MILLI, () -> {
            if (!stopped) {
                act();
                start();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    int pending() {
        return calls.pending();
    }

    private void act() {
        Step current = step;
        SimulatedNode node = current != null
                ? current.node()
                : cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        if (pending() > 0 || !node.isUp() || node.isPaused() || node.client().level() < FeatureLevel.DECLARATIONS) {
            return;
        }
        if (current == null) {
            GridState state = node.client().state();
            if (state == null || state.appliedIndex() < completedIndex) {
                return;
            }
            check(node, state);
        }
        Step next = current != null ? current : nextStep(node);
        step = next;
        calls.write(node, next.action(), result -> complete(next, result), () -> {});
    }

    private void complete(Step done, Result result) {
        cluster.monitor()
                .require(!(result instanceof Result.Failed), "[Q57]", () -> done.action() + " returned " + result);
        calls.readIndex(done.node(), read -> {
            created = true;
            expected = done.expected();
            completedIndex = read.index();
            step = null;
        });
    }

    /** Any replica that has applied the last step must agree, also after a restart or a snapshot. */
    private void check(SimulatedNode node, GridState state) {
        QueueState queue = state.queue(QUEUE);
        Duration actual = queue == null ? null : queue.settings().deliveries().elementTtl();
        cluster.monitor()
                .require(
                        Objects.equals(actual, expected),
                        "[Q57]",
                        () -> node + " has element.ttl = " + actual + " instead of " + expected);
    }

    private Step nextStep(SimulatedNode node) {
        if (!created) {
            return new Step(node, new CatalogAction.CreateQueue(settings(null)), null);
        }
        int kind = random.nextInt(10);
        int instance = random.nextInt(INSTANCES);
        if (kind < 2 && deployed[instance] > 0) {
            Duration ttl = random.nextBoolean() ? null : Duration.ofDays(1 + random.nextInt(9));
            return new Step(node, new CatalogAction.DefineQueue(settings(ttl), true), ttl);
        }
        if (kind < 4 && deployed[instance] > 0) { // a restart
            return new Step(node, declare("instance " + instance, deployed[instance]), expected);
        }
        if (kind < 5 && targetApplied && added < MAX_ADDED) { // an added instance with any version so far
            return new Step(node, declare("added " + ++added, 1 + random.nextInt(versions)), expected);
        }
        return deploy(node);
    }

    private Step deploy(SimulatedNode node) {
        List<Integer> outdated = new ArrayList<>();
        for (int instance = 0; instance < INSTANCES; instance++) {
            if (deployed[instance] != target) {
                outdated.add(instance);
            }
        }
        if (outdated.isEmpty()) {
            boolean rollback = versions == MAX_VERSIONS || (versions > 1 && random.nextBoolean());
            target = rollback ? 1 + (target + random.nextInt(versions - 1)) % versions : ++versions;
            targetApplied = false;
            return deploy(node);
        }
        int instance = outdated.get(random.nextInt(outdated.size()));
        deployed[instance] = target;
        if (!targetApplied && target < versions) {
            cluster.monitor().reached(CoordinationCase.DECLARATION_ROLLED_BACK);
        } else if (targetApplied && !Duration.ofHours(target).equals(expected)) {
            cluster.monitor().reached(CoordinationCase.DECLARATION_KEPT_COMMAND);
        }
        Duration after = targetApplied ? expected : Duration.ofHours(target);
        targetApplied = true;
        return new Step(node, declare("instance " + instance, target), after);
    }

    private Action declare(String instance, int version) {
        UUID run = fromFiles ? null : new UUID(0, runs);
        runs++;
        return new DeclarationAction.DeclareQueue(
                settings(Duration.ofHours(version)), new Declaration(instance, run, List.of("element.ttl")));
    }

    private static QueueSettings settings(@Nullable Duration ttl) {
        return QueueSettings.of(QUEUE, "bytes").with(DeliverySettings.UNSET.withElementTtl(ttl));
    }
}
