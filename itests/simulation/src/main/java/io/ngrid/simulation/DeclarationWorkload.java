package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rolls versions of a declared time to live out and back, one instance at a time, between restarts, stale instances and commands [Q57].
 * The check does not repeat the rules: the value must be that of the latest rollout or command. From level 16, a version can omit the TTL, which
 * then ends with the last instance of its rollout. A second queue has an element that no declared TTL may end.
 *
 * <p>Each step is repeated on its node until it has a result, so no earlier attempt can follow the next step.
 */
final class DeclarationWorkload {
    private static final String QUEUE = "declared";
    private static final String BACKLOG = "declared-backlog";
    private static final Duration BACKLOG_TTL = Duration.ofSeconds(1);
    private static final long MILLI = 1_000_000;
    private static final int INSTANCES = 3;

    /** The record keeps 16 values, and this many versions cannot displace any. */
    private static final int MAX_VERSIONS = 12;

    /** The record keeps 100 sources. */
    private static final int MAX_ADDED = 50;

    /** The version that declares no TTL. */
    private static final int UNLIMITED = -1;

    private static final List<String> RUNNING =
            IntStream.range(0, INSTANCES).mapToObj(i -> "instance-" + i).toList();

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

    /** Whether a command may have set the value in effect. */
    private boolean commanded;

    private int backlogSteps;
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
        if (pending() > 0 || !node.isUp() || node.isPaused() || node.client().level() < FeatureLevel.OLDEST_SERVED) {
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
        ReadOnlyQueue queue = state.queue(QUEUE);
        Duration actual = queue == null ? null : queue.settings().deliveries().elementTtl();
        cluster.monitor()
                .require(
                        Objects.equals(actual, expected),
                        "[Q57]",
                        () -> node + " has element.ttl = " + actual + " instead of " + expected);
        if (backlogSteps > 2) {
            ReadOnlyQueue backlog = Objects.requireNonNull(state.queue(BACKLOG));
            DeliverySettings settings = backlog.settings().deliveries();
            cluster.monitor()
                    .require(
                            backlog.totalSize() > 0
                                    && settings.elementTtl() == null
                                    && Objects.equals(settings.maxDeliveries(), backlogSteps),
                            "[Q57]",
                            () -> node + " has " + backlog.totalSize() + " elements in " + backlog.settings()
                                    + " after step " + backlogSteps);
        }
    }

    private Step nextStep(SimulatedNode node) {
        if (!created) {
            return new Step(node, new CatalogAction.CreateQueue(settings(null)), null);
        }
        int kind = random.nextInt(12);
        int instance = random.nextInt(INSTANCES);
        if (kind >= 10 && isCurrent(node) && (backlogSteps < 2 || hasOldBacklog(node))) {
            return new Step(node, nextForBacklog(), expected);
        }
        if (kind < 2 && deployed[instance] != 0 && target != UNLIMITED) {
            Duration ttl = random.nextBoolean() ? null : Duration.ofDays(1 + random.nextInt(9));
            commanded = true;
            return new Step(node, new CatalogAction.DefineQueue(settings(ttl), true), ttl);
        }
        if (kind < 4 && deployed[instance] != 0) { // a restart
            return new Step(node, declare(node, RUNNING.get(instance), deployed[instance]), expected);
        }
        if (kind < 5
                && targetApplied
                && added < MAX_ADDED) { // an added instance with any version so far, which then ends
            return new Step(node, declare(node, "added-" + ++added, 1 + random.nextInt(versions)), expected);
        }
        return deploy(node);
    }

    private static boolean isCurrent(SimulatedNode node) {
        return node.client().level() >= FeatureLevel.SAFE_DECLARATIONS;
    }

    private static boolean hasOldBacklog(SimulatedNode node) {
        GridState state = Objects.requireNonNull(node.client().state());
        ReadOnlyQueue backlog = Objects.requireNonNull(state.queue(BACKLOG));
        return QueueTimes.offeredBy(backlog, backlog.lowestSequence()) < state.time() - BACKLOG_TTL.toNanos();
    }

    /** Creates the queue and its element, and then declares a TTL that must wait, together with another key that must apply. */
    private Action nextForBacklog() {
        QueueSettings plain = QueueSettings.of(BACKLOG, "bytes");
        return switch (++backlogSteps) {
            case 1 -> new CatalogAction.CreateQueue(plain);
            case 2 -> new QueueAction.Offer(BACKLOG, List.of(new byte[1]));
            default -> {
                cluster.monitor().reached(CoordinationCase.DECLARATION_KEPT_BACKLOG);
                yield new DeclarationAction.DeclareQueue(
                        plain.with(DeliverySettings.UNSET
                                .withElementTtl(BACKLOG_TTL)
                                .withMaxDeliveries(backlogSteps)),
                        declaration(RUNNING.getFirst(), List.of("element.ttl", "max.deliveries"))
                                .withRunning(RUNNING));
            }
        };
    }

    private Step deploy(SimulatedNode node) {
        List<Integer> outdated = IntStream.range(0, INSTANCES)
                .filter(instance -> deployed[instance] != target)
                .boxed()
                .toList();
        if (outdated.isEmpty()) {
            target = nextTarget(node);
            targetApplied = false;
            return deploy(node);
        }
        int instance = outdated.get(random.nextInt(outdated.size()));
        deployed[instance] = target;
        Action action = declare(node, RUNNING.get(instance), target);
        if (target == UNLIMITED) {
            targetApplied = outdated.size() == 1;
            if (targetApplied) {
                cluster.monitor().reached(CoordinationCase.DECLARATION_RESET_LIMIT);
            }
            return new Step(node, action, targetApplied ? null : expected);
        }
        if (!targetApplied && target < versions) {
            cluster.monitor().reached(CoordinationCase.DECLARATION_ROLLED_BACK);
        } else if (targetApplied && !Duration.ofHours(target).equals(expected)) {
            cluster.monitor().reached(CoordinationCase.DECLARATION_KEPT_COMMAND);
        }
        Duration after = targetApplied ? expected : Duration.ofHours(target);
        // Level 15 does not record that an edit has replaced a command's value.
        commanded &= targetApplied || !isCurrent(node) || Objects.equals(after, expected);
        targetApplied = true;
        return new Step(node, action, after);
    }

    private int nextTarget(SimulatedNode node) {
        if (target == UNLIMITED) {
            return 1 + random.nextInt(versions);
        }
        if (isCurrent(node) && !commanded && random.nextBoolean()) {
            return UNLIMITED;
        }
        boolean rollback = versions == MAX_VERSIONS || (versions > 1 && random.nextBoolean());
        return rollback ? 1 + (target + random.nextInt(versions - 1)) % versions : ++versions;
    }

    private Action declare(SimulatedNode node, String instance, int version) {
        Declaration declaration = declaration(instance, version == UNLIMITED ? List.of() : List.of("element.ttl"));
        return new DeclarationAction.DeclareQueue(
                settings(version == UNLIMITED ? null : Duration.ofHours(version)),
                isCurrent(node) ? declaration.withRunning(RUNNING) : declaration);
    }

    private Declaration declaration(String instance, List<String> keys) {
        runs++;
        return new Declaration(Declaration.declarer(instance, "source"), fromFiles ? null : new UUID(0, runs), keys);
    }

    private static QueueSettings settings(@Nullable Duration ttl) {
        return QueueSettings.of(QUEUE, "bytes").with(DeliverySettings.UNSET.withElementTtl(ttl));
    }
}
