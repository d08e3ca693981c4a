package io.ngrid.node.state;

import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import java.util.Objects;

/** Removes elements from a saved state, outside any log, because their bodies are lost. */
public final class ElementRemoval {
    private final GridState before;
    private final LogEntry position;
    private final Execution execution;

    public ElementRemoval(GridState before) {
        this.before = before;
        this.position =
                new LogEntry(before.appliedIndex(), before.appliedEpoch(), before.time(), EntryKind.NO_OP, new byte[0]);
        this.execution = new Execution(before, position);
    }

    /** Removes an inclusive range of elements, in any state. The queue must contain them all. */
    public void remove(String name, long first, long last) {
        for (long sequence = first; sequence <= last; sequence++) {
            QueueState queue = Objects.requireNonNull(execution.queue(name));
            execution.store(queue, queue.without(sequence));
        }
    }

    public GridState result() {
        return execution.stateAfter(before, position, before.configuration(), null);
    }
}
