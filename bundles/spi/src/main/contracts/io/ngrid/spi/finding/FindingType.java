package io.ngrid.spi.finding;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Declares every finding. The name of a constant is its code, and its position is its rank among the findings of the same severity. The
 * tables in docs/operate/findings.md are generated from it.
 *
 * <p>The advice can have placeholders, such as {@code {name}}. If a finding has several causes, this advice is for the usual one, and the code
 * that tells the causes apart replaces it for the others.
 */
public enum FindingType {
    // These endanger the cluster.
    FORMING(
            Section.CRITICAL,
            "The node that you ask has not joined a cluster.",
            "Start every node named in peers, and check that they can reach each other."),
    NO_LEADER(
            Section.CRITICAL,
            "The node that you ask has no leader.",
            "An election normally takes seconds. If this persists, check the network and the logs of all nodes."),
    WRITES_REFUSED(Section.CRITICAL, "The node that you ask cannot write.", "Start or reconnect the missing nodes."),
    NODE_DEGRADED(
            Section.CRITICAL,
            "A node is [out of service](status.md#node-status), because its storage or its state has failed.",
            "Follow the advice in its log. Do not delete its data directory, which may have the last copy of some data. A node with"
                    + " corrupt files refills automatically, once per start, when the others have a leader."),
    NODE_REFUSED(
            Section.CRITICAL,
            "A node is [out of service](status.md#node-status), because the cluster rejects it, or it is a [learner with too little memory](membership.md#small-learners).",
            "Follow the reason that it gives. Most causes need a corrected configuration or data directory, and a restart."),
    STORAGE_UNREPAIRABLE(
            Section.CRITICAL,
            "A node's vote, its checkpoint or the log after it is [damaged](damage.md), but it keeps serving because the cluster"
                    + " needs it. Take a backup now.",
            "Take a backup now with ngrid:backup, and do not restart the node. It refills automatically as soon as the other voters"
                    + " can do without it. On a single node, run ngrid:log-verify after the backup. If the damage remains, stop the"
                    + " applications, take a last backup, and restore the node from it."),
    ELEMENT_DAMAGED(
            Section.CRITICAL,
            "No reachable member has an intact copy of an element. The finding names the queue, the sequences and the members that"
                    + " could not be asked. It lasts until a copy is found or you delete the element; see [Damaged data](damage.md). Only the"
                    + " queues of the first 100 such elements are named.",
            "{recover}: an element returns automatically once a copy is found. {meanwhile}If a backup has the element, export it"
                    + " from there and import it: see \"Damaged data\" in the manual (operate/damage.md). To accept the loss, run {command}"),
    DISK_FULL(
            Section.CRITICAL,
            "A node has no disk space left.",
            "Free space on its disk, or drain or purge queues. It resumes automatically."),
    SHORTAGE(
            Section.CRITICAL,
            "A node lacks another [resource](shortages.md#shortages) than disk space.",
            "Raise the limit or release the resource. It resumes automatically."),
    SUBSCRIPTION_FULL(
            Section.CRITICAL,
            "A durable subscription is full, so its topic refuses the publications that match it.",
            "Consume, purge or delete it, or raise its {limit}. With full.policy = drop-oldest, it drops ready elements instead."),
    LINK_BROKEN(
            Section.NODE_WARNING,
            "A node has not reached a voter for two election timeouts, although one of its peers does. The finding names both ends"
                    + " of the [link](failover.md#when-a-link-fails).",
            "Check the routes, firewalls and certificates between them, in both directions. While one of them leads, the other"
                    + " cannot serve calls."),
    NODE_UNREACHABLE(
            Section.NODE_WARNING,
            "A node is disconnected.",
            "Start it, or check its network. If it is gone for good, replace or remove it."),
    NODE_NOT_SERVING(Section.NODE_WARNING, "A node is starting or stopping.", "If this persists, check its log."),
    VOTER_BEHIND(
            Section.NODE_WARNING,
            "A voter lacks writes that were committed 5 seconds ago. Unless `replication.lag.max` is `unlimited`, that must have"
                    + " lasted for 5 seconds. It adds no fault tolerance until it has kept up for another 5 seconds.",
            "Let it catch up before you stop another voter. Writes can be slower meanwhile. If it does not catch up, write less, or"
                    + " check its network, disk and CPU."),
    DISK_REPLACED(
            Section.NODE_WARNING,
            "A voter has a [new disk](replace-disk.md), and is still a learner.",
            "Do not stop another voter. If its old disk is lost, run ngrid:node-promote {name} once it has caught up. With replace"
                    + " = auto, the leader does that after replace.after."),
    STORAGE_DAMAGED(
            Section.NODE_WARNING,
            "A node has damaged queue files, or cannot read some elements. The [repair](damage.md) is automatic, and needs free"
                    + " disk space and a reachable peer with those elements. Elements that no member can read do not count.",
            "The repair is automatic. It needs free disk space, and a reachable peer that has the elements. Check the disk for"
                    + " faults."),
    FILES_KEPT(
            Section.NODE_WARNING,
            "A node [keeps former data](replace-disk.md#kept-files), for example from before a refill. The finding names the"
                    + " subdirectory, and the condition for its deletion.",
            "If you need its data, save it on {name} with bin/ngrid-export {path} > old.jsonl, and load that with ngrid:import --append."
                    + " Then run this on {name}: ngrid:kept-files-delete {directory}"),
    MEMBERSHIP(Section.NODE_WARNING, "The membership needs your decision.", "{remedy}"),
    PEERS_OUTDATED(
            Section.NODE_WARNING,
            "A node's `peers` [name no other member](membership.md#keep-the-peers-up-to-date), although all voters are connected.",
            "List the voters' addresses in its peers. Otherwise it cannot find its cluster after a disk replacement."),
    ELECTIONS(
            Section.NODE_WARNING,
            "The cluster has held five unplanned elections in 15 minutes.",
            "Check the network, CPU load, garbage collection and disks of the nodes, or raise election.timeout. The events list the"
                    + " elected leaders."),
    GATEWAY(
            Section.CLIENT_WARNING,
            "A [gateway](monitoring.md#remote-clients) does not run as configured, for example because its port is busy, or because"
                    + " an edit of the AMQP or JMS file was refused.",
            "{remedy}"),
    REALM_UNAVAILABLE(
            Section.CLIENT_WARNING,
            "An AMQP server cannot check passwords.",
            "Restore the realm's source of users. Until then, open connections stay, and new ones get a temporary error."),

    // These precede refused writes or lost backups.
    DISK_LOW(
            Section.NODE_WARNING,
            "Less than 10 % and less than 10 GiB of a disk is free.",
            "Free space or enlarge the disk before it is full."),
    NODE_MEMORY(
            Section.NODE_WARNING,
            "A node's heap or `queues.memory.max` is too small.",
            "Raise its heap or queues.memory.max, or remove data. All nodes of a cluster should have the same limit."),
    QUEUE_MEMORY(
            Section.QUEUE_WARNING,
            "Queues use 70 % of their [memory](shortages.md#memory-and-disk-shares), and this one is among the largest.",
            "{remedy} To raise the budget, raise the heap or queues.memory.max, first on {node}. When memory runs out, {rejected}."),
    QUEUE_DISK(
            Section.QUEUE_WARNING,
            "Queues use 70 % of their [space on a node's disk](shortages.md#memory-and-disk-shares), and this one is among the"
                    + " largest.",
            "Consume or purge its elements and dead letters, or free disk space. When the leader's space runs out, {rejected} are"
                    + " rejected."),
    MAPS_MEMORY(
            Section.CRITICAL,
            "Maps have reached `maps.memory.max`, so writes that grow a large map are refused. A warning begins at 90 %. Both name"
                    + " the three largest maps.",
            "Remove entries, empty a map with ngrid:map-clear, or raise maps.memory.max on one node after another if their heaps"
                    + " allow it. A new ttl frees nothing, because it affects only later writes."),
    QUEUE_FULL(
            Section.QUEUE_WARNING,
            "The queue has reached 90 % of its `capacity`.",
            "Add consumers or raise its capacity. A full queue rejects {rejected} or drops its oldest elements."),
    COPY_TOO_LARGE(
            Section.NODE_WARNING,
            "A [backup or a new node's copy](sizing.md#backups-and-new-nodes) would take at least 90 % of a node's disk.",
            "A copy stores a publication once for each subscription that holds it. Consume or purge the backlog, or provide larger"
                    + " disks before you back up, add a node or replace a disk."),
    BACKUP_FAILED(
            Section.NODE_WARNING,
            "A node's last [scheduled backup](scheduled-backups.md) has failed or lacks damaged elements, an old one cannot be"
                    + " deleted, or their directory is missing.",
            "Correct the cause. The node tries again within 5 minutes, but repeats a backup that lacks damaged elements only at its"
                    + " next scheduled time. To take one now, run ngrid:backup."),
    BACKUP_OVERDUE(
            Section.NODE_WARNING,
            "A node has no good backup six hours after a scheduled time, or at the next scheduled time.",
            "A backup needs a quorum, and waits for the node that holds the lock {lock} in ngrid:lock-list. If that node's disk"
                    + " hangs, run ngrid:lock-break {lock}. If backups take too long, raise snapshot.rate or schedule fewer."),

    // These keep elements from their consumers.
    CODEC_MISSING(
            Section.CONFIGURATION_WARNING,
            "A codec is not installed, or its name is misspelt.",
            "Install the feature or bundle that provides the codec, such as ngrid-json. If its name is misspelt, correct it with"
                    + " ngrid:{subject}-set, and in any file that declares it."),
    COMPONENT_FAILED(
            Section.CONFIGURATION_WARNING,
            "A component that references NGrid has [failed to activate](../java/components.md#failed-activations).",
            "That node's log has the exception. Unless NGrid activates the component again, remove the cause, check that its writes"
                    + " may be repeated, and restart its bundle."),
    LISTENER_REFUSED(
            Section.CONFIGURATION_WARNING,
            "A listener service has invalid properties, cannot subscribe, or names a topic in `ngrid.queue`.",
            "Correct its service properties, or its topic or queue. Publishers do not notice that it is missing."),
    LISTENER_FAILING(
            Section.NODE_WARNING,
            "A [map listener](../java/map-listeners.md#map-listeners) has failed three times on one change, and receives no later"
                    + " ones. The finding ends when the listener succeeds or is closed.",
            "That node's log has the exception, under listener_failed. Remove its cause, or correct or close the listener. If"
                    + " the entry cannot be decoded, deploy a class that reads it, or write or remove its key. The change is retried at"
                    + " least once a minute."),
    OUTBOX_STALLED(
            Section.NODE_WARNING,
            "The relay of an [outbox](../java/outbox.md#if-rows-stay-in-the-table) has failed or hung for 30 seconds. The finding also"
                    + " appears if the oldest row has that age and rows are refused or wait for their queue or topic, or if another cluster"
                    + " has left rows in the table for a minute.",
            "Remove that cause. The rows stay in the table, and the relay resumes automatically. That node's log has the details."),
    HANDLER_HUNG(
            Section.QUEUE_WARNING,
            "A handler or AMQP client has held one element for 5 minutes.",
            "Take a thread dump on {node} to see where it waits. A worker is interrupted after ngrid.handling.max, or when its"
                    + " bundle stops."),
    KEY_BLOCKED(
            Section.QUEUE_WARNING,
            "An element blocks its ordering key. It has failed eight times, or it first failed or was released 5 minutes ago.",
            "Run ngrid:element-get {name} {sequence} to see its last error. Fix the cause, or move or delete the element."),
    NOT_SELECTED(
            Section.QUEUE_WARNING,
            "All AMQP clients of the queue have selectors, and none has taken the first message for 5 minutes. That message may"
                    + " block its group. It is also raised if messages keep expiring or being dropped for that time while these clients are"
                    + " idle.",
            "Compare ngrid:element-get {name} {sequence} with the selectors in ngrid:connection-info. Start a consumer that matches"
                    + " it, or move or delete it."),
    RETRYING(
            Section.QUEUE_WARNING,
            "The oldest element has failed eight times, or has kept returning to the queue for 5 minutes. The finding also appears"
                    + " if every delivery has returned for 5 minutes.",
            "Run ngrid:element-get {name} {sequence} to see its last error. Fix the cause, or move or delete the element."),
    STALLED(
            Section.QUEUE_WARNING,
            "The queue has consumers or in-flight elements, but has completed nothing for 5 minutes, in addition to the interval of its `delivery.rate`.",
            "Its consumers take no elements. Find them with ngrid:consumer-list, and check the logs of their nodes."),
    SINGLETON_OVERDUE(
            Section.NODE_WARNING,
            "A singleton has not [stopped](../java/singletons.md#stopping) within its grace period.",
            "That node's log shows where it is blocked. While it holds its lock, no other instance starts; to start one regardless,"
                    + " run ngrid:lock-break {lock}"),
    SCHEDULE_BLOCKED(
            Section.SCHEDULE_WARNING,
            "A [schedule](schedules.md) cannot offer its element, for example because its target is full or missing.",
            "Remove the cause. The latest occurrence is then offered, and other schedules continue meanwhile."),
    SCHEDULE_OVERDUE(
            Section.SCHEDULE_WARNING,
            "An occurrence has waited for more than a minute, although the cluster is available and the schedule is not blocked. No"
                    + " running node declares it.",
            "Start a node or application that declares it; it was declared on {nodes}. If it is no longer needed, run"
                    + " ngrid:schedule-delete {name}"),
    SCHEDULE_DROPPED(
            Section.SCHEDULE_WARNING,
            "A schedule has [dropped an occurrence](../java/schedules.md#dropped-occurrences) within the last day, and has offered"
                    + " nothing since.",
            "A node has logged the cause as schedule_omitted. If that is a restore, the former cluster may have run the job. If it"
                    + " is still needed, run ngrid:schedule-run {name}"),
    NO_CONSUMER(
            Section.QUEUE_WARNING,
            "The queue has ready elements and no consumer, and its oldest element is 30 seconds old. Every connected node must"
                    + " report fewer than 10,000 consumers.",
            "Start the bundle or client that consumes it, or delete the queue if it is no longer needed.{note}"),
    MESSAGES_MISSED(
            Section.CLIENT_WARNING,
            "A non-durable AMQP subscriber has missed messages within five minutes, usually because it lags.",
            "If it lags, make it faster or durable, or raise subscriber.backlog.max and check the free memory and disk space."
                    + " Messages that it has rejected or failed too often count too."),

    // These concern speed and time.
    LEASES_ENDANGERED(
            Section.NODE_WARNING,
            "An automatic renewal of a node has taken at least 2.4 seconds within the last 30. A lease holds only while that delay"
                    + " is below three fifths of it. The finding lists the fixed and default leases for which the delay has reached half of"
                    + " that limit. A lease below 4 seconds can end without this warning.",
            "A lease holds only while this delay is below three fifths of it. Write fewer or smaller elements, or use a faster"
                    + " network or disk. You can lengthen the leases of locks, singletons, held entries and workers, but not those of AMQP"
                    + " clients and temporary queues."),
    WRITES_THROTTLED(
            Section.NODE_WARNING,
            "A voter has lagged by `replication.lag.max` for 2 seconds, so all writes [wait for it](two-servers.md#a-slow-link)."
                    + " The finding ends 5 seconds after the throttling does.",
            "This is normal while it catches up after an absence. Otherwise, check its network, disk and CPU. With"
                    + " replication.lag.max = unlimited, writes do not wait for it, but it adds no fault tolerance while it lags."),
    LEARNER_BEHIND(
            Section.NODE_WARNING,
            "A [learner](membership.md#slow-learners) has fallen behind the retained log, and needs a snapshot.",
            "This is normal after a long absence. If it persists, its link or disk is slower than the writes, and its local data is"
                    + " old. Write less, give it a faster link, or stop it and connect its applications to a voter."),
    NODE_LAGGING(
            Section.NODE_WARNING,
            "A node is at least 10,000 log entries behind.",
            "This is normal after a restart. If the lag grows, check its disk, network and CPU."),
    DISK_SLOW(
            Section.NODE_WARNING,
            "A node's fsyncs take at least 100 ms, or at least 20 ms and ten times as long as another node's.",
            "Check its disk for other load or faults.{note}"),
    NODE_SLOW(
            Section.NODE_WARNING,
            "A node's responses are as slow as the fsyncs of `disk-slow`, or its process pauses for a third of the time.",
            "Check its CPU limit, garbage collection, swapping and network, and that heartbeat has the same value on all nodes."),
    CERTIFICATE(
            Section.CRITICAL,
            "The certificate of a node or gateway expires within 7 days. A warning begins at 30 days.",
            "Replace its key store; the node reloads it without a restart. With an expired certificate it cannot reconnect."),

    // These concern the setup.
    DEFAULT_PASSWORD(
            Section.CONFIGURATION_WARNING,
            "A node's `etc/users.properties` has the user `karaf` with the password `karaf`. NGrid's AMQP server, console and HTTP"
                    + " API accept this login only from loopback addresses, but Karaf's SSH and JMX do not restrict it.",
            "Change that password in etc/users.properties and in the clients that use it, or remove the user. Let only Karaf's user read the file."
                    + " Until then, anyone who can reach Karaf's SSH or JMX"
                    + " port can log in, whereas AMQP and HTTP clients on other machines are refused."),
    FILE_AMBIGUOUS(
            Section.CONFIGURATION_WARNING,
            "A file has [two values for a key](editing-files.md#one-line-per-key), [several"
                    + " declarations](editing-files.md#one-declaration-per-file), an [invisible"
                    + " character](editing-files.md#invisible-characters), or a backslash at its end.",
            "Keep one line for each key."),
    FILE_DIFFERS(
            Section.CONFIGURATION_WARNING,
            "A file or program [differs from the cluster](../reference/changing-settings.md#when-a-declaration-and-the-cluster-differ), or"
                    + " its edit is refused.",
            "The settings of the cluster apply. Make the file or program match them, or change them in the cluster."),
    FILE_IGNORED(
            Section.CONFIGURATION_WARNING,
            "A file's name only resembles that of a queue, topic, map or schedule file.",
            "Rename it to io.ngrid.queue-<label>.cfg, io.ngrid.topic-<label>.cfg, io.ngrid.map-<label>.cfg or"
                    + " io.ngrid.schedule-<label>.cfg, or remove it."),
    FILE_REFUSED(
            Section.CONFIGURATION_WARNING,
            "A node has rejected a configuration or TLS file, for example because it has [lost its"
                    + " keys](editing-files.md#the-nodes-last-good-file), or its Karaf has [two releases](upgrading.md#upgrade-manually) of"
                    + " NGrid.",
            "Correct the file before the node restarts."),
    FOREIGN_ADDRESS(
            Section.CLIENT_WARNING,
            "A client waits for messages that only ActiveMQ or Artemis would send.",
            "NGrid sends no advisory or management messages. Use its metrics, MBeans or HTTP API instead."),
    KEYS_MISMATCH(
            Section.NODE_WARNING,
            "A map refuses an application's calls with a key, because the class of its keys has changed, so that they would"
                    + " [miss their entries](../java/kryo.md#keys-that-miss-their-entries).",
            "Keys are compared by their bytes. Undo the change to the class. To keep the change, read the entries with the former"
                    + " class, and put them into a new map with keys of the new class. Compare the sizes of both maps before you"
                    + " delete the old one."),
    LOGINS_FAILING(
            Section.CLIENT_WARNING,
            "Five AMQP logins have failed on a node within five minutes.",
            "Correct that client's credentials or roles, or block its address if you do not know it. The log lists more attempts."),
    NO_QUEUE(
            Section.CONFIGURATION_WARNING,
            "A worker waits for a queue that does not exist.",
            "Declare the queue in etc/io.ngrid.queue-<label>.cfg, or correct the worker's property ngrid.queue."),
    NO_TOPIC(
            Section.CONFIGURATION_WARNING,
            "A queue subscribes to a topic that does not exist.",
            "Create the topic or start its publisher, or correct the queue's setting topic."),
    POLICIES_DIFFER(
            Section.CLIENT_WARNING,
            "The AMQP servers have different [policies](../jms/policies.md).",
            "Compare ngrid:policy-list, and give all nodes the same io.ngrid.policy-*.cfg. Then run ngrid:policy-apply."),
    POLICY_IGNORED(
            Section.CLIENT_WARNING,
            "A node has a policy whose `redelivery.delay` exceeds its `redelivery.delay.max`, or one for dead-letter queues, such"
                    + " as `*.dlq`. To limit those, set [`dead.letters.max`](../java/retries.md#limit-dead-letters) for their queues.",
            "Raise redelivery.delay.max or lower redelivery.delay on every node, and then run ngrid:policy-apply."),
    QUEUE_NOT_INJECTED(
            Section.CONFIGURATION_WARNING,
            "A component expects a queue in a field.",
            "Change the component, and build its bundle again. A queue is a Collection, so bnd takes such a reference for a list of"
                    + " services."),
    SCHEDULE_CLOCK(
            Section.SCHEDULE_WARNING,
            "A node's [clock](../java/schedules.md#wrong-clocks) is more than a minute from the median, or a schedule omits"
                    + " occurrences that it had reached before the clocks were set back.",
            "Check the clocks of all nodes. For a job that is omitted meanwhile, run ngrid:schedule-run {name}"),
    SCHEDULE_DIFFERS(
            Section.SCHEDULE_WARNING,
            "A node declares a schedule [differently](../java/schedules.md#change-or-delete-a-schedule) from the definition in"
                    + " effect.",
            "Give all nodes the same definition. If no node has the one in effect any more, run ngrid:schedule-delete {name}"),
    VIRTUAL_TOPIC_UNSUBSCRIBED(
            Section.CLIENT_WARNING,
            "A queue is named like the consumer of a [virtual topic](../jms/destinations.md#conventions-of-other-brokers), but is"
                    + " not a subscription.",
            "Give its consumers the permission consume on the topic too, and subscribe it with ngrid:queue-set --topic {topic}"
                    + " {name}"),

    // There can be many of these, and they can wait.
    PAUSED(
            Section.QUEUE_WARNING,
            "The queue is paused.",
            "Resume it when its consumers may continue. The events show who paused it."),
    DEAD_LETTERS(
            Section.QUEUE_WARNING,
            "The queue has dead letters.",
            "Read the reasons and fix the cause; then retry or delete them.");

    /** The severity of a finding, and its table in the manual. */
    public enum Section {
        CRITICAL,
        NODE_WARNING,
        QUEUE_WARNING,
        SCHEDULE_WARNING,
        CONFIGURATION_WARNING,
        CLIENT_WARNING
    }

    /** The number of unapplied entries from which a node counts as {@linkplain #NODE_LAGGING lagging}. */
    public static final long LAG_ENTRIES = 10_000;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");
    private static final Map<String, FindingType> BY_CODE =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(FindingType::code, Function.identity()));

    private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final Section section;
    private final String condition;
    private final String advice;

    FindingType(Section section, String condition, String advice) {
        this.section = section;
        this.condition = condition;
        this.advice = advice;
    }

    /** Returns the type with a code; empty if only a later release knows it. */
    public static Optional<FindingType> of(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    public String code() {
        return code;
    }

    public Section section() {
        return section;
    }

    public boolean isCritical() {
        return section == Section.CRITICAL;
    }

    /** When the finding appears, in Markdown for the manual. */
    public String condition() {
        return condition;
    }

    /** Returns the advice, with these values for its placeholders. The values are inserted as they are, even if they contain braces. */
    public String advice(Map<String, String> values) {
        return PLACEHOLDER
                .matcher(advice)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    }
}
