package io.ngrid.spi.admin;

import static io.ngrid.spi.admin.Role.ADMIN;
import static io.ngrid.spi.admin.Role.MANAGER;
import static io.ngrid.spi.admin.Role.VIEWER;

import io.ngrid.spi.admin.Operation.Channel;
import java.util.List;
import java.util.function.Function;

/**
 * Declares the role of every command, MBean operation and HTTP route. After a change, run {@code itests/bin/generate}, which writes
 * Karaf's access lists and the manual's tables.
 *
 * <p>A name that is missing here requires {@link Role#ADMIN}, so that an omission never grants access.
 */
public final class Operations {
    private static final Channel ATTRIBUTES = none("attributes show it");
    private static final Channel FILES = none("it accesses the node's files");
    private static final Channel DURABILITY = none("it can weaken durability");

    /** All operations, in the order of the manual. */
    public static final List<Operation> ALL = List.of(
            // Monitoring
            new Operation(VIEWER, as("status", "findings"), as("Cluster.showOverview"), as("GET overview")),
            new Operation(VIEWER, as("check"), as("Node.check", "Node.checkMayStop"), as("GET may-stop")),
            new Operation(VIEWER, as("node-list", "node-stats"), ATTRIBUTES, as("GET nodes")),
            new Operation(VIEWER, as("consumer-list"), ATTRIBUTES, as("GET consumers")),
            new Operation(
                    VIEWER,
                    as("event-list"),
                    as(
                            "Cluster.showEvents",
                            "Cluster.findEvents",
                            "Cluster.readEvents",
                            "Queue.showEvents",
                            "Topic.showEvents"),
                    as("GET events")),
            new Operation(
                    VIEWER,
                    none("`--help` describes the settings"),
                    none("tooltips have examples of settings"),
                    as("GET settings")),
            // Cluster
            new Operation(
                    ADMIN,
                    as("leader-transfer"),
                    as("Node.transferLeadership"),
                    as("POST cluster/transfer-leadership")),
            new Operation(ADMIN, as("node-promote"), as("Node.promote"), as("POST cluster/promote")),
            new Operation(ADMIN, as("node-remove"), as("Node.remove"), as("POST cluster/remove")),
            new Operation(
                    ADMIN,
                    as("level-raise"),
                    as("Node.upgrade", "Node.upgradeWithoutAbsent"),
                    as("POST cluster/upgrade")),
            new Operation(ADMIN, as("quorum-set"), as("Node.changeReplicationQuorum"), DURABILITY),
            new Operation(ADMIN, as("force-recover"), as("Node.forceRecover"), DURABILITY),
            // Files
            new Operation(VIEWER, as("log-verify"), as("Node.verify"), FILES),
            new Operation(MANAGER, as("backup"), as("Node.backup"), FILES),
            new Operation(MANAGER, as("restore"), as("Node.restore", "Node.restoreQueue", "Node.restoreMap"), FILES),
            new Operation(MANAGER, as("import"), as("Node.importLines"), FILES),
            new Operation(ADMIN, as("kept-files-delete"), as("Node.deleteKeptFiles"), FILES),
            new Operation(ADMIN, as("release-install"), as("Node.installRelease"), FILES),
            new Operation(ADMIN, as("tls-init"), none("it must work before a node runs"), FILES),
            new Operation(ADMIN, as("tls-apply"), as("Cluster.applySetupFile"), FILES),
            // Queues
            new Operation(VIEWER, as("queue-list"), ATTRIBUTES, as("GET queues")),
            new Operation(VIEWER, as("queue-info"), as("Queue.showSettings"), as("GET queue", "GET queue/settings")),
            new Operation(
                    VIEWER,
                    as("queue-browse"),
                    as("Queue.peekText", "Queue.browse"),
                    none("`GET elements` lists the same elements by sequence")),
            new Operation(
                    MANAGER,
                    as("queue-offer"),
                    as("Queue.offerText", "Queue.offerTextWith", "Queue.offerElement"),
                    as("POST queue/offer")),
            new Operation(
                    MANAGER, as("queue-poll"), as("Queue.pollText"), none("a repeated request would lose an element")),
            new Operation(MANAGER, as("queue-pause"), as("Queue.pause"), as("POST queue/pause")),
            new Operation(MANAGER, as("queue-resume"), as("Queue.resume"), as("POST queue/resume")),
            new Operation(MANAGER, as("queue-redrive"), as("Queue.redrive"), as("POST queue/redrive")),
            new Operation(MANAGER, as("queue-purge"), as("Queue.purge"), as("POST queue/purge")),
            new Operation(MANAGER, as("queue-create"), as("Cluster.createQueue"), as("POST queue/create")),
            new Operation(ADMIN, as("queue-set"), as("Queue.changeSettings"), as("POST queue/set")),
            new Operation(
                    ADMIN,
                    as("queue-delete"),
                    as("Queue.delete", "Queue.deleteIfEmpty", "Cluster.deleteTemporaryQueue"),
                    as("POST queue/delete")),
            // Elements
            new Operation(
                    VIEWER,
                    as("element-list"),
                    as(
                            "Queue.showDeadLetters",
                            "Queue.showElements",
                            "Queue.readElements",
                            "Cluster.showTemporaryQueue"),
                    as("GET elements")),
            new Operation(VIEWER, as("key-list"), as("Queue.showKeys"), as("GET queue/keys")),
            new Operation(
                    VIEWER,
                    as("element-get"),
                    as("Queue.showElement", "Queue.readElement"),
                    as("GET element", "GET element/stack-trace")),
            new Operation(MANAGER, as("element-retry"), as("Queue.retryElement"), as("POST element/retry")),
            new Operation(MANAGER, as("element-deliver"), as("Queue.deliverElement"), as("POST element/deliver")),
            new Operation(MANAGER, as("element-move"), as("Queue.moveElement"), as("POST element/move")),
            new Operation(MANAGER, as("element-delete"), as("Queue.deleteElement"), as("POST element/delete")),
            new Operation(
                    MANAGER,
                    as("element-delete-damaged"),
                    as("Queue.deleteDamagedElements"),
                    as("POST element/delete-damaged")),
            // Jobs
            new Operation(VIEWER, as("job-get"), as("Queue.showJob", "Queue.readJob"), as("GET job")),
            new Operation(MANAGER, as("job-cancel"), as("Queue.cancelJob"), as("POST job/cancel")),
            // Searches
            new Operation(
                    VIEWER,
                    as("element-search"),
                    as(
                            "Queue.startSearch",
                            "Queue.startCauseSearch",
                            "Queue.showSearch",
                            "Queue.readSearch",
                            "Queue.readMatches",
                            "Queue.cancelSearch"),
                    as("POST search/start", "GET search", "GET search/matches", "POST search/cancel")),
            new Operation(
                    VIEWER, as("cause-list"), as("Queue.showCauses", "Queue.readCauses"), as("GET search/causes")),
            new Operation(
                    MANAGER,
                    as("element-retry-all", "element-move-all", "element-delete-all"),
                    as("Queue.retryMatches", "Queue.moveMatches", "Queue.deleteMatches"),
                    as("POST search/apply")),
            // Topics
            new Operation(VIEWER, as("topic-list"), ATTRIBUTES, as("GET topics")),
            new Operation(VIEWER, as("topic-info"), as("Topic.showSettings"), as("GET topic", "GET topic/settings")),
            new Operation(MANAGER, as("topic-publish"), as("Topic.publishText"), as("POST topic/publish")),
            new Operation(MANAGER, as("topic-subscribe"), as("Topic.subscribe"), as("POST topic/subscribe")),
            new Operation(MANAGER, as("topic-create"), as("Cluster.createTopic"), as("POST topic/create")),
            new Operation(ADMIN, as("topic-set"), as("Topic.changeSettings"), as("POST topic/set")),
            new Operation(
                    ADMIN,
                    as("topic-delete"),
                    as("Topic.delete", "Topic.deleteIfUnsubscribed"),
                    as("POST topic/delete")),
            // Maps
            new Operation(
                    VIEWER, as("map-list"), as("Map.showSettings"), as("GET maps", "GET map", "GET map/settings")),
            new Operation(VIEWER, as("map-keys"), as("Map.keys", "Map.showKeys", "Map.readKeys"), as("GET map/keys")),
            new Operation(VIEWER, as("map-entries"), as("Map.showEntries", "Map.readEntries"), as("GET map/entries")),
            new Operation(
                    VIEWER, as("map-get"), as("Map.getText", "Map.showEntry"), as("GET map/entry", "POST map/entry")),
            new Operation(
                    MANAGER,
                    as("map-put"),
                    as("Map.putText", "Map.putTextKeepingExpiry", "Map.replaceText"),
                    as("POST map/put")),
            new Operation(MANAGER, as("map-remove"), as("Map.removeText"), as("POST map/remove")),
            new Operation(MANAGER, as("map-clear"), as("Map.clear"), as("POST map/clear")),
            new Operation(MANAGER, as("map-create"), as("Cluster.createMap"), as("POST map/create")),
            new Operation(ADMIN, as("map-set"), as("Map.changeSettings"), as("POST map/set")),
            new Operation(ADMIN, as("map-delete"), as("Map.delete", "Map.deleteIfEmpty"), as("POST map/delete")),
            // Locks
            new Operation(VIEWER, as("lock-list"), ATTRIBUTES, as("GET locks")),
            new Operation(ADMIN, as("lock-break"), as("Cluster.breakLock"), as("POST lock/break")),
            new Operation(
                    ADMIN,
                    as("lock-floor"),
                    as("Cluster.raiseTokens"),
                    none("it is a step of a restore, which HTTP does not offer")),
            // Schedules
            new Operation(VIEWER, as("schedule-list"), as("Cluster.showSchedules"), as("GET schedules")),
            new Operation(MANAGER, as("schedule-pause"), as("Cluster.pauseSchedule"), as("POST schedule/pause")),
            new Operation(MANAGER, as("schedule-resume"), as("Cluster.resumeSchedule"), as("POST schedule/resume")),
            new Operation(MANAGER, as("schedule-run"), as("Cluster.runSchedule"), as("POST schedule/run")),
            new Operation(ADMIN, as("schedule-delete"), as("Cluster.deleteSchedule"), as("POST schedule/delete")),
            // Remote clients
            new Operation(VIEWER, as("gateway-info"), ATTRIBUTES, as("GET gateways")),
            new Operation(
                    VIEWER,
                    as("connection-list"),
                    as("Gateway.showConnections", "Gateway.findConnections", "Gateway.readConnections"),
                    as("GET connections")),
            new Operation(
                    VIEWER,
                    as("connection-info"),
                    as("Gateway.showConnection", "Gateway.readLinks"),
                    as("GET connection")),
            new Operation(ADMIN, as("connection-close"), as("Gateway.closeConnection"), as("POST connection/close")),
            new Operation(VIEWER, as("policy-list"), as("Cluster.showPolicies"), as("GET policies")),
            new Operation(
                    ADMIN,
                    as("policy-apply"),
                    as(
                            "Cluster.showAllPolicyChanges",
                            "Cluster.showPolicyChanges",
                            "Cluster.readPolicyChanges",
                            "Cluster.applyPolicies"),
                    as("GET policy/changes", "POST policy/apply")));

    private Operations() {}

    /** Returns the role for a command such as {@code queue-purge}. */
    public static Role roleOfCommand(String command) {
        return roleOf(command, Operation::shell);
    }

    /** Returns the role for a route such as {@code POST queue/purge}. */
    public static Role roleOfRoute(String route) {
        return roleOf(route, Operation::http);
    }

    private static Role roleOf(String name, Function<Operation, Channel> channel) {
        return ALL.stream()
                .filter(operation -> channel.apply(operation).names().contains(name))
                .map(Operation::role)
                .findAny()
                .orElse(ADMIN);
    }

    private static Channel as(String... names) {
        return new Channel(List.of(names), "");
    }

    private static Channel none(String reason) {
        return new Channel(List.of(), reason);
    }
}
