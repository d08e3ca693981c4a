package io.ngrid.node.client;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.FanOut;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Publications;
import io.ngrid.node.state.RoomDemand;
import io.ngrid.node.state.queue.KeyCapacity;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.gateway.StepResult;
import io.ngrid.spi.settings.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Explains the result of a gateway's step: which queue was full, and whether waiting for it can help. */
final class StepResults {
    private StepResults() {}

    static StepResult of(
            CompositeAction.Atomically step, GridClient.WriteResult response, @Nullable GridState applied) {
        GridState state = Objects.requireNonNullElse(applied, GridState.EMPTY);
        String subscription = Publications.fullSubscription(response.result());
        if (subscription != null) {
            ReadOnlyQueue queue = state.queue(subscription);
            String topic = queue == null ? null : queue.settings().deliveries().topic();
            Result.Failed failed = (Result.Failed) response.result();
            String destination = topic == null ? subscription : Names.ofTopic(topic);
            if (failed.reason() == Result.Reason.SUBSCRIPTION_KEY_FULL) {
                return keyFull(step, queue, failed.message());
            }
            return unlessTooLarge(step, state, new StepResult.Full(subscription, destination, 0, failed.message()));
        }
        if (response.result() instanceof Result.Failed failed && failed.reason() == Result.Reason.OTHER_SETTINGS) {
            return new StepResult.OtherCodec();
        }
        Result.Step result = Failures.expect(Result.Step.class, response);
        if (result.verdict() == Result.Verdict.DUPLICATE
                && step.steps().get(result.position()) instanceof CompositeAction.RecordMark) {
            return new StepResult.Repeated();
        }
        return switch (result.verdict()) {
            case DONE -> new StepResult.Committed();
            case FULL -> {
                String queue = ((QueueAction.Adding) step.steps().get(result.position())).queue();
                yield unlessTooLarge(
                        step,
                        state,
                        new StepResult.Full(queue, queue, result.position(), "queue " + queue + " is full"));
            }
            case KEY_FULL -> {
                String queue = ((QueueAction.Adding) step.steps().get(result.position())).queue();
                yield keyFull(
                        step, state.queue(queue), "a message group of queue " + queue + " has reached key.capacity");
            }
            case STALE ->
                throw Failures.staleDelivery(((DeliveryAction.Ack) step.steps().get(result.position())).delivery());
            case CHANGED, DUPLICATE, LOCK_LOST, KEPT ->
                throw new IllegalArgumentException("the step has a part that a gateway must not use: " + result);
        };
    }

    private static StepResult keyFull(CompositeAction.Atomically step, @Nullable ReadOnlyQueue queue, String reason) {
        if (queue != null && queue.settings().fullPolicy() == FullPolicy.REJECT) {
            Map<Long, Long> counts = new HashMap<>();
            for (Action part : step.steps()) {
                if (part instanceof QueueAction.OfferWith offer && FanOut.enters(offer, queue)) {
                    long key = Envelope.of(offer.element()).orderingHash();
                    long limit = KeyCapacity.of(queue, key);
                    if (counts.merge(key, 1L, Long::sum) > limit) {
                        return neverFits(
                                queue.settings().name(),
                                "More than " + limit + " messages of one group",
                                Settings.KEY_CAPACITY.key(),
                                limit);
                    }
                }
            }
        }
        return new StepResult.KeyFull(reason);
    }

    private static StepResult unlessTooLarge(CompositeAction.Atomically step, GridState state, StepResult.Full full) {
        ReadOnlyQueue queue = state.queue(full.queue());
        if (queue == null) {
            return full;
        }
        RoomDemand demand = RoomDemand.of(state, step, full.queue()).simultaneous(queue);
        Long capacityBytes = queue.settings().deliveries().capacityBytes();
        if (demand.count() > queue.settings().capacity()) {
            return neverFits(
                    full.queue(),
                    demand.count() + " messages",
                    "capacity",
                    queue.settings().capacity());
        }
        return capacityBytes != null && demand.bytes() > capacityBytes
                ? neverFits(full.queue(), demand.bytes() + " bytes", "capacity.bytes", capacityBytes)
                : full;
    }

    private static StepResult neverFits(String queue, String amount, String setting, long limit) {
        return new StepResult.NeverFits(
                queue,
                amount + " can never fit into queue " + queue + ", whose " + setting + " is " + limit
                        + ". Send less in one message or transaction, or raise that setting.");
    }
}
