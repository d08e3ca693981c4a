package io.ngrid.node.state;

import io.ngrid.api.HeaderFilter;
import io.vavr.collection.HashMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The filters of one topic's subscriptions, as a trie of header values [Q36]. Immutable, and independent of the order of its changes.
 *
 * <p>A filter has one path for each combination of its values, so filters that share a condition still part at the next one. A
 * publication follows only the paths that its headers match, and thus at most one of each filter. The index only finds candidates:
 * {@link Publications#matches} decides.
 *
 * @param members the subscriptions whose paths end here, in alphabetical order. The root has those without conditions on headers
 */
record FilterIndex(List<Member> members, io.vavr.collection.Map<Header, FilterIndex> children) {
    static final FilterIndex EMPTY = new FilterIndex(List.of(), HashMap.empty());

    /** A filter has at most this many paths, or one for each of its values if that is more. The limit bounds its memory. */
    private static final int MAX_PATHS = 64;

    private static final Comparator<Member> BY_NAME = Comparator.comparing(Member::name);

    record Member(String name, HeaderFilter filter) {}

    record Header(String name, String value) {}

    FilterIndex with(Member added) {
        return changed(indexed(added.filter()), 0, members -> {
            List<Member> more = new ArrayList<>(members);
            int position = Collections.binarySearch(members, added, BY_NAME);
            more.add(-position - 1, added);
            return List.copyOf(more);
        });
    }

    FilterIndex without(Member removed) {
        return changed(
                indexed(removed.filter()),
                0,
                members -> members.stream()
                        .filter(member -> !member.name().equals(removed.name()))
                        .toList());
    }

    /** Selects the conditions that fit into the limit, largest first. They are returned smallest first, so that paths share their start. */
    private static List<Map.Entry<String, SortedSet<String>>> indexed(HeaderFilter filter) {
        List<Map.Entry<String, SortedSet<String>>> conditions =
                new ArrayList<>(filter.conditions().entrySet());
        conditions.sort(Comparator.comparingInt(each -> -each.getValue().size()));
        int values =
                conditions.stream().mapToInt(each -> each.getValue().size()).sum();
        List<Map.Entry<String, SortedSet<String>>> indexed = new ArrayList<>();
        int paths = 1;
        for (Map.Entry<String, SortedSet<String>> condition : conditions) {
            if (paths * condition.getValue().size() <= Math.max(MAX_PATHS, values)) {
                paths *= condition.getValue().size();
                indexed.add(0, condition);
            }
        }
        return indexed;
    }

    private FilterIndex changed(
            List<Map.Entry<String, SortedSet<String>>> conditions, int depth, UnaryOperator<List<Member>> change) {
        if (depth == conditions.size()) {
            return new FilterIndex(change.apply(members), children);
        }
        io.vavr.collection.Map<Header, FilterIndex> after = children;
        for (String value : conditions.get(depth).getValue()) {
            Header header = new Header(conditions.get(depth).getKey(), value);
            FilterIndex child = after.getOrElse(header, EMPTY).changed(conditions, depth + 1, change);
            after = child.isEmpty() ? after.remove(header) : after.put(header, child);
        }
        return new FilterIndex(members, after);
    }

    boolean isEmpty() {
        return members.isEmpty() && children.isEmpty();
    }

    /** The names of the subscriptions that a publication enters, in alphabetical order. */
    List<String> matching(Map<String, String> headers, Set<UUID> unmatched) {
        List<String> names = new ArrayList<>();
        collect(headers, unmatched, names);
        Collections.sort(names);
        return names;
    }

    private void collect(Map<String, String> headers, Set<UUID> unmatched, List<String> names) {
        for (Member member : members) {
            if (Publications.matches(member.filter(), headers, unmatched)) {
                names.add(member.name());
            }
        }
        if (!children.isEmpty()) {
            headers.forEach((name, value) ->
                    children.getOrElse(new Header(name, value), EMPTY).collect(headers, unmatched, names));
        }
    }
}
