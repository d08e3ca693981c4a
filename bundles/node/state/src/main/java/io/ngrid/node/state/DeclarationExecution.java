package io.ngrid.node.state;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Reason;
import io.ngrid.node.state.DeclarationRules.Decision;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsDiff;
import io.ngrid.spi.settings.SettingsTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Executes declarations [Q57]. An edit must pass the checks of a set command, and drop no stored data. */
final class DeclarationExecution {
    private final Execution execution;
    private final CatalogExecution catalog;
    private final long index;
    private final Set<String> voters;

    /** A queue, topic or map that is being declared. */
    private record Target<S>(
            SettingsTable<S> table,
            S stored,
            DeclarationRecord record,
            Consumer<DeclarationRecord> recorder,
            Function<S, Result> change) {}

    DeclarationExecution(Execution execution, CatalogExecution catalog, long index, List<Member> voters) {
        this.voters = voters.stream().map(voter -> voter.node().value()).collect(Collectors.toSet());
        this.execution = execution;
        this.catalog = catalog;
        this.index = index;
    }

    Result run(DeclarationAction action) {
        return switch (action) {
            case DeclarationAction.DeclareQueue declare -> execute(declare);
            case DeclarationAction.DeclareMap declare -> execute(declare);
            case DeclarationAction.Restore restore -> execute(restore);
        };
    }

    private Result execute(DeclarationAction.DeclareQueue action) {
        String name = action.settings().name();
        QueueState queue = execution.queue(name);
        if (queue == null) {
            return Execution.unknownQueue(name);
        }
        String conflict = SettingsCompatibility.codecDifference(queue.settings(), action.settings());
        if (conflict != null && !action.declaration().isComplete()) { // such a program cannot use the queue
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        Target<QueueSettings> target = new Target<>(
                Settings.QUEUE,
                queue.settings(),
                execution.declared().ofQueue(name),
                record -> execution.store(execution.declared().withQueue(name, record)),
                catalog::change);
        return execute(
                target, action.declaration(), action.settings(), (key, settings) -> obstacle(queue, key, settings));
    }

    /** Returns why a queue cannot get the settings that follow from the edit of a key, or null. */
    private @Nullable String obstacle(QueueState queue, String key, QueueSettings settings) {
        if (catalog.changeRejection(queue, settings) instanceof Result.Failed refusal) {
            return refusal.message();
        }
        String loss = DataLoss.of(execution, queue, settings);
        return loss == null
                ? null
                : loss + " with " + SettingsDiff.ofValues(Settings.QUEUE, List.of(key), settings, queue.settings());
    }

    private Result execute(DeclarationAction.DeclareMap action) {
        String name = action.settings().name();
        MapState map = execution.map(name);
        if (map == null) {
            return Execution.unknownMap(name);
        }
        String conflict = SettingsCompatibility.difference(map.settings(), action.settings());
        if (conflict != null && !action.declaration().isComplete()) {
            return Execution.rejected(Reason.OTHER_SETTINGS, conflict);
        }
        Target<MapSettings> target = new Target<>(
                Settings.MAP,
                map.settings(),
                execution.declared().ofMap(name),
                record -> execution.store(execution.declared().withMap(name, record)),
                catalog::change);
        return execute(target, action.declaration(), action.settings(), (_, _) -> null);
    }

    private <S> Result execute(
            Target<S> target, Declaration declaration, S declared, ApplicableEdits.Obstacles<S> obstacles) {
        int level = execution.level();
        boolean byKey = level >= FeatureLevel.SAFE_DECLARATIONS;
        S before = target.stored();
        DeclarationRules<S> rules =
                new DeclarationRules<>(target.table(), target.record(), before, declaration, voters, level);
        List<Decision<S>> decisions = rules.decide(declared);
        ApplicableEdits<S> edits = new ApplicableEdits<>(before, decisions, byKey ? obstacles : (_, _) -> null);
        S after = edits.settings();
        Result.Failed refusal =
                !after.equals(before) && target.change().apply(after) instanceof Result.Failed failed ? failed : null;
        Predicate<Decision<S>> applied = decision -> refusal == null && edits.applies(decision);

        String source = declaration.declarer();
        DeclarationRecord record = DeclarationHistory.withValues(
                rules.recordWithSource(), source, values(decisions, decision -> !decision.isEdit()));
        record = DeclarationHistory.withEdits(
                record,
                source,
                values(decisions, applied),
                byKey ? DeclarationRules.changedKeys(target.table(), before, after) : List.of());
        target.recorder()
                .accept(DeclarationHistory.withRefusal(
                        record, values(decisions, applied.negate().and(Decision::isEdit))));
        return refusal != null
                ? refusal
                : new Result.Declared(index, changes(target.table(), before, after), edits.refused(), edits.deferred());
    }

    private static <S> Map<String, String> values(List<Decision<S>> decisions, Predicate<Decision<S>> selected) {
        return decisions.stream().filter(selected).collect(Collectors.toMap(Decision::key, Decision::value));
    }

    private static <S> String changes(SettingsTable<S> table, S before, S after) {
        return DeclarationRules.editable(table).stream()
                .filter(setting -> !setting.text(before).equals(setting.text(after)))
                .map(setting -> setting.key() + " from '" + Printable.value(setting.text(before)) + "' to '"
                        + Printable.value(setting.text(after)) + "'")
                .collect(Collectors.joining(", "));
    }

    private Result execute(DeclarationAction.Restore action) {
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
