package io.ngrid.node.state;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.state.map.MapChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What applying an entry came to.
 *
 * @param state the state after it
 * @param outcome what a command came to; null for entries of another kind
 * @param bodies changes of bodies, to be made in this order
 * @param changes what happened to maps, in this order
 */
public record ApplyResult(
        GridState state, @Nullable Outcome outcome, List<BodyChange> bodies, List<MapChange> changes) {}
