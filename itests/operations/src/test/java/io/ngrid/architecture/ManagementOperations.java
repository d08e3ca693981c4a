package io.ngrid.architecture;

import static io.ngrid.architecture.ManagedNode.Effect.CLUSTER;
import static io.ngrid.architecture.ManagedNode.Effect.CONNECTIONS;
import static io.ngrid.architecture.ManagedNode.Effect.CONTENT;
import static io.ngrid.architecture.ManagedNode.Effect.CREATION;
import static io.ngrid.architecture.ManagedNode.Effect.DELETION;
import static io.ngrid.architecture.ManagedNode.Effect.FILE;
import static io.ngrid.architecture.ManagedNode.Effect.LOCKS;
import static io.ngrid.architecture.ManagedNode.Effect.PAUSE;
import static io.ngrid.architecture.ManagedNode.Effect.SETTINGS;
import static io.ngrid.architecture.ManagedNode.Effect.TOKEN_FLOOR;

import java.util.List;
import java.util.Set;

/**
 * Every management operation, with its effects on a {@link ManagedNode}, as a shell command, an MBean operation and an HTTP request.
 * Arguments follow the name, after spaces; two spaces pass an empty one. {@link ManagedNode#resolve} and {@link ManagementChannels#call} replace the words in capitals.
 */
final class ManagementOperations {
    record Row(Set<ManagedNode.Effect> effects, List<String> calls) {}

    /** Calls that fail for every role: a create with other settings, a wrong confirmation, the stop check of the only voter, and a recovery, or its dry run, while there is a leader. */
    static final List<String> REFUSED = List.of(
            "queue-create --element-ttl 1h q",
            "Cluster.createQueue q element.ttl=1h",
            "POST queue/create queue=q element.ttl=1h",
            "map-create --ttl 1h m",
            "Cluster.createMap m ttl=1h",
            "POST map/create map=m ttl=1h",
            "topic-create --dedup-window 3h t",
            "Cluster.createTopic t dedup.window=3h",
            "POST topic/create topic=t dedup.window=3h",
            "topic-subscribe --filter a=b t s",
            "Topic.subscribe s filter=a=b",
            "POST topic/subscribe topic=t name=s filter=a=b",
            "queue-create --topic t q",
            "Cluster.applyPolicies * 0",
            "POST policy/apply confirm=2",
            "release-install DIR/export",
            "Node.installRelease DIR/export ",
            "tls-apply --force DIR/export",
            "Cluster.applySetupFile DIR/export move-aside",
            "Node.checkMayStop",
            "GET may-stop",
            "force-recover",
            "force-recover --yes-lose-what-only-missing-nodes-have",
            "Node.forceRecover ");

    static final List<Row> ROWS = List.of(
            reads(
                    "status",
                    "check --ready",
                    "findings",
                    "node-list",
                    "node-stats",
                    "consumer-list",
                    "event-list",
                    "lock-list"),
            reads("log-verify", "queue-list", "queue-info q", "queue-browse q", "element-list q"),
            reads("key-list q", "Queue.showKeys 0", "GET queue/keys queue=q"),
            reads("element-get q READY", "map-list", "map-keys m", "map-get m k", "map-get --ttl m k"),
            reads("Node.check", "Node.verify", "Cluster.showOverview", "Cluster.findEvents q"),
            reads("Cluster.readEvents 1", "Queue.peekText", "Queue.browse 0 1", "Queue.showDeadLetters 0"),
            reads("Queue.showElements ready 0", "Queue.showElement READY", "Queue.readElements ready 0 1"),
            reads("Queue.readElement READY", "Queue.showEvents", "Queue.showSettings"),
            reads("Map.getText k", "Map.keys 1", "Map.showEntry k", "Map.showSettings"),
            reads("map-entries m", "Map.showEntries  ", "Map.readEntries k  1", "GET map/entries map=m"),
            reads("Cluster.showEvents", "Cluster.showAllPolicyChanges", "Gateway(fake).showConnections"),
            reads("GET overview", "GET nodes", "GET queues", "GET queue queue=q", "GET consumers", "GET maps"),
            reads("GET map map=m", "GET locks", "GET events", "GET queue/settings queue=q", "GET elements queue=q"),
            reads("GET settings", "GET element queue=q sequence=READY", "GET map/settings map=m", "GET map/keys map=m"),
            reads("element-get --stack-trace q READY", "GET element/stack-trace queue=q sequence=READY"),
            reads("GET map/entry map=m key=k", "POST map/entry map=m key=k"),
            reads("queue-create q", "Cluster.createQueue q ", "POST queue/create queue=q"),
            reads("map-create m", "Cluster.createMap m ", "POST map/create map=m"),
            reads(
                    "topic-list",
                    "topic-info t",
                    "Topic.showEvents",
                    "Topic.showSettings",
                    "GET topics",
                    "GET topic topic=t",
                    "GET topic/settings topic=t"),
            reads("topic-create t", "Cluster.createTopic t ", "POST topic/create topic=t", "topic-subscribe t s"),
            reads(
                    "queue-list --temporary",
                    "queue-info TEMPORARY",
                    "queue-info --json TEMPORARY",
                    "Cluster.showTemporaryQueue TEMPORARY 0",
                    "GET queue queue=TEMPORARY"),
            reads("policy-list", "policy-apply --dry-run", "policy-apply --force other"),
            reads("Cluster.showPolicies", "Cluster.showPolicyChanges *", "Cluster.readPolicyChanges *"),
            reads("GET policies", "GET policy/changes", "POST policy/apply queues=other confirm=00000000"),
            row(
                    SETTINGS,
                    "policy-apply --force",
                    "Cluster.applyPolicies * PREVIEW",
                    "POST policy/apply confirm=PREVIEW"),
            row(CREATION, "queue-create orders/eu", "topic-create news/eu", "topic-subscribe t app/1.daily"),
            reads("gateway-info", "connection-list", "connection-list --json", "connection-info CONNECTION"),
            reads("Gateway(fake).findConnections alice", "Gateway(fake).showConnection CONNECTION"),
            reads("Gateway(fake).readConnections alice 1", "Gateway(fake).readLinks CONNECTION"),
            reads("GET gateways", "GET connections", "GET connection connection=CONNECTION"),
            row(
                    CONNECTIONS,
                    "connection-close --force CONNECTION",
                    "Gateway(fake).closeConnection CONNECTION",
                    "POST connection/close connection=CONNECTION"),
            reads("element-search q dead", "cause-list q", "Map.showKeys k ", "Map.readKeys k  1"),
            reads("Queue.startSearch dead  ", "Queue.startCauseSearch SEARCH CAUSE", "Queue.cancelSearch SEARCH"),
            reads("Queue.showSearch SEARCH 0", "Queue.showCauses SEARCH", "Queue.readCauses SEARCH"),
            reads("Queue.readSearch SEARCH 0", "Queue.readMatches SEARCH 0 1"),
            reads(
                    "POST search/start queue=q text=dead",
                    "GET search search=SEARCH",
                    "POST search/cancel search=SEARCH"),
            reads("GET search/matches search=SEARCH", "GET search/causes search=SEARCH"),
            row(
                    CONTENT,
                    "element-retry-all --confirm 1 q",
                    "Queue.retryMatches SEARCH 1",
                    "POST search/apply search=SEARCH action=retry confirm=1"),
            row(CONTENT, "element-move-all --force --to paused q ready", "Queue.moveMatches SEARCH paused 1"),
            row(CONTENT, "element-delete-all --force --cause CAUSE q", "Queue.deleteMatches SEARCH 1"),
            new Row(Set.of(), REFUSED),
            row(CREATION, "topic-create new", "Cluster.createTopic new ", "POST topic/create topic=new"),
            row(
                    CREATION,
                    "topic-subscribe --filter a=b t new",
                    "Topic.subscribe new filter=a=b",
                    "POST topic/subscribe topic=t name=new filter=a=b"),
            row(
                    CONTENT,
                    "topic-publish --header a=b t text",
                    "Topic.publishText text header.a=b",
                    "POST topic/publish topic=t text=text header.a=b"),
            row(CONTENT, "Queue.offerTextWith text priority=9", "Queue.offerElement text priority=9"),
            row(
                    SETTINGS,
                    "topic-set --dedup-window 3h t",
                    "Topic.changeSettings dedup.window=3h",
                    "POST topic/set topic=t dedup.window=3h"),
            row(DELETION, "topic-delete --force t", "Topic.delete true", "POST topic/delete topic=t force=true"),
            row(DELETION, "Cluster.deleteTemporaryQueue TEMPORARY", "queue-delete --force TEMPORARY"),
            row(
                    CREATION,
                    "queue-create --element-ttl 1h new",
                    "Cluster.createQueue new element.ttl=1h",
                    "POST queue/create queue=new element.ttl=1h"),
            row(CREATION, "map-create --ttl 1h new", "Cluster.createMap new ttl=1h", "POST map/create map=new ttl=1h"),
            row(CONTENT, "queue-offer q text", "Queue.offerText text", "POST queue/offer queue=q text=text"),
            row(CONTENT, "queue-poll q", "Queue.pollText"),
            row(CONTENT, "queue-purge --force q", "Queue.purge", "POST queue/purge queue=q"),
            row(CONTENT, "queue-redrive q", "Queue.redrive 1", "POST queue/redrive queue=q"),
            row(CONTENT, "element-retry q DEAD", "Queue.retryElement DEAD", "POST element/retry queue=q sequence=DEAD"),
            row(
                    CONTENT,
                    "element-deliver q DELAYED",
                    "Queue.deliverElement DELAYED",
                    "POST element/deliver queue=q sequence=DELAYED"),
            row(
                    CONTENT,
                    "element-move q READY paused",
                    "Queue.moveElement READY paused",
                    "POST element/move queue=q sequence=READY target=paused"),
            row(
                    CONTENT,
                    "element-delete --force q READY",
                    "Queue.deleteElement READY",
                    "POST element/delete queue=q sequence=READY"),
            reads("job-get q j", "Queue.showJob j ", "Queue.readJob j ", "GET job queue=q id=j"),
            row(CONTENT, "job-cancel --force q j", "Queue.cancelJob j ", "POST job/cancel queue=q id=j"),
            row(
                    CONTENT,
                    "element-delete-damaged --force q",
                    "Queue.deleteDamagedElements 0",
                    "POST element/delete-damaged queue=q confirm=0"),
            row(CONTENT, "map-put m k new", "Map.putText k new", "POST map/put map=m key=k value=new"),
            row(
                    CONTENT,
                    "map-put --keep-expiry m k new",
                    "Map.putTextKeepingExpiry k new",
                    "POST map/put map=m key=k value=new keepExpiry=true"),
            row(CONTENT, "Map.replaceText k VERSION new", "POST map/put map=m key=k value=new version=VERSION"),
            row(
                    DELETION,
                    "Queue(paused).deleteIfEmpty",
                    "Map(empty).deleteIfEmpty",
                    "Topic(unused).deleteIfUnsubscribed"),
            row(CONTENT, "map-clear --force m", "Map.clear", "POST map/clear map=m"),
            row(CONTENT, "map-remove m k", "Map.removeText k", "POST map/remove map=m key=k"),
            row(PAUSE, "queue-pause q", "Queue.pause", "POST queue/pause queue=q"),
            row(PAUSE, "queue-resume paused", "Queue(paused).resume", "POST queue/resume queue=paused"),
            reads("schedule-list", "Cluster.showSchedules", "GET schedules"),
            row(PAUSE, "schedule-pause job", "Cluster.pauseSchedule job", "POST schedule/pause schedule=job"),
            row(
                    PAUSE,
                    "schedule-resume paused",
                    "Cluster.resumeSchedule paused",
                    "POST schedule/resume schedule=paused"),
            row(CONTENT, "schedule-run job", "Cluster.runSchedule job", "POST schedule/run schedule=job"),
            row(
                    DELETION,
                    "schedule-delete --force job",
                    "Cluster.deleteSchedule job",
                    "POST schedule/delete schedule=job"),
            row(FILE, "backup DIR/new", "Node.backup DIR/new"),
            // The saved queue and map have a TTL, which the existing ones lack.
            raisingTokens(CONTENT, "restore --append DIR/backup", "Node.restore DIR/backup append"),
            raisingTokens(CONTENT, "Node.restoreQueue DIR/backup q  append", "Node.restoreMap DIR/backup m  append"),
            raisingTokens(CONTENT, "import --append DIR/export", "Node.importLines DIR/export append"),
            raisingTokens(CREATION, "restore --queue q --as new DIR/backup", "Node.restoreMap DIR/backup m new fail"),
            row(
                    SETTINGS,
                    "queue-set --element-ttl 1h q",
                    "Queue.changeSettings element.ttl=1h",
                    "POST queue/set queue=q element.ttl=1h"),
            row(SETTINGS, "map-set --ttl 1h m", "Map.changeSettings ttl=1h", "POST map/set map=m ttl=1h"),
            row(DELETION, "queue-delete --force q", "Queue.delete true", "POST queue/delete queue=q force=true"),
            row(DELETION, "map-delete --force m", "Map.delete true", "POST map/delete map=m force=true"),
            row(LOCKS, "lock-break --force held", "Cluster.breakLock held 0", "POST lock/break lock=held"),
            raisingTokens(TOKEN_FLOOR, "lock-floor FLOOR", "Cluster.raiseTokens FLOOR"),
            row(
                    CLUSTER,
                    "leader-transfer node-2",
                    "Node.transferLeadership node-2",
                    "POST cluster/transfer-leadership node=node-2"),
            row(CLUSTER, "node-promote node-2", "Node.promote node-2", "POST cluster/promote node=node-2"),
            row(CLUSTER, "node-remove --force node-2", "Node.remove node-2", "POST cluster/remove node=node-2"),
            row(CLUSTER, "kept-files-delete --force kept-00000000", "Node.deleteKeptFiles kept-00000000"),
            row(CLUSTER, "quorum-set 1", "Node.changeReplicationQuorum majority"),
            row(CLUSTER, "level-raise", "Node.upgrade", "Node.upgradeWithoutAbsent", "POST cluster/upgrade"),
            row(CLUSTER, "Node.forceRecover yes-lose-what-only-missing-nodes-have"));

    /** These do not reach a node. */
    static final Set<String> WITHOUT_NODE = Set.of("tls-init", "POST login", "GET session", "POST logout");

    private ManagementOperations() {}

    private static Row reads(String... calls) {
        return new Row(Set.of(), List.of(calls));
    }

    private static Row raisingTokens(ManagedNode.Effect effect, String... calls) {
        return new Row(Set.of(effect, ManagedNode.Effect.TOKENS), List.of(calls));
    }

    private static Row row(ManagedNode.Effect effect, String... calls) {
        return new Row(Set.of(effect), List.of(calls));
    }
}
