package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeadLetterNames;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an entry does with queues and maps as a whole: creates, changes and deletes them. */
final class CatalogExecution implements CatalogAction.Handler {
    private final Execution execution;
    private final long index;
    private final int level;

    CatalogExecution(Execution execution, long index, int level) {
        this.execution = execution;
        this.index = index;
        this.level = level;
    }

    /** Opening a queue or map creates it, unless it was deleted. */
    @Override
    public Result execute(CatalogAction.CreateQueue action) {
        QueueSettings asked = action.settings();
        return execution.deleted().queues().containsKey(asked.name())
                ? Execution.refused(Reason.DELETED, RejectionMessages.deleted("queue", asked.name()))
                : create(asked);
    }

    @Override
    public Result execute(CatalogAction.CreateMap action) {
        MapSettings asked = action.settings();
        return execution.deleted().maps().containsKey(asked.name())
                ? Execution.refused(Reason.DELETED, RejectionMessages.deleted("map", asked.name()))
                : create(asked);
    }

    @Override
    public Result execute(CatalogAction.DefineQueue action) {
        QueueSettings asked = action.settings();
        if (action.exists()) {
            return change(asked);
        }
        if (execution.queue(asked.name()) == null) {
            execution.store(execution.deleted().withoutQueue(asked.name(), index));
        }
        return create(asked);
    }

    @Override
    public Result execute(CatalogAction.DefineMap action) {
        MapSettings asked = action.settings();
        if (action.exists()) {
            return change(asked);
        }
        if (execution.map(asked.name()) == null) {
            execution.store(execution.deleted().withoutMap(asked.name(), index));
        }
        return create(asked);
    }

    private Result create(QueueSettings asked) {
        QueueState there = execution.queue(asked.name());
        String obstacle = deadLettersObstacle(there, asked);
        if (obstacle != null) {
            return Execution.refused(Reason.OTHER_SETTINGS, obstacle);
        }
        if (there == null) {
            QueueState created = QueueState.create(index, asked);
            execution.store(null, created);
            if (level >= FeatureLevel.DELIVERIES) {
                addDeadLetters(created);
            }
            return new Result.Done();
        }
        String difference = SettingsCompatibility.difference(there.settings(), asked);
        if (difference != null) {
            return Execution.refused(Reason.OTHER_SETTINGS, difference);
        }
        if (there.origin() == null) {
            store(there, SettingsCompatibility.merge(there.settings(), asked));
        }
        return new Result.Done();
    }

    /** Why a queue cannot have the dead-letter queue that is asked for; empty if it can [Q13]. */
    private @Nullable String deadLettersObstacle(@Nullable QueueState there, QueueSettings asked) {
        String letters = asked.deliveries().deadLetters();
        if (there == null && level >= FeatureLevel.DELIVERIES && DeadLetterNames.isReserved(asked.name())) {
            return "names that end in .dlq are kept for dead letters: there is no queue whose dead letters "
                    + asked.name() + " would have";
        }
        if (letters == null) {
            return null;
        }
        if (there != null) {
            return letters.equals(there.deadLetters())
                    ? null
                    : "queue " + asked.name() + " has its dead letters in " + there.deadLetters() + ", asked for was "
                            + letters;
        }
        return letters.equals(asked.name()) || execution.queue(letters) != null
                ? "queue " + asked.name() + " cannot have its dead letters in " + letters
                        + ": there is a queue of that name"
                : null;
    }

    /** A queue gets the queue for its dead letters, which share its sequences and bodies [Q13]. */
    void addDeadLetters(QueueState queue) {
        QueueSettings settings = queue.settings();
        String wanted = settings.deliveries().deadLetters();
        String name = wanted != null
                ? wanted
                : DeadLetterNames.nameFor(settings.name(), taken -> execution.queue(taken) != null);
        execution.store(queue, queue.withDeadLetters(name));
        execution.store(null, QueueState.deadLetters(queue, lettersOf(settings, name)));
    }

    private static QueueSettings lettersOf(QueueSettings settings, String name) {
        return new QueueSettings(
                name, settings.codec(), settings.classes(), Long.MAX_VALUE, FullPolicy.REJECT, DeliverySettings.UNSET);
    }

    /** Dead letters are read as the elements of their queue are. */
    private void store(QueueState there, QueueSettings settings) {
        execution.store(there, there.with(settings).restamped(execution.now()));
        if (there.deadLetters() != null) {
            QueueState letters = execution.deadLetters(there);
            execution.store(letters, letters.with(lettersOf(settings, there.deadLetters())));
        }
    }

    private Result change(QueueSettings asked) {
        QueueState there = execution.queue(asked.name());
        if (there == null) {
            return Execution.unknownQueue(asked.name());
        }
        if (there.origin() != null) {
            return Execution.refused(
                    Reason.NOT_ALLOWED,
                    "queue " + asked.name() + " has the settings of queue " + there.origin() + ": change those");
        }
        String obstacle = deadLettersObstacle(there, asked);
        if (obstacle == null) {
            obstacle = SettingsCompatibility.obstacle(there.settings(), asked, there.present());
        }
        if (obstacle == null && there.deadLetters() != null) {
            QueueState letters = execution.deadLetters(there);
            obstacle = SettingsCompatibility.obstacle(
                    letters.settings(), lettersOf(asked, there.deadLetters()), letters.present());
        }
        if (obstacle != null) {
            return Execution.refused(Reason.OTHER_SETTINGS, obstacle);
        }
        execution.store(execution.deleted().changed(index));
        store(there, asked);
        return new Result.Done();
    }

    private Result change(MapSettings asked) {
        MapState there = execution.map(asked.name());
        if (there == null) {
            return Execution.unknownMap(asked.name());
        }
        String obstacle = SettingsCompatibility.obstacle(there.settings(), asked, there.size());
        if (obstacle != null) {
            return Execution.refused(Reason.OTHER_SETTINGS, obstacle);
        }
        execution.store(execution.deleted().changed(index));
        execution.put(there.with(asked));
        return new Result.Done();
    }

    @Override
    public Result execute(CatalogAction.DeleteQueue delete) {
        QueueState queue = execution.queue(delete.queue());
        if (queue == null) {
            return Execution.unknownQueue(delete.queue());
        }
        if (queue.origin() != null) {
            return Execution.refused(
                    Reason.NOT_ALLOWED,
                    "queue " + delete.queue() + " goes with queue " + queue.origin() + ", whose dead letters it has");
        }
        QueueState own = queue.deadLetters() == null ? null : execution.deadLetters(queue);
        QueueState named = execution.queue(delete.deadLetters());
        boolean goes = named != null && named != queue && named != own && named.origin() == null;
        List<QueueState> all = new ArrayList<>(List.of(queue));
        if (own != null) {
            all.add(own);
        }
        if (named != null && goes) {
            all.add(named);
        }
        for (QueueState each : all) {
            if (each.present() > 0 && !delete.force()) {
                return Execution.refused(
                        Reason.NOT_EMPTY,
                        RejectionMessages.notEmpty("queue", each.settings().name(), each.present(), "elements"));
            }
        }
        execution.store(execution.deleted().withQueue(delete.queue(), index));
        all.forEach(execution::delete); // other names are not remembered: a queue brings its own dead letters
        return new Result.Done();
    }

    @Override
    public Result execute(CatalogAction.DeleteMap delete) {
        MapState map = execution.map(delete.map());
        if (map == null) {
            return Execution.unknownMap(delete.map());
        }
        if (map.size() > 0 && !delete.force()) {
            return Execution.refused(
                    Reason.NOT_EMPTY, RejectionMessages.notEmpty("map", delete.map(), map.size(), "entries"));
        }
        execution.store(execution.deleted().withMap(delete.map(), index));
        execution.delete(map);
        return new Result.Done();
    }

    private Result create(MapSettings asked) {
        MapState there = execution.map(asked.name());
        if (there == null) {
            execution.put(MapState.create(index, asked, FeatureLevel.ofKeys(level)));
            return mapCreated(FeatureLevel.ofKeys(level));
        }
        String difference = SettingsCompatibility.difference(there.settings(), asked);
        if (difference != null) {
            return Execution.refused(Reason.OTHER_SETTINGS, difference);
        }
        execution.put(there.with(SettingsCompatibility.merge(there.settings(), asked)));
        return mapCreated(there.keyLevel());
    }

    /** At the first feature level the answer is the one that every version gives [U1]. */
    private Result mapCreated(int keyLevel) {
        return level == FeatureLevel.FIRST ? new Result.Done() : new Result.MapCreated(keyLevel);
    }
}
