package io.ngrid.node.state;

import io.ngrid.api.Names;
import io.ngrid.node.state.queue.QueueState;
import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import io.vavr.collection.Set;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The queues that subscribe to each topic [Q36]. Immutable.
 *
 * @param byTopic their names in alphabetical order, by the qualified name of the topic, which need not exist
 */
public record Subscriptions(Map<String, Set<String>> byTopic) {
    static final Subscriptions NONE = new Subscriptions(HashMap.empty());

    /** Accounts for a change of a queue. A null argument means that it was created or deleted. */
    Subscriptions changed(@Nullable QueueState before, @Nullable QueueState after) {
        String from = before == null ? null : before.settings().deliveries().topic();
        String to = after == null ? null : after.settings().deliveries().topic();
        if (Objects.equals(from, to)) {
            return this;
        }
        Subscriptions rest = before == null || from == null
                ? this
                : with(
                        Names.ofTopic(from),
                        names(Names.ofTopic(from)).remove(before.settings().name()));
        return after == null || to == null
                ? rest
                : rest.with(
                        Names.ofTopic(to),
                        names(Names.ofTopic(to)).add(after.settings().name()));
    }

    private Subscriptions with(String topic, Set<String> names) {
        return new Subscriptions(names.isEmpty() ? byTopic.remove(topic) : byTopic.put(topic, names));
    }

    /** The names of the subscriptions of a topic, by its qualified name. */
    public Set<String> names(String topic) {
        return byTopic.getOrElse(topic, TreeSet.empty());
    }

    List<QueueState> of(String topic, Map<String, QueueState> queues) {
        List<QueueState> found = new ArrayList<>();
        names(topic).forEach(name -> found.add(queues.get(name).get()));
        return found;
    }
}
