package io.ngrid.node.state;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import org.jspecify.annotations.Nullable;

/** The memory that a change of its settings adds to a queue, such as the turns of {@code order = fair} [Q33] [Q60]. */
record SettingsGrowth(ReadOnlyQueue queue, long bytes) {
    /** Returns null unless the action changes an existing queue, and would add memory if all its settings applied. */
    static @Nullable SettingsGrowth atMost(GridState state, Action action) {
        QueueSettings requested = requested(action);
        ReadOnlyQueue queue = requested == null ? null : state.queue(requested.name());
        // A fair queue has the turns of its keys already.
        return requested == null || queue == null || queue.isFair()
                ? null
                : between(queue, QueueState.of(queue).with(requested));
    }

    private static @Nullable QueueSettings requested(Action action) {
        if (action instanceof CatalogAction.DefineQueue command) {
            return command.settings();
        }
        return action instanceof DeclarationAction.DeclareQueue declaration ? declaration.settings() : null;
    }

    /** Returns null if the action adds no memory after all, because it is refused or repeats a declaration. */
    @Nullable
    SettingsGrowth exactly(GridState state, Action action) {
        DryRun run = new DryRun(state);
        var _ = run.execute(action);
        ReadOnlyQueue after = run.state().queue(queue.settings().name());
        return after == null ? null : between(queue, QueueState.of(queue).with(after.settings()));
    }

    private static @Nullable SettingsGrowth between(ReadOnlyQueue before, ReadOnlyQueue after) {
        long bytes = after.memoryBytes() - before.memoryBytes();
        return bytes > 0 ? new SettingsGrowth(before, bytes) : null;
    }
}
