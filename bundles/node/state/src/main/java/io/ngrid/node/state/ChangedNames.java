package io.ngrid.node.state;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The queues and maps that some entries may have created, changed or deleted. It lets the event loop react to those
 * entries without visiting the other queues and maps [Q35]. Not thread-safe.
 */
public final class ChangedNames {
    private final Set<String> queues = new LinkedHashSet<>();
    private final Set<String> maps = new LinkedHashSet<>();

    void addQueue(String name) {
        queues.add(name);
    }

    void addMap(String name) {
        maps.add(name);
    }

    public void addAll(ChangedNames other) {
        queues.addAll(other.queues);
        maps.addAll(other.maps);
    }

    public Set<String> queues() {
        return Collections.unmodifiableSet(queues);
    }

    public Set<String> maps() {
        return Collections.unmodifiableSet(maps);
    }
}
