package io.ngrid.node.state;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.DeclarationRules.Decision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects the edits of a declaration that can apply now. The others wait, each by its key [Q57]. */
final class ApplicableEdits<S> {
    interface Obstacles<S> {
        /** Returns why an object cannot get the settings that follow from the edit of a key, or null. */
        @Nullable
        String of(String key, S settings);
    }

    /** The edits that have not applied. */
    private final Map<String, Decision<S>> waiting = new LinkedHashMap<>();

    private final Map<String, String> reasons = new LinkedHashMap<>();
    private S settings;

    ApplicableEdits(S stored, List<Decision<S>> decisions, Obstacles<S> obstacles) {
        settings = stored;
        decisions.stream().filter(Decision::isEdit).forEach(edit -> waiting.put(edit.key(), edit));
        // One edit can make another one valid, as order = fair does for key.rate.
        for (int before = 0; before != waiting.size(); ) {
            before = waiting.size();
            List.copyOf(waiting.values()).forEach(edit -> tryApply(edit, obstacles));
        }
    }

    private void tryApply(Decision<S> edit, Obstacles<S> obstacles) {
        S next = edit.applyTo(settings);
        if (edit.awaited() != null || dependsOnWaitingKey(edit.key(), next)) {
            return;
        }
        String obstacle = next.equals(settings) ? null : obstacles.of(edit.key(), next);
        if (obstacle == null) {
            settings = next;
            waiting.remove(edit.key());
            reasons.remove(edit.key());
        } else {
            reasons.put(edit.key(), obstacle);
        }
    }

    /** These combinations are valid, but no source has declared them. */
    private boolean dependsOnWaitingKey(String key, S next) {
        return switch (key) {
            case "full.policy" ->
                next instanceof QueueSettings queue
                        && queue.fullPolicy() == FullPolicy.DROP_OLDEST
                        && (waiting.containsKey("capacity") || waiting.containsKey("capacity.bytes"));
            case "filter" -> waiting.containsKey("topic");
            default -> false;
        };
    }

    S settings() {
        return settings;
    }

    boolean applies(Decision<S> decision) {
        return decision.isEdit() && !waiting.containsKey(decision.key());
    }

    /** Why the cluster cannot accept some edits; empty if it has refused none. */
    String refused() {
        return reasons.values().stream().distinct().collect(Collectors.joining(". Also, "));
    }

    /** Names the edits that wait for other sources; empty if there are none. */
    String deferred() {
        return waiting.values().stream()
                .filter(edit -> edit.awaited() != null)
                .map(edit -> edit.key() + " keeps its value while '" + Objects.requireNonNull(edit.awaited())
                        + "' declares it")
                .collect(Collectors.joining(", "));
    }
}
