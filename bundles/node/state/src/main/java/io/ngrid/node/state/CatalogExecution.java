package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeadLetterNames;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.KeyConversion;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes the actions that create, change and delete queues and maps. */
final class CatalogExecution {
    private final Execution execution;
    private final long index;
    private final int level;

    CatalogExecution(Execution execution, long index, int level) {
        this.execution = execution;
        this.index = index;
        this.level = level;
    }

    Result run(CatalogAction action) {
        return switch (action) {
            case CatalogAction.RenewTemporary renew -> execute(renew);
            case CatalogAction.CreateQueue create -> execute(create);
            case CatalogAction.CreateMap create -> execute(create);
            case CatalogAction.CreateTemporary create -> execute(create);
            case CatalogAction.CreateSubscription create -> execute(create);
            case CatalogAction.DefineQueue define -> execute(define);
            case CatalogAction.DefineMap define -> execute(define);
            case CatalogAction.DeleteQueue delete -> execute(delete);
            case CatalogAction.DeleteMap delete -> execute(delete);
            case CatalogAction.DeleteSubscription delete -> execute(delete);
        };
    }

    /** Opening a queue or map creates it, unless its name has a tombstone. */
    private Result execute(CatalogAction.CreateQueue action) {
        QueueSettings requested = action.settings();
        return execution.tombstones().queues().containsKey(requested.name())
                ? Execution.rejected(Reason.DELETED, RejectionMessages.deletedQueue(requested.name()))
                : create(requested);
    }

    private Result execute(CatalogAction.CreateMap action) {
        MapSettings requested = action.settings();
        return execution.tombstones().maps().containsKey(requested.name())
                ? Execution.rejected(Reason.DELETED, RejectionMessages.deleted("map", requested.name()))
                : create(requested);
    }

    private Result execute(CatalogAction.DefineQueue action) {
        String name = action.settings().name();
        QueueState before = execution.queue(name);
        Result result = define(action);
        QueueState after = execution.queue(name);
        if (level >= ReplayLevels.DECLARATIONS && after != null) {
            DeclarationRecord record = DeclarationRules.commanded(
                    Settings.QUEUE,
                    execution.declared().ofQueue(name),
                    before == null ? Settings.QUEUE.defaults(name) : before.settings(),
                    after.settings());
            execution.store(execution.declared().withQueue(name, record));
        }
        return result;
    }

    private Result define(CatalogAction.DefineQueue action) {
        QueueSettings requested = action.settings();
        if (action.exists()) {
            return change(requested);
        }
        boolean isNew = execution.queue(requested.name()) == null;
        Result result = create(requested);
        // Below that level, even a rejected creation removes the tombstone [U1].
        if (isNew
                && !Names.isTemporary(requested.name())
                && (result instanceof Result.Done || level < ReplayLevels.CONTINUED_SEQUENCES)) {
            execution.store(execution.tombstones().withoutQueue(requested.name(), index));
        }
        return result;
    }

    private Result execute(CatalogAction.DefineMap action) {
        String name = action.settings().name();
        MapState before = execution.map(name);
        Result result = define(action);
        MapState after = execution.map(name);
        if (level >= ReplayLevels.DECLARATIONS && after != null) {
            DeclarationRecord record = DeclarationRules.commanded(
                    Settings.MAP,
                    execution.declared().ofMap(name),
                    before == null ? Settings.MAP.defaults(name) : before.settings(),
                    after.settings());
            execution.store(execution.declared().withMap(name, record));
        }
        return result;
    }

    private Result define(CatalogAction.DefineMap action) {
        MapSettings requested = action.settings();
        if (action.exists()) {
            return change(requested);
        }
        if (execution.map(requested.name()) == null) {
            execution.store(execution.tombstones().withoutMap(requested.name(), index));
        }
        return create(requested);
    }

    private Result execute(CatalogAction.CreateTemporary action) {
        QueueSettings requested = action.settings();
        if (!Names.isTemporary(requested.name())
                || execution.queue(requested.name()) != null
                || !isBoundedTemporary(requested)
                || !isLease(action.leaseNanos())) {
            return Execution.invalid("a temporary queue with the settings " + requested + " and a lease of "
                    + action.leaseNanos() + " ns");
        }
        Result rejection = check(null, requested);
        if (rejection != null) {
            return rejection;
        }
        execution.store(null, QueueState.create(index, requested, 1).ownedUntil(leaseEnd(action.leaseNanos())));
        shareClasses(requested);
        return new Result.Done();
    }

    private static boolean isBoundedTemporary(QueueSettings settings) {
        return settings.capacity() < Long.MAX_VALUE
                && settings.deliveries().capacityBytes() != null
                && settings.deliveries().deadLetters() == null
                && (settings.deliveries().topic() == null || settings.fullPolicy() == FullPolicy.DROP_OLDEST);
    }

    private Result execute(CatalogAction.RenewTemporary action) {
        if (!isLease(action.leaseNanos())) {
            return Execution.invalid("a lease of " + action.leaseNanos() + " ns");
        }
        long renewed = 0;
        for (String name : action.queues()) {
            QueueState queue = execution.queue(name);
            if (queue != null && queue.isTemporary()) {
                execution.store(
                        queue, queue.ownedUntil(Math.max(queue.ownerDeadline(), leaseEnd(action.leaseNanos()))));
                renewed++;
            }
        }
        return new Result.Count(renewed);
    }

    private static boolean isLease(long nanos) {
        return nanos > 0 && nanos <= DeliveryAction.MAX_LEASE_NANOS;
    }

    private long leaseEnd(long nanos) {
        return Deadlines.roundUp(execution.now() + nanos);
    }

    Result execute(RestoreAction.RaiseNumbers action) {
        long floor = action.floor();
        if (execution.locks().execute(new LockAction.RaiseTokens(floor)) instanceof Result.Failed invalid) {
            return invalid;
        }
        for (QueueState queue : execution.allQueues()) {
            if (queue.origin() == null && queue.tail() < floor) {
                execution.store(queue, queue.continuedAt(floor));
            }
        }
        execution.store(execution.tombstones().loadedAt(floor));
        return new Result.Done();
    }

    /** The topic that a queue is or subscribes to, if it exists, and all subscriptions of that topic [Q36]. */
    private List<QueueState> topicAndSubscriptions(QueueSettings member) {
        String subscribed = member.deliveries().topic();
        String name = subscribed == null ? member.name() : Names.ofTopic(subscribed);
        List<QueueState> all = execution.subscriptions(name);
        QueueState topic = Names.isTopic(name) ? execution.queue(name) : null;
        if (topic != null) {
            all.add(0, topic);
        }
        return all;
    }

    /** Returns why a queue cannot have the given settings, or null. */
    private @Nullable Result check(@Nullable QueueState existing, QueueSettings settings) {
        String limit = Settings.keyLimitWithoutFairOrder(settings);
        return limit == null
                ? checkTopic(existing, settings)
                : Execution.rejected(
                        Reason.OTHER_SETTINGS,
                        "queue " + settings.name() + " cannot have " + limit + " without order = fair. Set that order,"
                                + (limit.equals(Settings.KEY_CAPACITY.key())
                                        ? " or set key.capacity = none"
                                        : " or set key.rate = none and key.in.flight.max = 1"));
    }

    /** Returns why a topic or subscription cannot have the given settings, or null. */
    private @Nullable Result checkTopic(@Nullable QueueState existing, QueueSettings settings) {
        if (Names.isTopic(settings.name())
                && !Topics.asQueue(Topics.fromQueue(settings)).equals(settings)) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "a topic has only the settings codec, classes and dedup.window; give the others to its subscriptions");
        }
        String topic = settings.deliveries().topic();
        if (topic != null
                && (existing == null
                        || !topic.equals(existing.settings().deliveries().topic()))
                && execution.subscriptions(Names.ofTopic(topic)).size() >= DistributedTopic.MAX_SUBSCRIPTIONS) {
            return Execution.rejected(
                    Reason.STORAGE_FULL,
                    "topic " + topic + " has " + DistributedTopic.MAX_SUBSCRIPTIONS
                            + " subscriptions, which is the limit. Delete or close one");
        }
        for (QueueState other : topicAndSubscriptions(settings)) {
            if (!other.settings().name().equals(settings.name())) {
                String difference = SettingsCompatibility.codecDifference(other.settings(), settings);
                return difference == null
                        ? null
                        : Execution.rejected(
                                Reason.OTHER_SETTINGS,
                                "a topic and its subscriptions must have the same codec and classes: " + difference);
            }
        }
        return null;
    }

    /** Gives a topic and all its subscriptions the longest of their class lists. */
    private void shareClasses(QueueSettings member) {
        List<QueueState> all = topicAndSubscriptions(member);
        List<String> longest =
                all.stream().map(each -> each.settings().classes()).reduce(List.of(), SettingsCompatibility::longer);
        for (QueueState each : all) {
            if (each.settings().classes().size() < longest.size()) {
                store(each, each.settings().withClasses(longest));
            }
        }
    }

    /** Changes the settings of a queue that is not a dead-letter queue, unless its topic prevents that. */
    private Result update(QueueState existing, QueueSettings settings) {
        Result rejection = check(existing, settings);
        if (rejection != null) {
            return rejection;
        }
        store(existing, settings);

        shareClasses(settings);
        return new Result.Done();
    }

    /** Records that an operator or a program has set the topic and filter of a queue. A client that created it stays its creator [Q44]. */
    private QueueState declared(QueueState queue) {
        if (level < ReplayLevels.PROVENANCE || !isDurableSubscription(queue.settings())) {
            return queue.withProvenance(null);
        }
        Provenance before = Objects.requireNonNullElse(queue.provenance(), Provenance.DECLARED);
        return queue.withProvenance(
                before.isOfClient()
                        ? new Provenance(Provenance.Kind.DECLARED, before.user(), before.clientId(), before.name())
                        : before);
    }

    private static boolean isDurableSubscription(QueueSettings settings) {
        return settings.deliveries().topic() != null && !Names.isTemporary(settings.name());
    }

    private Result execute(CatalogAction.CreateSubscription action) {
        String name = action.settings().name();
        if (!isDurableSubscription(action.settings())) {
            return Execution.invalid("a durable subscription with the settings " + action.settings());
        }
        if (execution.queue(name) != null) {
            return Execution.rejected(Reason.OTHER_SETTINGS, "queue " + name + " exists already");
        }
        Result result = execute(new CatalogAction.DefineQueue(action.settings(), false));
        QueueState created = execution.queue(name);
        if (created != null) {
            execution.store(created, created.withProvenance(action.provenance()));
        }
        return result;
    }

    private Result execute(CatalogAction.DeleteSubscription action) {
        QueueState queue = execution.queue(action.queue());
        if (queue == null || queue.created() != action.created() || !isDurableSubscription(queue.settings())) {
            return Execution.unknownQueue(action.queue());
        }
        Provenance provenance = queue.provenance();
        if (provenance != null && !provenance.isOfClient()) {
            return Execution.rejected(
                    Reason.WRONG_STATE, "subscription " + action.queue() + " is declared, so no client can delete it");
        }
        if (queue.held().inFlight() + execution.deadLetters(queue).held().inFlight() > 0) {
            return Execution.rejected(
                    Reason.WRONG_STATE,
                    "subscription " + action.queue() + " has elements in flight: stop its consumers first");
        }
        return delete(new CatalogAction.DeleteQueue(action.queue(), "", true));
    }

    /** Only its owner determines the settings of a temporary queue, but anyone may append classes. */
    private Result openTemporary(@Nullable QueueState existing, QueueSettings requested) {
        if (existing == null) {
            return Execution.rejected(Reason.DELETED, RejectionMessages.unknownQueue(requested.name()));
        }
        QueueSettings settings = existing.settings();
        String difference = SettingsCompatibility.codecDifference(settings, requested);
        return difference != null
                ? Execution.rejected(Reason.OTHER_SETTINGS, difference)
                : update(
                        existing,
                        settings.withClasses(SettingsCompatibility.longer(settings.classes(), requested.classes())));
    }

    private Result create(QueueSettings requested) {
        QueueState existing = execution.queue(requested.name());
        if (Names.isTemporary(requested.name())) {
            return openTemporary(existing, requested);
        }
        String conflict = deadLetterConflict(existing, requested);
        if (conflict != null) {
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        if (existing == null) {
            Result rejection = check(null, requested);
            if (rejection != null) {
                return rejection;
            }
            QueueState created = declared(
                    QueueState.create(index, requested, execution.tombstones().firstSequence(requested.name())));
            execution.store(null, created);
            if (level >= ReplayLevels.DELIVERIES && !created.isTopic()) {
                createDeadLetterQueue(created);
            }
            shareClasses(requested);
            return new Result.Done();
        }
        String difference = SettingsCompatibility.difference(existing.settings(), requested, level);
        if (difference != null) {
            return Execution.rejected(Reason.OTHER_SETTINGS, difference);
        }
        QueueSettings added = DeclarationRules.withoutRemoved(
                Settings.QUEUE, execution.declared().ofQueue(requested.name()), requested);
        return existing.origin() == null
                ? update(existing, SettingsCompatibility.merge(existing.settings(), added))
                : new Result.Done();
    }

    /** Returns the reason why a queue cannot have the requested dead-letter queue, or null if it can [Q13]. */
    private @Nullable String deadLetterConflict(@Nullable QueueState existing, QueueSettings requested) {
        String letters = requested.deliveries().deadLetters();
        if (existing == null && level >= ReplayLevels.DELIVERIES && DeadLetterNames.isReserved(requested.name())) {
            return "names that end in .dlq are reserved for dead-letter queues, and " + requested.name()
                    + " is not the dead-letter queue of any queue";
        }
        if (letters == null) {
            return null;
        }
        if (existing != null) {
            return letters.equals(existing.deadLetters())
                    ? null
                    : "queue " + requested.name() + " uses the dead-letter queue " + existing.deadLetters()
                            + ", but the request has " + letters;
        }
        return letters.equals(requested.name()) || execution.queue(letters) != null
                ? "queue " + requested.name() + " cannot use the dead-letter queue " + letters
                        + ": a queue with that name already exists"
                : null;
    }

    /** Creates a queue's dead-letter queue, which shares its sequences and body store [Q13]. */
    void createDeadLetterQueue(QueueState queue) {
        QueueSettings settings = queue.settings();
        String configured = settings.deliveries().deadLetters();
        String name = configured != null
                ? configured
                : DeadLetterNames.nameFor(settings.name(), taken -> execution.queue(taken) != null);
        execution.store(queue, queue.withDeadLetters(name));
        execution.store(null, QueueState.deadLetters(queue, deadLetterSettings(settings, name)));
    }

    private static QueueSettings deadLetterSettings(QueueSettings settings, String name) {
        DeliverySettings limit = Settings.DEAD_LETTERS_MAX.with(
                DeliverySettings.UNSET, Settings.DEAD_LETTERS_MAX.get(settings.deliveries()));
        return new QueueSettings(name, settings.codec(), settings.classes(), Long.MAX_VALUE, FullPolicy.REJECT, limit);
    }

    /** Also updates the dead-letter queue, whose elements use the same codec and classes. */
    private void store(QueueState existing, QueueSettings settings) {
        DeliverySettings before = existing.settings().deliveries();
        boolean redirected = !Objects.equals(
                        before.topic(), settings.deliveries().topic())
                || !Objects.equals(before.filter(), settings.deliveries().filter());
        QueueState changed = KeyConversion.step(
                QueueTimes.restamped(existing.with(settings), execution.now()),
                Execution.MAX_TRANSITIONS,
                execution.now(),
                level);
        execution.store(existing, redirected ? declared(changed) : changed);
        if (existing.deadLetters() != null) {
            QueueState letters = execution.deadLetters(existing);
            execution.store(letters, letters.with(deadLetterSettings(settings, existing.deadLetters())));
        }
    }

    Result change(QueueSettings requested) {
        QueueState existing = execution.queue(requested.name());
        if (existing == null) {
            return Execution.unknownQueue(requested.name());
        }
        Result rejection = changeRejection(existing, requested);
        if (rejection != null) {
            return rejection;
        }
        store(existing, requested);
        shareClasses(requested);
        execution.store(execution.tombstones().changed(index));
        return new Result.Done();
    }

    /** Returns why a queue cannot change to the given settings, or null. */
    @Nullable
    Result changeRejection(QueueState existing, QueueSettings requested) {
        if (existing.origin() != null) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "queue " + requested.name() + " inherits the settings of queue " + existing.origin()
                            + ": change that queue instead");
        }
        if (existing.isTemporary()) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "queue " + requested.name() + " is temporary, so its settings cannot be changed");
        }
        String conflict = deadLetterConflict(existing, requested);
        if (conflict == null) {
            conflict =
                    SettingsCompatibility.changeConflict(existing.settings(), requested, existing.totalSize(), level);
        }
        if (conflict == null && existing.deadLetters() != null) {
            QueueState letters = execution.deadLetters(existing);
            conflict = SettingsCompatibility.changeConflict(
                    letters.settings(),
                    deadLetterSettings(requested, existing.deadLetters()),
                    letters.totalSize(),
                    level);
        }
        return conflict == null ? check(existing, requested) : Execution.rejected(Reason.OTHER_SETTINGS, conflict);
    }

    Result change(MapSettings requested) {
        MapState existing = execution.map(requested.name());
        if (existing == null) {
            return Execution.unknownMap(requested.name());
        }
        String conflict = SettingsCompatibility.changeConflict(existing.settings(), requested, existing.size(), level);
        if (conflict != null) {
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        execution.store(execution.tombstones().changed(index));
        execution.put(existing.with(requested));
        return new Result.Done();
    }

    private Result execute(CatalogAction.DeleteQueue delete) {
        QueueState queue = execution.queue(delete.queue());
        Result result = delete(delete);
        if (level >= ReplayLevels.PROVENANCE
                && queue != null
                && queue.settings().deliveries().topic() != null
                && result instanceof Result.Done
                && execution.tombstones().queues().containsKey(delete.queue())) {
            execution.store(execution.tombstones().barring(delete.queue()));
        }
        return result;
    }

    private boolean isOrphan(QueueState deadLetters) {
        QueueState origin = execution.queue(Objects.requireNonNull(deadLetters.origin()));
        return origin == null || !deadLetters.settings().name().equals(origin.deadLetters());
    }

    private Result delete(CatalogAction.DeleteQueue delete) {
        QueueState queue = execution.queue(delete.queue());
        if (queue == null) {
            return Execution.unknownQueue(delete.queue());
        }
        boolean deletesOrphans = level >= ReplayLevels.ORPHANED_DEAD_LETTERS;
        if (queue.origin() != null && !(deletesOrphans && isOrphan(queue))) {
            return Execution.rejected(
                    Reason.NOT_ALLOWED,
                    "queue " + delete.queue() + " is the dead-letter queue of " + queue.origin()
                            + " and is deleted only with it");
        }
        List<QueueState> subscriptions = execution.subscriptions(delete.queue());
        for (QueueState each : subscriptions) {
            if (!each.isTemporary() && !delete.force()) {
                return Execution.rejected(
                        Reason.NOT_EMPTY,
                        RejectionMessages.subject(delete.queue()) + " has the durable subscription "
                                + each.settings().name()
                                + ": delete its subscriptions first, or force the deletion to discard them with their elements");
            }
        }
        subscriptions.forEach(
                each -> delete(new CatalogAction.DeleteQueue(each.settings().name(), "", true)));
        QueueState own = queue.deadLetters() == null ? null : execution.deadLetters(queue);
        QueueState named = execution.queue(delete.deadLetters());

        List<QueueState> all = new ArrayList<>(List.of(queue));
        if (own != null) {
            all.add(own);
        }
        if (named != null && named != queue && named != own && named.origin() == null) {
            all.add(named);
            if (deletesOrphans && named.deadLetters() != null) {
                all.add(execution.deadLetters(named));
            }
        }
        for (QueueState each : all) {
            if (each.totalSize() > 0 && !delete.force()) {
                return Execution.rejected(
                        Reason.NOT_EMPTY,
                        RejectionMessages.notEmpty(
                                "queue", each.settings().name(), RejectionMessages.elements(each.totalSize(), level)));
            }
        }
        long tail = level < ReplayLevels.CONTINUED_SEQUENCES ? 1 : queue.tail();
        if (!queue.isTemporary()) {
            execution.store(execution.tombstones().withQueue(delete.queue(), index, tail));
        }
        // no tombstones for the others: recreating a queue recreates its dead-letter queue
        all.forEach(execution::delete);
        return new Result.Done();
    }

    private Result execute(CatalogAction.DeleteMap delete) {
        MapState map = execution.map(delete.map());
        if (map == null) {
            return Execution.unknownMap(delete.map());
        }
        if (map.size() > 0 && !delete.force()) {
            return Execution.rejected(
                    Reason.NOT_EMPTY,
                    RejectionMessages.notEmpty("map", delete.map(), RejectionMessages.entries(map.size(), level)));
        }
        execution.store(execution.tombstones().withMap(delete.map(), index));
        execution.delete(map);
        return new Result.Done();
    }

    private Result create(MapSettings requested) {
        MapState existing = execution.map(requested.name());
        if (existing == null) {
            execution.put(MapState.create(index, requested, Math.min(level, FeatureLevel.KEYS)));
            return mapCreated(Math.min(level, FeatureLevel.KEYS));
        }
        String difference = SettingsCompatibility.difference(existing.settings(), requested);
        if (difference != null) {
            return Execution.rejected(Reason.OTHER_SETTINGS, difference);
        }
        MapSettings added = DeclarationRules.withoutRemoved(
                Settings.MAP, execution.declared().ofMap(requested.name()), requested);
        execution.put(existing.with(SettingsCompatibility.merge(existing.settings(), added)));
        return mapCreated(existing.keyLevel());
    }

    /** At the first feature level, the result must match that of the oldest release [U1]. */
    private Result mapCreated(int keyLevel) {
        return level == ReplayLevels.FIRST ? new Result.Done() : new Result.MapCreated(keyLevel);
    }
}
