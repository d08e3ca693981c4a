package io.ngrid.simulation;

import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.simulation.ModelElement.Content;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Mark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the result of each action of the {@link MessagingWorkload} from the rules [Q36] to [Q46], the log time, and the options that
 * the producers chose. A rejection is predicted without its message.
 */
final class MessagingModel {
    private static final Result UNKNOWN = new Result.Failed(Result.Reason.UNKNOWN_NAME, "");
    private static final Result REFUSED = new Result.Failed(Result.Reason.SUBSCRIPTION_FULL, "");

    /** A proxy asks for zero elements to learn whether an earlier attempt took effect. */
    private static final Result INVALID = new Result.Failed(Result.Reason.BAD_COMMAND, "");

    private record Remembered(long number, long until) {}

    /** The lease of a temporary queue, and the epoch in which it was granted. */
    private record Owner(long until, long epoch) {}

    final Map<String, ModelQueue> queues = new TreeMap<>();
    final Map<Long, Content> contents = new HashMap<>();

    /** The value that has each number of the topic. */
    final Map<Long, Long> published = new HashMap<>();

    private final Set<MessagingCase> cases;
    private final ModelClock clock = new ModelClock();
    private final Map<String, Owner> owners = new TreeMap<>();
    private final Map<UUID, Remembered> remembered = new HashMap<>();

    /** A recreated queue continues the sequences of its predecessor. */
    private final Map<String, Long> deletedTails = new HashMap<>();

    /** The workload uses too few streams for any to be evicted [Q46]. */
    private final List<Mark> committedMarks = new ArrayList<>();

    private final List<Mark> fencedMarks = new ArrayList<>();

    private long index;
    private long epoch;

    /** A key is forgotten within a second after its window. In that time, the model accepts either answer. */
    private boolean reportedDuplicate;

    MessagingModel(Set<MessagingCase> cases) {
        this.cases = cases;
    }

    /** Applies the time of an entry. Returns whether that changed a queue. */
    boolean advance(LogEntry entry, int level, boolean timersContinue) {
        boolean hasGracePeriods = level >= ReplayLevels.DELIVERIES;
        clock.keepsNewest = level >= ReplayLevels.CLIENT_FAILOVER;
        clock.keepsStrictRetries = level >= ReplayLevels.STRICT_RETRIES;
        clock.excusesExpiries = level >= ReplayLevels.SURVIVED_EXPIRIES;
        clock.makesUpLateGrants = level >= ReplayLevels.LATE_GRANTS;
        index = entry.index();
        epoch = entry.epoch();
        long bridged = clock.advance(entry, hasGracePeriods, timersContinue);
        if (bridged > 0) { // [T5]
            remembered.replaceAll((key, known) -> new Remembered(known.number, known.until + bridged));
            owners.replaceAll((name, owner) -> new Owner(owner.until + bridged, owner.epoch));
            queues.values().forEach(queue -> queue.elements.values().forEach(element -> element.leaseEnd += bridged));
            note(
                    !owners.isEmpty() && bridged > MessagingOwners.MAX_LEASE_NANOS,
                    MessagingCase.TEMPORARY_SURVIVED_DOWNTIME);
        }
        boolean changed = bridged > 0;
        if (clock.processesDeadlines(entry, level)) {
            for (Map.Entry<String, Owner> owner : new TreeMap<>(owners).entrySet()) {
                if (clock.hasLeaseEnded(owner.getValue().until)) {
                    cases.add(MessagingCase.TEMPORARY_EXPIRED);
                    delete(owner.getKey());
                    changed = true;
                }
            }
            for (ModelQueue queue : queues.values()) {
                changed |= queue.processDeadlines();
            }
        }
        return changed;
    }

    /**
     * Executes an action, and returns the result that it must have.
     *
     * @param actual decides only what these rules leave open: whether a change of the catalog or an operator's action is accepted
     */
    Result execute(Action action, Result actual) {
        reportedDuplicate = reportsDuplicate(actual);
        if (action instanceof CatalogAction.RenewTemporary renew) {
            return renew(renew);
        }
        if (action instanceof CatalogAction catalog) {
            if (actual instanceof Result.Done) {
                change(catalog);
            }
            return actual;
        }
        if (action instanceof ElementAction operation) {
            return actual instanceof Result.Failed || operate(operation) ? actual : UNKNOWN;
        }
        if (action instanceof CompositeAction.Fence fence) {
            return new Result.Count(fence(fence.mark()).ordinal());
        }
        if (action instanceof CompositeAction.Atomically step) {
            if (step.steps().get(0) instanceof CompositeAction.CheckCodec check) {
                return checked(check, step.steps().subList(1, step.steps().size()), actual);
            }
            int last = step.steps().size() - 1;
            return step.steps().get(last) instanceof CompositeAction.RecordMark marked
                    ? marked(step.steps().subList(0, last), marked.mark())
                    : atomically(step.steps());
        }
        return action instanceof CompositeAction.OfferEach batch ? offerEach(batch.offers()) : execute(action);
    }

    private static boolean reportsDuplicate(Result result) {
        if (result instanceof Result.OfferedEach each) {
            return !each.offers().isEmpty() && reportsDuplicate(each.offers().get(0));
        }
        return (result instanceof Result.Offered offered && offered.verdict() == Verdict.DUPLICATE)
                || (result instanceof Result.Step step && step.verdict() == Verdict.DUPLICATE);
    }

    private Result execute(Action action) {
        ModelQueue queue = queues.get(MessagingMonitor.queueOf(action));
        if (action instanceof DeliveryAction.Settling settling) {
            return new Result.Flag(queue != null && settle(queue, settling));
        } else if (queue == null) {
            return UNKNOWN;
        } else if (action instanceof QueueAction.OfferWith offer) {
            return offer(queue, offer);
        } else if (action instanceof QueueAction.Offer offer) {
            boolean added =
                    add(queue, offer.bodies().stream().map(this::content).toList());
            return added || !isTopic(queue) ? new Result.Flag(added) : REFUSED;
        } else if (action instanceof QueueAction.Poll poll) {
            return poll.max() == 0 ? INVALID : queue.poll(poll.max());
        } else if (action instanceof DeliveryAction.Receive receive) {
            return receive.max() == 0 ? INVALID : queue.receive(receive);
        } else if (action instanceof DeliveryAction.ReceiveChosen receive) {
            return queue.receiveChosen(receive);
        } else if (action instanceof DeliveryAction.ReceiveFollowing receive) {
            return queue.receiveFollowing(receive);
        } else if (queue.isTemporary()) {
            return new Result.Failed(Result.Reason.NOT_ALLOWED, "");
        } else if (action instanceof DeliveryAction.SendDeadLetter sent) {
            cases.add(MessagingCase.DEAD_LETTER_SENT); // [Q49]
            queue.addDeadLetter(content(sent.body().toArray()));
            return new Result.Flag(true);
        }
        ((DeliveryAction.AddDeadLetters) action).bodies().forEach(body -> queue.addDeadLetter(content(body)));
        return new Result.Flag(true);
    }

    private boolean settle(ModelQueue queue, DeliveryAction.Settling action) {
        ModelElement element = queue.leased(action.delivery());
        if (element == null) {
            queue.calledLate(action.delivery());
            return false;
        } else if (action instanceof DeliveryAction.Nack nack) {
            element.leaseExpired &= nack.reason().isEmpty();
            queue.nack(element, nack.counted(), nack.delayNanos());
        } else if (action instanceof DeliveryAction.Abandon abandon) {
            queue.abandon(element, abandon.cause(), abandon.delayNanos());
        } else if (action instanceof DeliveryAction.Extend extend) {
            element.leaseEnd = Math.max(element.leaseEnd, clock.after(extend.leaseNanos()));
        } else if (action instanceof DeliveryAction.Reject) {
            queue.deadLetter(element);
        } else {
            queue.ack(element);
        }
        return true;
    }

    /** Returns whether the target of the action exists. */
    private boolean operate(ElementAction action) {
        ModelQueue queue = queues.get(action.queue());
        if (queue != null && action instanceof ElementAction.Pause pause) {
            queue.paused = pause.paused();
            return true;
        }
        return queue != null && queue.redrive(((ElementAction.Retry) action).sequence());
    }

    // ---- offers and publications [Q36]

    private Content content(byte[] body) {
        return Objects.requireNonNull(contents.get(Values.decode(Envelope.payload(body))));
    }

    private static boolean isTopic(ModelQueue queue) {
        return Names.isTopic(queue.settings.name());
    }

    private Result offer(ModelQueue queue, QueueAction.OfferWith offer) {
        Remembered earlier = earlier(offer);
        if (earlier != null) {
            cases.add(MessagingCase.PUBLICATION_REPEATED);
            return new Result.Offered(Verdict.DUPLICATE, earlier.number);
        }
        long sequence = queue.tail;
        if (!add(queue, List.of(content(offer.body())))) {
            return isTopic(queue) ? REFUSED : new Result.Offered(Verdict.FULL, 0);
        }
        UUID key = offer.dedupKey();
        if (key != null) {
            remembered.put(key, new Remembered(sequence, clock.now() + MessagingWorkload.WINDOW.toNanos()));
        }
        return new Result.Offered(Verdict.DONE, sequence);
    }

    /** Only publications have deduplication keys. */
    private @Nullable Remembered earlier(QueueAction.OfferWith offer) {
        Remembered known = remembered.get(offer.dedupKey());
        boolean isKept = known != null
                && (clock.now() < known.until
                        || (reportedDuplicate && !clock.hasLeaseEnded(known.until + SimulatedCluster.SECOND)));
        return isKept ? known : null;
    }

    private boolean add(ModelQueue target, List<Content> added) {
        if (!isTopic(target)) {
            return target.append(added);
        }
        List<ModelQueue> all = subscriptions();
        List<ModelQueue> matching = all.stream()
                .filter(queue -> MessagingWorkload.matches(
                        queue.settings, added.get(0).options().headers()))
                .toList();
        if (matching.stream()
                .anyMatch(queue -> !queue.isTemporary() && !queue.copy().append(added))) {
            cases.add(MessagingCase.PUBLICATION_REFUSED);
            return false;
        }
        for (ModelQueue queue : matching) {
            if (!queue.append(added)) {
                appendSingly(queue, added);
            }
        }
        added.forEach(content -> published.put(target.tail++, content.value()));
        note(matching.size() > 1, MessagingCase.PUBLISHED_TO_SEVERAL);
        note(matching.size() > 1 && added.size() > 1, MessagingCase.PUBLISHED_IN_BATCH);
        note(matching.size() < all.size(), MessagingCase.PUBLICATION_FILTERED);
        return true;
    }

    /** A temporary subscription drops the oldest elements, or else the publication itself [Q37]. */
    private void appendSingly(ModelQueue temporary, List<Content> added) {
        for (Content content : added) {
            if (!temporary.append(List.of(content))) {
                temporary.dropped++;
                cases.add(MessagingCase.TEMPORARY_MISSED);
            }
        }
    }

    private List<ModelQueue> subscriptions() {
        return queues.values().stream()
                .filter(queue -> queue.settings.deliveries().topic() != null)
                .toList();
    }

    private Result offerEach(List<QueueAction.OfferWith> offers) {
        Runnable undo = savepoint();
        List<Result.Offered> results = new ArrayList<>();
        for (QueueAction.OfferWith offer : offers) {
            Result result = execute(offer);
            if (!(result instanceof Result.Offered offered) || offered.verdict() == Verdict.FULL) {
                note(!results.isEmpty(), MessagingCase.PARTS_UNDONE);
                undo.run();
                return result instanceof Result.Failed ? result : new Result.OfferedEach(List.of());
            }
            results.add(offered);
        }
        for (int i = 0; i < offers.size(); i++) {
            ModelQueue queue = Objects.requireNonNull(queues.get(offers.get(i).queue()));
            Result.Offered offered = results.get(i);
            if (offered.verdict() == Verdict.DONE
                    && !isTopic(queue)
                    && !queue.elements.containsKey(offered.sequence())) {
                undo.run();
                return new Result.OfferedEach(List.of());
            }
        }
        return new Result.OfferedEach(results);
    }

    /** The workload puts the parts in the order of their execution: an ack, a publication with a key, and other offers [Q19]. */
    private Result atomically(List<Action> parts) {
        Runnable undo = savepoint();
        for (int i = 0; i < parts.size(); i++) {
            Result result = execute(parts.get(i));
            Verdict verdict = result instanceof Result.Offered offered
                    ? offered.verdict()
                    : result.equals(new Result.Flag(false)) ? Verdict.STALE : Verdict.DONE;
            if (result instanceof Result.Failed || verdict != Verdict.DONE) {
                note(i > 0, MessagingCase.PARTS_UNDONE);
                undo.run();
                return result instanceof Result.Failed ? result : new Result.Step(verdict, i);
            }
        }
        cases.add(MessagingCase.PUBLISHED_IN_STEP);
        return new Result.Step(Verdict.DONE, 0);
    }

    private Result checked(CompositeAction.CheckCodec check, List<Action> parts, Result actual) {
        ModelQueue queue = queues.get(check.queue());
        if (queue == null || queue.settings.codec().equals(check.codec())) {
            Result result = atomically(parts);
            return result instanceof Result.Step step && step.verdict() != Verdict.DONE
                    ? new Result.Step(step.verdict(), step.position() + 1)
                    : result;
        }
        return actual instanceof Result.Failed failed && failed.reason() == Result.Reason.OTHER_SETTINGS
                ? actual
                : UNKNOWN;
    }

    private Result marked(List<Action> parts, Mark mark) {
        if (Stream.concat(committedMarks.stream(), fencedMarks.stream()).anyMatch(other -> covers(other, mark))) {
            cases.add(MessagingCase.MARK_REPEATED);
            return new Result.Step(Verdict.DUPLICATE, parts.size());
        }
        Result result = atomically(parts);
        if (result.equals(new Result.Step(Verdict.DONE, 0))) {
            committedMarks.add(mark);
        }
        return result;
    }

    private Mark.Outcome fence(Mark mark) {
        fencedMarks.add(mark);
        if (committedMarks.stream().anyMatch(other -> covers(other, mark) && !other.equals(mark))) {
            return Mark.Outcome.UNKNOWN;
        }
        boolean committed = committedMarks.contains(mark);
        cases.add(committed ? MessagingCase.MARK_FOUND_COMMITTED : MessagingCase.MARK_FENCED);
        return committed ? Mark.Outcome.COMMITTED : Mark.Outcome.FENCED;
    }

    private static boolean covers(Mark later, Mark mark) {
        return later.stream().equals(mark.stream()) && later.sequence() >= mark.sequence();
    }

    private Runnable savepoint() {
        Map<String, ModelQueue> copies = new HashMap<>();
        queues.forEach((name, queue) -> copies.put(name, queue.copy()));
        Map<UUID, Remembered> keys = new HashMap<>(remembered);
        return () -> {
            ModelQueue topic = copies.get(MessagingWorkload.TOPIC);
            published.keySet().removeIf(number -> topic != null && number >= topic.tail);
            queues.putAll(copies);
            remembered.clear();
            remembered.putAll(keys);
        };
    }

    // ---- the catalog

    private void change(CatalogAction action) {
        if (action instanceof CatalogAction.DefineQueue define) {
            if (define.exists()
                    || !queues.containsKey(define.settings().name())) { // a repeated creation changes nothing
                define(define.settings());
            }
        } else if (action instanceof CatalogAction.CreateTemporary create) {
            define(create.settings());
            owners.put(create.settings().name(), new Owner(clock.after(create.leaseNanos()), epoch));
        } else if (action instanceof CatalogAction.DeleteQueue delete) {
            if (Names.isTopic(delete.queue())) {
                subscriptions().forEach(queue -> delete(queue.settings.name()));
                remembered.clear();
            }
            note(!Names.isTemporary(delete.queue()), MessagingCase.SUBSCRIPTION_DELETED);
            delete(delete.queue());
        }
    }

    private void define(QueueSettings settings) {
        long tail = deletedTails.getOrDefault(settings.name(), 1L);
        queues.computeIfAbsent(settings.name(), name -> new ModelQueue(settings, index, tail, clock, cases))
                .define(settings);
    }

    private void delete(String name) {
        owners.remove(name);
        ModelQueue deleted = queues.remove(name);
        if (deleted != null) {
            deletedTails.put(name, deleted.tail);
        }
    }

    /** The end of the lease of a temporary queue; {@link Long#MAX_VALUE} for any other. */
    long ownedUntil(String name) {
        Owner owner = owners.get(name);
        return owner == null ? Long.MAX_VALUE : owner.until;
    }

    private Result renew(CatalogAction.RenewTemporary action) {
        long renewed = 0;
        for (String name : action.queues()) {
            Owner owner = owners.get(name);
            if (owner != null) {
                note(owner.epoch < epoch, MessagingCase.TEMPORARY_RENEWED_BY_NEXT_LEADER);
                owners.put(name, new Owner(Math.max(owner.until, clock.after(action.leaseNanos())), epoch));
                renewed++;
            }
        }
        return new Result.Count(renewed);
    }

    private void note(boolean occurred, MessagingCase which) {
        if (occurred) {
            cases.add(which);
        }
    }
}
