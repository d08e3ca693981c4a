package io.ngrid.node.client.session;

import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The elements that a proxy returns from the result of one poll or receive [D7]. Only the proxy can do that, because only it knows that no
 * earlier leader has delivered them. Immutable.
 */
record UnreadableElements(Set<Long> sequences) {

    static final UnreadableElements NONE = new UnreadableElements(Set.of());

    boolean isEmpty() {
        return sequences.isEmpty();
    }

    UnreadableElements with(List<Long> more) {
        Set<Long> all = new TreeSet<>(sequences);
        all.addAll(more);
        return new UnreadableElements(all);
    }

    /** The action that replaces the poll or receive in further attempts. */
    Action request(Action original) {
        String queue =
                original instanceof QueueAction.Poll poll ? poll.queue() : ((DeliveryAction.Leasing) original).queue();
        return new ElementAction.ReturnDamaged(queue, List.copyOf(sequences));
    }

    /** Whether a result belongs to an earlier attempt. Its caller would get elements that are back in their queue. */
    boolean outdates(Result result) {
        return !isEmpty() && result.elements().stream().anyMatch(sequences::contains);
    }

    /** Removes the positions of the returned elements from the result of a poll. */
    WriteResult omitFrom(WriteResult written) {
        if (isEmpty() || !(written.result() instanceof Result.Polled polled)) {
            return written;
        }
        List<Long> kept = new ArrayList<>();
        List<byte[]> bodies = new ArrayList<>();
        for (int position = 0; position < polled.sequences().size(); position++) {
            if (polled.sequences().get(position) != Result.Polled.RETURNED) {
                kept.add(polled.sequences().get(position));
                bodies.add(written.bodies().get(position));
            }
        }
        return new WriteResult(new Result.Polled(polled.queue(), kept), bodies);
    }
}
