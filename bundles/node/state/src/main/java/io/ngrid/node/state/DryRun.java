package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Result;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;

/** Executes actions on a private copy of the state, without a log or a session. Log time does not advance. Not thread-safe. */
public final class DryRun {
    private GridState state;

    /** Starts from a state, which is immutable and therefore unaffected. */
    public DryRun(GridState state) {
        this.state = state;
    }

    /** The state after the actions executed so far. */
    public GridState state() {
        return state;
    }

    public Result execute(Action action) {
        LogEntry entry = new LogEntry(
                state.appliedIndex() + 1, state.appliedEpoch(), state.time(), EntryKind.COMMAND, new byte[0]);
        Execution execution = new Execution(state, entry);
        Result result = execution.run(action);
        state = execution.stateAfter(state, entry, state.configuration(), null);
        return result;
    }
}
