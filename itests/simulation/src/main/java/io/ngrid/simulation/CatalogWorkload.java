package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.simulation.check.History;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Repeatedly creates the queues and maps of a run, with class lists of different lengths and, once they exist, with
 * conflicting settings. Checks that compatible settings are always accepted, that conflicting ones are always rejected,
 * and that accepted settings persist.
 */
final class CatalogWorkload {
    private static final List<String> CLASSES = List.of("demo.Order", "demo.Line", "demo.Price");

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Map<String, Integer> agreed = new HashMap<>();

    CatalogWorkload(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.time().random().split();
    }

    /** Creates a queue as a client does on first use. */
    void create(GridClient client, History.Queue queue, long timeoutNanos) {
        int classes = random.nextInt(CLASSES.size() + 1);
        create(client, queue.name(), new CatalogAction.CreateQueue(settings(queue, classes)), classes, timeoutNanos);
        if (existsDurably(queue.name()) && random.nextInt(4) == 0) {
            createConflicting(client, queue.name(), new CatalogAction.CreateQueue(conflicting(queue)), timeoutNanos);
        }
    }

    /** Creates a map as a client does on first use. */
    void createMap(GridClient client, String map, long timeoutNanos) {
        int classes = random.nextInt(CLASSES.size() + 1);
        List<String> prefix = CLASSES.subList(0, classes);
        create(
                client,
                map,
                new CatalogAction.CreateMap(new MapSettings(map, "bytes", prefix, "bytes", prefix)),
                classes,
                timeoutNanos);
        if (existsDurably(map) && random.nextInt(4) == 0) {
            List<String> others = agreed.getOrDefault(map, 0) > 0 ? List.of("demo.Other") : List.of();
            MapSettings conflicting = switch (random.nextInt(others.isEmpty() ? 2 : 4)) {
                case 0 -> MapSettings.of(map, "string", "bytes");
                case 1 -> MapSettings.of(map, "bytes", "string");
                case 2 -> new MapSettings(map, "bytes", others, "bytes", List.of());
                default -> new MapSettings(map, "bytes", List.of(), "bytes", others);
            };
            createConflicting(client, map, new CatalogAction.CreateMap(conflicting), timeoutNanos);
        }
    }

    /** Whether a queue or map exists and cannot be lost to a power cut. */
    private boolean existsDurably(String name) {
        return agreed.containsKey(name) && !cluster.mayLoseWrites;
    }

    private void create(GridClient client, String name, Action creation, int classes, long timeoutNanos) {
        if (client.hasCreated(creation)) {
            agreed.merge(name, classes, Math::max); // committed, so every later read sees it
        } else {
            client.write(creation, timeoutNanos).thenAccept(done -> {
                boolean created = done.result() instanceof Result.Done || done.result() instanceof Result.MapCreated;
                require(created, creation, done.result());
                agreed.merge(name, classes, Math::max);
            });
        }
    }

    private void createConflicting(GridClient client, String name, Action creation, long timeoutNanos) {
        cluster.monitor()
                .require(
                        !client.hasCreated(creation),
                        "[S4]",
                        () -> "conflicting settings are in effect for " + name + ": " + creation);
        client.write(creation, timeoutNanos)
                .thenAccept(done -> require(
                        done.result() instanceof Result.Failed failed
                                && failed.reason() == Result.Reason.OTHER_SETTINGS
                                && failed.message().contains(name),
                        creation,
                        done.result()));
    }

    private void require(boolean condition, Action creation, Result result) {
        cluster.monitor().require(condition, "[S4]", () -> creation + " returned " + result);
    }

    /** Lower bound on the length of the committed class list. */
    int agreed(String name) {
        return agreed.getOrDefault(name, 0);
    }

    /** Checks the settings returned by a query that began when {@code classes} classes were committed. */
    void checkSettings(History.Queue queue, int classes, Answer.Queue answer) {
        int reported = answer.settings().classes().size();
        cluster.monitor()
                .require(
                        (reported >= classes || cluster.mayLoseWrites)
                                && reported <= CLASSES.size()
                                && settings(queue, reported).equals(answer.settings()),
                        "[S4]",
                        () -> "queue " + queue + " with " + classes + " classes was reported as " + answer);
    }

    private static QueueSettings settings(History.Queue queue, int classes) {
        return new QueueSettings(
                queue.name(), "bytes", CLASSES.subList(0, classes), queue.capacity(), policy(queue.dropsOldest()));
    }

    private QueueSettings conflicting(History.Queue queue) {
        return switch (random.nextInt(agreed(queue.name()) > 0 ? 4 : 3)) {
            case 0 ->
                new QueueSettings(queue.name(), "string", List.of(), queue.capacity(), policy(queue.dropsOldest()));
            case 1 -> new QueueSettings(queue.name(), "bytes", List.of(), 77, policy(queue.dropsOldest()));
            case 2 ->
                new QueueSettings(queue.name(), "bytes", List.of(), queue.capacity(), policy(!queue.dropsOldest()));
            default ->
                new QueueSettings(
                        queue.name(), "bytes", List.of("demo.Other"), queue.capacity(), policy(queue.dropsOldest()));
        };
    }

    private static FullPolicy policy(boolean dropsOldest) {
        return dropsOldest ? FullPolicy.DROP_OLDEST : FullPolicy.REJECT;
    }
}
