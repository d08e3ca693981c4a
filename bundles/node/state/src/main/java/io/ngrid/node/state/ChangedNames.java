package io.ngrid.node.state;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The queues and maps that some entries may have created, changed or deleted. It lets the event loop react to those
 * entries without visiting the other queues and maps [Q35]. Not thread-safe.
 */
public final class ChangedNames {
    private Set<String> queues = Collections.emptySet();
    private Set<String> maps = Collections.emptySet();

    void addQueue(String name) {
        queues = union(queues, Collections.singleton(name));
    }

    void addMap(String name) {
        maps = union(maps, Collections.singleton(name));
    }

    public void addAll(ChangedNames other) {
        queues = union(queues, other.queues);
        maps = union(maps, other.maps);
    }

    /** Most entries change one name, which needs no hash table. Sets of up to one name are immutable and shared; larger ones are updated in place. */
    private static Set<String> union(Set<String> names, Set<String> added) {
        if (names.isEmpty() && added.size() <= 1) {
            return added;
        }
        if (names.containsAll(added)) {
            return names;
        }
        Set<String> all = names.size() > 1 ? names : new LinkedHashSet<>(names);
        all.addAll(added);
        return all;
    }

    public Set<String> queues() {
        return Collections.unmodifiableSet(queues);
    }

    public Set<String> maps() {
        return Collections.unmodifiableSet(maps);
    }
}
