package io.ngrid.node.state;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.DeclarationRules.Decision;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Executes declarations [Q57]. An edit must pass the checks of a set command. */
final class DeclarationExecution implements DeclarationAction.Handler {
    private final Execution execution;
    private final CatalogExecution catalog;
    private final long index;

    DeclarationExecution(Execution execution, CatalogExecution catalog, long index) {
        this.execution = execution;
        this.catalog = catalog;
        this.index = index;
    }

    @Override
    public Result execute(DeclarationAction.DeclareQueue action) {
        String name = action.settings().name();
        QueueState queue = execution.queue(name);
        if (queue == null) {
            return Execution.unknownQueue(name);
        }
        String conflict = SettingsCompatibility.codecDifference(queue.settings(), action.settings());
        if (conflict != null && !action.declaration().isComplete()) { // such a program cannot use the queue
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        Decision<QueueSettings> decision = DeclarationRules.decide(
                Settings.QUEUE,
                execution.declared().ofQueue(name),
                queue.settings(),
                action.declaration(),
                action.settings());
        Result result = apply(Settings.QUEUE, queue.settings(), decision.settings(), catalog::change);
        execution.store(execution.declared().withQueue(name, decision.recordAfter(result)));
        return result;
    }

    @Override
    public Result execute(DeclarationAction.DeclareMap action) {
        String name = action.settings().name();
        MapState map = execution.map(name);
        if (map == null) {
            return Execution.unknownMap(name);
        }
        String conflict = SettingsCompatibility.difference(map.settings(), action.settings());
        if (conflict != null && !action.declaration().isComplete()) {
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        Decision<MapSettings> decision = DeclarationRules.decide(
                Settings.MAP,
                execution.declared().ofMap(name),
                map.settings(),
                action.declaration(),
                action.settings());
        Result result = apply(Settings.MAP, map.settings(), decision.settings(), catalog::change);
        execution.store(execution.declared().withMap(name, decision.recordAfter(result)));
        return result;
    }

    private <S> Result apply(SettingsTable<S> table, S before, S after, Function<S, Result> change) {
        if (!after.equals(before) && change.apply(after) instanceof Result.Failed refusal) {
            return refusal;
        }
        return new Result.Declared(
                index,
                DeclarationRules.editable(table).stream()
                        .filter(setting -> !setting.text(before).equals(setting.text(after)))
                        .map(setting -> setting.key() + " from '" + Printable.value(setting.text(before)) + "' to '"
                                + Printable.value(setting.text(after)) + "'")
                        .collect(Collectors.joining(", ")));
    }

    @Override
    public Result execute(DeclarationAction.Restore action) {
        String name = action.name();
        DeclarationRecords records = execution.declared();
        if (action.isMap() ? execution.map(name) == null : execution.queue(name) == null) {
            return action.isMap() ? Execution.unknownMap(name) : Execution.unknownQueue(name);
        }
        execution.store(
                action.isMap() ? records.withMap(name, action.record()) : records.withQueue(name, action.record()));
        return new Result.Done();
    }
}
