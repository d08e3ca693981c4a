package io.ngrid.node.state;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.state.map.MapChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying an entry.
 *
 * @param state the state after the entry
 * @param outcome the outcome of a command; null for other kinds of entry
 * @param bodies changes to apply to the body store, in order
 * @param changes changes to maps, in order
 * @param names the queues and maps that the entry may have changed
 */
public record ApplyResult(
        GridState state,
        @Nullable Outcome outcome,
        List<BodyChange> bodies,
        List<MapChange> changes,
        ChangedNames names) {}
