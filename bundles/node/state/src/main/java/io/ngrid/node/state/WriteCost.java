package io.ngrid.node.state;

import io.ngrid.api.DistributedTopic;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.StateView;

/**
 * Upper bounds on what a write adds. They depend on the state only through the subscriptions of its topics [Q36], or the keys of a queue that it changes.
 *
 * @param growth the memory that it adds to queues [Q33]
 * @param bytes the size of its elements, keys and values. A publication counts once for each subscription that it matches, and at least once
 * @param copies the number of elements that it adds to subscriptions
 */
public record WriteCost(long growth, long bytes, long copies) {
    public static final WriteCost NONE = new WriteCost(0, 0, 0);

    public static WriteCost of(GridState state, Action action) {
        if (action instanceof MapAction) {
            return new WriteCost(0, action.bytes(), 0);
        }
        SettingsGrowth change = SettingsGrowth.atMost(state, action);
        if (change != null) {
            return new WriteCost(change.bytes(), action.bytes(), 0);
        }
        Footprint footprint = action.footprint(StateView.BLANK);
        WriteCost own = new WriteCost(QueueBudget.growth(footprint), action.bytes(), 0);
        if (state.subscriptions().byTopic().isEmpty() || !footprint.uses().exists(FanOut::isCopied)) {
            return own;
        }
        WriteCost[] total = {own};
        FanOut.forEach(state, action, (publication, to) -> total[0] = total[0].plus(ofCopies(publication, to.size())));
        // The state machine rejects a larger action.
        return new WriteCost(
                total[0].growth,
                Math.min(total[0].bytes, own.bytes + DistributedTopic.MAX_FAN_OUT_BYTES),
                total[0].copies);
    }

    /** The footprint of the publication already includes one copy. */
    private static WriteCost ofCopies(Action publication, int subscriptions) {
        Footprint footprint = publication.footprint(StateView.BLANK);
        long growth =
                footprint.uses().filter(FanOut::isCopied).foldLeft(0L, (sum, use) -> sum + QueueBudget.growth(use));
        long further = Math.max(0, subscriptions - 1);
        return new WriteCost(
                further * growth, further * publication.bytes(), subscriptions * footprint.count(Kind.ELEMENT));
    }

    public WriteCost plus(WriteCost other) {
        return new WriteCost(growth + other.growth, bytes + other.bytes, copies + other.copies);
    }
}
