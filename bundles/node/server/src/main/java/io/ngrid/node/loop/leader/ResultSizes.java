package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.StateView;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.GridState;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Predicts the memory that the result of a write will take, before the write is proposed [R7]. Event loop only. */
final class ResultSizes {
    /** The heap that a result needs for each element that it lists. */
    private static final long ITEM_BYTES = 32;

    private final int largeBytes;

    /** The largest value that writes in flight give each key. A later write can return it, although the applied state lacks it. */
    private final Map<Footprint.Entry, Unapplied> unapplied = new LinkedHashMap<>();

    private record Unapplied(long bytes, Proposal last) {}

    ResultSizes(SizeLimits limits) {
        largeBytes = limits.largeResultBytes();
    }

    /** The size of a stored result. Leased elements are omitted, because the memory budget bounds their number [Q33]. */
    static long of(Result result) {
        return switch (result) {
            case Result.Flag _,
                    Result.Received _,
                    Result.Offered _,
                    Result.Step _,
                    Result.Done _,
                    Result.MapCreated _,
                    Result.Declared _,
                    Result.Count _,
                    Result.Touched _,
                    Result.Locked _,
                    Result.Redriven _,
                    Result.Failed _ -> 0;
            case Result.Polled polled -> ITEM_BYTES * polled.sequences().size();
            case Result.OfferedEach each -> ITEM_BYTES * each.offers().size();
            case Result.Previous previous -> {
                byte[] value = previous.value();
                yield value == null ? 0 : value.length;
            }
        };
    }

    /** What a step of a client counts in addition, because any number of clients may leave small results and expired leases behind [K4]. */
    static long ofClient(GridState state, Command.Step step) {
        long leased = step instanceof Command.Single(DeliveryAction.Leasing receive)
                ? switch (receive) {
                    case DeliveryAction.Receive plain -> Math.clamp(plain.max(), 0, state.readyCount(plain.queue()));
                    case DeliveryAction.ReceiveChosen chosen ->
                        chosen.sequences().size();
                    case DeliveryAction.ReceiveFollowing following ->
                        Math.clamp(following.max(), 0, DeliveryAction.MAX_STEPS);
                }
                : 0;
        return Request.OVERHEAD_BYTES + ITEM_BYTES * leased;
    }

    /** The size of the result of a write in a batch. A batch puts each key once, but many conditional removals can fail and return that value. */
    long expected(GridState state, Action action, long largestEarlierPut) {
        boolean conditional = action instanceof MapAction.Remove remove && remove.version() != null;
        return Math.max(expected(state, action), conditional ? largestEarlierPut : 0);
    }

    /** The size of the result, if the action follows all earlier proposals. */
    long expected(GridState state, Action action) {
        return switch (action) {
            case MapAction.OnKey write -> {
                Unapplied coming = unapplied.isEmpty()
                        ? null
                        : unapplied.get(new Footprint.Entry(write.map(), new ByteKey(write.key())));
                yield Math.max(state.previousBytes(write), coming == null ? 0 : coming.bytes);
            }
            case QueueAction.Poll poll -> ITEM_BYTES * Math.min(poll.max(), state.readyCount(poll.queue()));
            case CompositeAction.OfferEach each -> ITEM_BYTES * each.offers().size();
            case DeliveryAction _,
                    QueueAction _,
                    CompositeAction _,
                    MapAction _,
                    LockAction _,
                    ElementAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> 0;
        };
    }

    /** Notes the large values that an action of a proposal writes. */
    void proposed(Action action, Proposal proposal) {
        if (action.bytes() < largeBytes || action instanceof QueueAction) {
            return;
        }
        action.footprint(StateView.BLANK).entries().forEach((key, bytes) -> {
            if (bytes >= largeBytes) {
                Unapplied earlier = unapplied.remove(key); // keeps the map in the order of the log
                unapplied.put(key, new Unapplied(Math.max(bytes, earlier == null ? 0 : earlier.bytes), proposal));
            }
        });
    }

    /** Forgets the values that a state contains. */
    void applied(GridState state) {
        Iterator<Unapplied> oldest = unapplied.values().iterator();
        while (oldest.hasNext() && oldest.next().last.isApplied(state.appliedIndex())) {
            oldest.remove();
        }
    }
}
