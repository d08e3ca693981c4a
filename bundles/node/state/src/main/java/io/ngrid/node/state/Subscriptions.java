package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import io.vavr.collection.Set;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queues that subscribe to each topic [Q36]. Immutable. It is derived from their settings, and never stored.
 *
 * @param byTopic their names in alphabetical order, by the qualified name of the topic, which need not exist
 * @param filters their filters, with the same keys
 */
public record Subscriptions(Map<String, Set<String>> byTopic, Map<String, FilterIndex> filters) {
    static final Subscriptions NONE = new Subscriptions(HashMap.empty(), HashMap.empty());

    /** Accounts for a change of a queue. A null argument means that it was created or deleted. */
    Subscriptions changed(@Nullable ReadOnlyQueue before, @Nullable ReadOnlyQueue after) {
        DeliverySettings from =
                before == null ? DeliverySettings.UNSET : before.settings().deliveries();
        DeliverySettings to =
                after == null ? DeliverySettings.UNSET : after.settings().deliveries();
        if (Objects.equals(from.topic(), to.topic()) && Objects.equals(from.filter(), to.filter())) {
            return this;
        }
        Subscriptions rest = before == null ? this : changed(before.settings().name(), from, false);
        return after == null ? rest : rest.changed(after.settings().name(), to, true);
    }

    private Subscriptions changed(String name, DeliverySettings settings, boolean added) {
        String subscribed = settings.topic();
        if (subscribed == null) {
            return this;
        }
        String topic = Names.ofTopic(subscribed);
        Set<String> names = added ? names(topic).add(name) : names(topic).remove(name);
        if (names.isEmpty()) {
            return new Subscriptions(byTopic.remove(topic), filters.remove(topic));
        }
        FilterIndex.Member member =
                new FilterIndex.Member(name, Objects.requireNonNullElse(settings.filter(), HeaderFilter.ALL));
        FilterIndex index = added ? index(topic).with(member) : index(topic).without(member);
        return new Subscriptions(byTopic.put(topic, names), filters.put(topic, index));
    }

    private FilterIndex index(String topic) {
        return filters.getOrElse(topic, FilterIndex.EMPTY);
    }

    /** The names of the subscriptions of a topic, by its qualified name. */
    public Set<String> names(String topic) {
        return byTopic.getOrElse(topic, TreeSet.empty());
    }

    /** The names of those that a publication enters, in alphabetical order. */
    List<String> matching(String topic, java.util.Map<String, String> headers, java.util.Set<UUID> unmatched) {
        return index(topic).matching(headers, unmatched);
    }

    /** The names of those that have a selector, in alphabetical order. */
    List<String> withSelectors(String topic) {
        List<String> names = new ArrayList<>();
        for (FilterIndex.Member member : index(topic).members()) {
            if (member.filter().selector().isPresent()) {
                names.add(member.name());
            }
        }
        return names;
    }

    static <Q extends ReadOnlyQueue> List<Q> lookUp(Iterable<String> names, Function<String, @Nullable Q> queues) {
        List<Q> found = new ArrayList<>();
        names.forEach(name -> found.add(Objects.requireNonNull(queues.apply(name))));
        return found;
    }
}
