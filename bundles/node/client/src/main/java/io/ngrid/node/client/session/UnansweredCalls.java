package io.ngrid.node.client.session;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls whose completion has not been queued yet, in submission order. Adding and removing allocate nothing, so this
 * list stays complete when the event loop runs out of memory, and the proxy is rebuilt from it [D5].
 */
final class UnansweredCalls {
    private @Nullable PendingCall<?> first;
    private @Nullable PendingCall<?> last;

    void add(PendingCall<?> call) {
        link(last, call);
        link(call, null);
    }

    /** Ignores a call that is not in the list. */
    void remove(PendingCall<?> call) {
        if (contains(call)) {
            link(call.older, call.newer);
            call.older = null;
            call.newer = null;
        }
    }

    boolean contains(PendingCall<?> call) {
        return call == first || call.older != null;
    }

    List<PendingCall<?>> all() {
        List<PendingCall<?>> all = new ArrayList<>();
        for (PendingCall<?> call = first; call != null; call = call.newer) {
            all.add(call);
        }
        return all;
    }

    /** Null stands for an end of the list. */
    private void link(@Nullable PendingCall<?> older, @Nullable PendingCall<?> newer) {
        if (older == null) {
            first = newer;
        } else {
            older.newer = newer;
        }
        if (newer == null) {
            last = older;
        } else {
            newer.older = older;
        }
    }
}
