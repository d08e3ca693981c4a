package io.ngrid.node.schedule;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the steps of several schedules in one atomic step. A group that fails is halved, so that one refused element or
 * one lost race affects no other schedule. Not thread-safe.
 */
final class SharedCommits {
    /** With the largest elements, a group has about 1 MiB. */
    static final int MAX_GROUP = 64;

    private record Pending(ScheduleRunner runner, ScheduleStore.Change change) {}

    private final ScheduleStore store;
    private final List<Pending> pending = new ArrayList<>();

    SharedCommits(ScheduleStore store) {
        this.store = store;
    }

    /** Writes the group if it is complete. Like {@link #flush}, it throws only if the cluster is unavailable. */
    void add(ScheduleRunner runner, ScheduleStore.Change change) {
        pending.add(new Pending(runner, change));
        if (pending.size() == MAX_GROUP) {
            flush();
        }
    }

    void flush() {
        List<Pending> group = List.copyOf(pending);
        pending.clear();
        commit(group);
    }

    private void commit(List<Pending> group) {
        if (group.isEmpty()) {
            return;
        }
        List<Pending> rest = group;
        try {
            if (store.commit(group.stream().map(Pending::change).toList()) || group.size() == 1) {
                group.forEach(each -> each.runner().unblock());
                return;
            }
            // Usually another node has written the same steps, and none remains.
            store.catchUp();
            rest = group.stream().filter(each -> store.isCurrent(each.change())).toList();
        } catch (NoQuorumException | NodeClosedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            if (group.size() == 1) {
                group.getFirst().runner().refused(group.getFirst().change(), e);
                return;
            }
        }
        commit(rest.subList(0, rest.size() / 2));
        commit(rest.subList(rest.size() / 2, rest.size()));
    }
}
