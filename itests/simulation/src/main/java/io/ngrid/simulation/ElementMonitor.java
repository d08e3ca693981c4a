package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks where each element of {@link OperatorWorkload} is, from the results of operations alone. No operation may lose
 * or duplicate an element [Q23], and a paused queue delivers none [Q24].
 */
final class ElementMonitor {
    static final List<String> QUEUES = List.of("jobs", "parked");
    static final int CAPACITY = 8;

    /** The sequences of a queue. It has no delivery limit, so a lease that expires creates no dead letter. */
    private static final class Model {
        final Set<Long> alive = new HashSet<>();
        final Set<Long> dead = new HashSet<>();

        /** Elements whose delay may not have ended yet. */
        final Set<Long> delayed = new HashSet<>();

        long last;
        boolean paused;

        boolean hasRoom() {
            return alive.size() < CAPACITY;
        }

        boolean remove(long sequence) {
            delayed.remove(sequence);
            return alive.remove(sequence) || dead.remove(sequence);
        }
    }

    private final InvariantMonitor monitor;
    private final Map<String, Model> models = new HashMap<>();

    ElementMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** The one of {@link #QUEUES} whose elements an action changes, or null. */
    static @Nullable String queueOf(Action action) {
        String queue = anyQueueOf(action);
        return QUEUES.contains(queue) ? queue : null;
    }

    /** The queue whose elements an action changes, or an empty string. */
    static String anyQueueOf(Action action) {
        String queue = "";
        if (action instanceof ElementAction element) {
            queue = element.queue();
        } else if (action instanceof QueueAction.Offer offer) {
            queue = offer.queue();
        } else if (action instanceof QueueAction.OfferDelayed offer) {
            queue = offer.queue();
        } else if (action instanceof QueueAction.Poll poll) {
            queue = poll.queue();
        } else if (action instanceof DeliveryAction.Receive receive) {
            queue = receive.queue();
        } else if (action instanceof DeliveryAction.AddDeadLetters letters) {
            queue = letters.queue();
        } else if (action instanceof DeliveryAction.Settling settling) {
            queue = settling.delivery().queue();
        }
        return queue;
    }

    /** Records the first result of an operation. */
    void executed(Action action, Result result) {
        String queue = queueOf(action);
        if (queue == null) {
            return;
        }
        Model model = model(queue);
        if (action instanceof ElementAction element) {
            monitor.require(isCorrect(model, element, result), "[Q23]", () -> action + " returned " + result);
        } else if (result instanceof Result.Polled || result instanceof Result.Received) {
            delivered(queue, model, result);
        } else if (result instanceof Result.Flag flag && flag.value()) {
            if (action instanceof DeliveryAction.Settling settling) {
                long sequence = settling.delivery().sequence();
                boolean leaves = !(action
                        instanceof DeliveryAction.Nack); // the proxy returns the elements of an abandoned receive
                monitor.require(
                        leaves ? model.alive.remove(sequence) : model.alive.contains(sequence),
                        "[Q23]",
                        () -> action + " settled an element that is gone");
                if (action instanceof DeliveryAction.Reject) {
                    model.dead.add(sequence);
                }
            } else if (action instanceof DeliveryAction.AddDeadLetters letters) { // from an abandoned poll
                letters.bodies().forEach(body -> model.dead.add(++model.last));
            } else {
                model.alive.add(++model.last);
                if (action instanceof QueueAction.OfferDelayed) {
                    model.delayed.add(model.last);
                }
            }
        }
    }

    private void delivered(String queue, Model model, Result result) {
        for (long sequence : result.elements()) {
            monitor.require(!model.paused, "[Q24]", () -> "paused queue " + queue + " delivered " + result);
            monitor.require(
                    model.alive.contains(sequence),
                    "[Q23]",
                    () -> queue + " delivered " + sequence + ", which is gone");
            model.delayed.remove(sequence);
            if (result instanceof Result.Polled) {
                model.remove(sequence);
            }
        }
    }

    private boolean isCorrect(Model model, ElementAction action, Result result) {
        boolean done = !(result instanceof Result.Failed);
        if (action instanceof ElementAction.Delete delete) {
            return result.equals(new Result.Flag(model.remove(delete.sequence())));
        } else if (action instanceof ElementAction.Retry retry) {
            boolean allowed = model.hasRoom() && model.dead.remove(retry.sequence());
            if (allowed) {
                model.alive.add(retry.sequence());
            }
            return done == allowed;
        } else if (action instanceof ElementAction.DeliverNow now) {
            return !done || model.delayed.remove(now.sequence());
        } else if (action instanceof ElementAction.Move move) {
            Model target = model(move.target());
            boolean delayed = model.delayed.contains(move.sequence());
            boolean fits =
                    target.hasRoom() || (move.target().equals(move.queue()) && model.alive.contains(move.sequence()));
            if (!fits || !model.remove(move.sequence())) {
                return !done;
            }
            target.alive.add(++target.last);
            if (delayed) {
                target.delayed.add(target.last);
            }
            return result.equals(new Result.Count(target.last));
        }
        model.paused = ((ElementAction.Pause) action).paused();
        return done;
    }

    /** Checks after each entry that the queues contain exactly the expected elements. */
    void afterApply(GridState state) {
        for (String name : QUEUES) {
            ReadOnlyQueue queue = state.queue(name);
            if (queue != null) {
                requireContent(queue, model(name).alive);
                requireContent(Objects.requireNonNull(state.queue(name + ".dlq")), model(name).dead);
            }
        }
    }

    private void requireContent(ReadOnlyQueue queue, Set<Long> expected) {
        monitor.require(
                queue.totalSize() == expected.size() && expected.stream().allMatch(queue::contains),
                "[Q23]",
                () -> "expected the elements " + expected + " in " + queue);
    }

    private Model model(String queue) {
        return models.computeIfAbsent(queue, name -> new Model());
    }
}
