package io.ngrid.node.client.queue;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.CancelResult;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.DurationLimits;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.client.Operation;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.client.SendTrace;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.metrics.ConsumerMeter;
import io.ngrid.runtime.CapacityReachedException;
import io.ngrid.runtime.worker.Consumption;
import io.ngrid.spi.gateway.LabelledScan;
import io.ngrid.spi.gateway.Settlement;
import io.ngrid.spi.view.Audit;
import java.time.Duration;
import java.util.AbstractQueue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a replicated queue, for the callers of this node. It is long because it has every method of the interface; receives,
 * drains, iterators and dead letters have their own classes.
 *
 * @param <E> type of the elements
 */
public final class ClusterQueue<E> extends AbstractQueue<E> implements DistributedQueue<E> {
    private static final int MAX_BATCH = 10_000;
    private static final byte[] RELEASED = {};

    /** Keeps a chunk of publications below {@link NGridNode#MAX_PARTS}, the most that can carry unmatched selectors. */
    private static final int MIN_PUBLICATION_BYTES = 128;

    private final String name;
    private final Codec<E> codec;
    private final GridClient client;
    private final ClusterCalls calls;
    private final DeadLetters deadLetters;
    private final QueueReceiver<E> receiver;
    private final QueueDrain.BatchSize drainSize = new QueueDrain.BatchSize();
    private final Audit audit;
    private final boolean isGateway;
    private final Supplier<ConsumerMeter> meter;
    private final BiConsumer<QueueConsumer, Class<?>> workers;

    /**
     * Creates a handle. Nothing is sent before the first operation.
     *
     * @param settings used if the queue does not exist yet
     * @param timeoutNanos the value of {@code operation.timeout}
     * @param workers notified of each worker started on it, with the class of the worker's listener
     */
    public ClusterQueue(
            QueueSettings settings,
            Codec<E> codec,
            GridClient client,
            long timeoutNanos,
            BiConsumer<QueueConsumer, Class<?>> workers,
            Application application) {
        this.audit = application.audit();
        this.isGateway = application.isGateway();
        this.meter = application.consumers().apply(settings.name());
        this.workers = workers;
        this.name = settings.name();
        this.codec = codec;
        this.client = client;
        this.calls = new ClusterCalls(client, new CatalogAction.CreateQueue(settings), timeoutNanos, codec);
        this.deadLetters = new DeadLetters(name, client, calls);
        this.receiver = new QueueReceiver<>(name, client, calls, this::decode, meter, application.isGateway());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void closeOnBundleStop(QueueConsumer consumer, Class<?> listener) {
        workers.accept(consumer, listener);
    }

    // ---- offers

    @Override
    public boolean offer(E element) {
        return added(send(offerAction(element)));
    }

    @Override
    public boolean offer(E element, long timeout, TimeUnit unit) throws InterruptedException {
        return added(sendWithin(offerAction(element), unit.toNanos(timeout)));
    }

    @Override
    public boolean offer(E element, Duration timeout) throws InterruptedException {
        return added(sendWithin(offerAction(element), DurationLimits.saturatedNanos(timeout)));
    }

    @Override
    public void put(E element) throws InterruptedException {
        Action offer = offerAction(element);
        SendTrace trace = SendTrace.start(offer, client);
        var _ = trace == null ? writeUntilAdded(offer) : trace.run(offer, this::writeUntilAdded);
    }

    private WriteResult writeUntilAdded(Action offer) throws InterruptedException {
        while (true) { // each round is a new request, so an outage throws instead of blocking forever
            WriteResult response = calls.writeWaiting(offer, calls.timeoutNanos());
            if (added(response)) {
                return response;
            }
        }
    }

    @Override
    public boolean offerAll(Collection<? extends E> elements) {
        List<byte[]> bodies = encodeAll(elements);
        return bodies.isEmpty() || write(new QueueAction.Offer(name, bodies));
    }

    /**
     * Encodes all elements first, so that an invalid one fails the call before anything is written, and adding a view
     * of this queue terminates.
     */
    @Override
    public boolean addAll(Collection<? extends E> elements) {
        checkNotSelf(elements, "a queue cannot be added to itself");
        List<byte[]> bodies = Payloads.encodeEach(codec, elements, calls.level(), "an element");
        bodies.replaceAll(Envelope::plain);
        long minBytes = Names.isTopic(name) ? MIN_PUBLICATION_BYTES : 0;
        for (List<byte[]> chunk : Payloads.chunks(bodies, body -> Math.max(minBytes, Payloads.size(body)))) {
            if (!write(new QueueAction.Offer(name, chunk))) {
                chunk.forEach(this::addOrThrow);
            }
        }
        return !bodies.isEmpty();
    }

    private void addOrThrow(byte[] body) {
        if (!write(new QueueAction.Offer(name, List.of(body)))) {
            throw full();
        }
    }

    @Override
    public boolean add(E element) {
        if (!offer(element)) {
            throw full();
        }
        return true;
    }

    private IllegalStateException full() {
        return new IllegalStateException("Queue full", new CapacityReachedException(name));
    }

    @Override
    public CompletableFuture<Boolean> offerAsync(E element) {
        return sendAsync(plainOffer(element), ClusterQueue::added);
    }

    @Override
    public CompletableFuture<Boolean> offerAllAsync(Collection<? extends E> elements) {
        List<byte[]> bodies = encodeAll(elements);
        return bodies.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : sendAsync(new QueueAction.Offer(name, bodies), ClusterQueue::added);
    }

    @Override
    public boolean offerAll(Collection<? extends E> elements, OperationId id) {
        List<byte[]> bodies = encodeAll(elements);
        if (bodies.isEmpty()) {
            throw new IllegalArgumentException(
                    "no elements for " + id + ": an operation with an ID must offer at least one element");
        }
        // This write lists no unmatched selectors, because a retry must have the same form whichever subscriptions
        // its node knows [Q18].
        return send(new CompositeAction.Idempotent(id.producer(), id.sequence(), new QueueAction.Offer(name, bodies)))
                .flag();
    }

    @Override
    public boolean offerDelayed(E element, Duration delay) {
        long nanos = DurationLimits.delay(delay);
        QueueAction.Offer offer = plainOffer(element);
        if (nanos == 0) {
            return write(offer);
        }
        return write(new QueueAction.OfferDelayed(name, offer.bodies(), nanos));
    }

    @Override
    public AtomicPart offering(E element, Duration delay) {
        DurationLimits.delay(delay);
        return new AtomicPart.Offer(name, partPayload(element), delay);
    }

    @Override
    public OfferResult offer(E element, OfferOptions options) {
        return result(send(selected(offerWith(element, options))));
    }

    @Override
    public OfferResult offer(E element, OfferOptions options, Duration timeout) throws InterruptedException {
        return result(sendWithin(selected(offerWith(element, options)), DurationLimits.saturatedNanos(timeout)));
    }

    @Override
    public CompletableFuture<OfferResult> offerAsync(E element, OfferOptions options) {
        return sendAsync(offerWith(element, options), this::result);
    }

    /** The number of a publication in its topic would name another element in a subscription. */
    private OfferResult result(WriteResult response) {
        OfferResult result = OptionActions.result(response);
        return Names.isTopic(name) ? new OfferResult(result.status(), 0) : result;
    }

    @Override
    public List<OfferResult> offerAll(List<? extends E> elements, Function<? super E, OfferOptions> options) {
        if (elements.size() > NGridNode.MAX_PARTS) {
            throw new IllegalArgumentException(
                    "a batch of " + elements.size() + " elements is not allowed: at most " + NGridNode.MAX_PARTS);
        }
        if (elements.isEmpty()) {
            return List.of();
        }
        CompositeAction.OfferEach batch = OptionActions.batch(elements.stream()
                .map(element -> offerWith(element, options.apply(Objects.requireNonNull(element, "element"))))
                .toList());
        return OptionActions.results(batch, send(selected(batch)));
    }

    @Override
    public AtomicPart offering(E element, OfferOptions options) {
        OptionActions.checkJob(name, Objects.requireNonNull(options, "options"));
        return new AtomicPart.OfferWithOptions(name, partPayload(element), options);
    }

    private byte[] partPayload(E element) {
        return calls.encodeForPart(false, level -> payload(element, level));
    }

    @Override
    public boolean cancel(long sequence) {
        return calls.write(new ElementAction.Cancel(name, sequence)).flag();
    }

    @Override
    public CancelResult cancel(JobId job) {
        return CancelResult.values()[
                (int) calls.write(Result.Count.class, OptionActions.cancel(name, job))
                        .value()];
    }

    @Override
    public AtomicPart cancelling(JobId job) {
        var _ = calls.createIfAvailable();
        return new AtomicPart.Cancel(name, Objects.requireNonNull(job, "job"));
    }

    private QueueAction.OfferWith offerWith(E element, OfferOptions options) {
        return OptionActions.offer(name, payload(element, calls.level()), Objects.requireNonNull(options, "options"));
    }

    private byte[] payload(E element, int level) {
        return Payloads.encode(codec, Objects.requireNonNull(element, "element"), level, "an element");
    }

    private QueueAction.Poll pollAction(int max, long waitNanos) {
        meter.get().called(System.nanoTime(), waitNanos);
        return new QueueAction.Poll(name, max);
    }

    /** If this queue represents a topic, keeps the elements out of the subscriptions whose selectors they do not match. */
    private Action selected(Action offer) {
        return Names.isTopic(name) ? client.selectors().apply(offer) : offer;
    }

    private boolean write(QueueAction plainOffer) {
        return added(send(selected(plainOffer)));
    }

    private WriteResult send(Action offer) {
        SendTrace trace = SendTrace.start(offer, client);
        return trace == null ? calls.write(offer) : trace.run(offer, calls::write);
    }

    private WriteResult sendWithin(Action offer, long nanos) throws InterruptedException {
        SendTrace trace = SendTrace.start(offer, client);
        return trace == null ? writeWithin(offer, nanos) : trace.run(offer, traced -> writeWithin(traced, nanos));
    }

    private <T> CompletableFuture<T> sendAsync(Action offer, Function<WriteResult, T> mapping) {
        SendTrace trace = SendTrace.start(offer, client);
        return trace == null
                ? submit(offer, mapping)
                : trace.runAsync(() -> submit(trace.addTo(offer), trace.endingBefore(mapping)));
    }

    private <T> CompletableFuture<T> submit(Action offer, Function<WriteResult, T> mapping) {
        return Names.isTopic(name) ? calls.publishAsync(offer, mapping) : calls.writeAsync(offer, mapping);
    }

    /**
     * Returns whether an offer added its element. A publication that lists unmatched selectors has the result type
     * of an offer with options, but is never full or a duplicate.
     */
    private static boolean added(WriteResult response) {
        return response.result() instanceof Result.Offered
                || response.result() instanceof Result.OfferedEach
                || response.flag();
    }

    private Action offerAction(E element) {
        return selected(plainOffer(element));
    }

    private QueueAction.Offer plainOffer(E element) {
        return new QueueAction.Offer(name, List.of(Envelope.plain(payload(element, calls.level()))));
    }

    private List<byte[]> encodeAll(Collection<? extends E> elements) {
        List<byte[]> bodies = Payloads.encodeAll(codec, elements, calls.level(), "an element");
        bodies.replaceAll(Envelope::plain);
        return bodies;
    }

    // ---- polls and receives

    /** The clients of a gateway trace their own receives. */
    private ReceiveTrace startTrace() {
        return isGateway ? ReceiveTrace.NONE : ReceiveTrace.start(name);
    }

    private WriteResult pollNow(int max) {
        return startTrace().polled(calls.write(pollAction(max, 0)));
    }

    @Override
    public @Nullable E poll() {
        return first(pollNow(1));
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        return first(pollWithin(1, unit.toNanos(timeout)));
    }

    @Override
    public @Nullable E poll(Duration timeout) throws InterruptedException {
        return first(pollWithin(1, DurationLimits.saturatedNanos(timeout)));
    }

    @Override
    public E take() throws InterruptedException {
        while (true) {
            E element = first(
                    startTrace().polled(calls.writeWaiting(pollAction(1, calls.timeoutNanos()), calls.timeoutNanos())));
            if (element != null) {
                return element;
            }
        }
    }

    @Override
    public List<E> pollBatch(int max) {
        return decoded(pollNow(checkedBatch(max)));
    }

    @Override
    public List<E> pollBatch(int max, Duration timeout) throws InterruptedException {
        return decoded(pollWithin(checkedBatch(max), DurationLimits.saturatedNanos(timeout)));
    }

    @Override
    public CompletableFuture<@Nullable E> pollAsync() {
        return startPoll(1, elements -> elements.isEmpty() ? null : elements.getFirst());
    }

    @Override
    public CompletableFuture<List<E>> pollBatchAsync(int max) {
        return startPoll(checkedBatch(max), Function.identity());
    }

    private <T extends @Nullable Object> CompletableFuture<T> startPoll(int max, Function<List<E>, T> result) {
        ReceiveTrace trace = startTrace();
        Operation<WriteResult, Batch<E>> poll =
                calls.writeAsync(pollAction(max, 0), response -> batch(trace.polled(response), false));
        PollFuture<T> future = new PollFuture<>(poll);
        Executor callbacks = calls.callbackExecutor();
        var _ = poll.whenComplete((batch, error) -> {
            if (error != null) {
                future.completeExceptionally(error);
            } else if (future.claim()) {
                if (batch.undecodable().isEmpty()) {
                    future.deliver(result.apply(batch.elements()));
                } else {
                    var _ = deadLetters
                            .store(batch.undecodable(), batch.elements())
                            .thenAcceptAsync(future::deliverPartly, callbacks);
                }
            }
        });
        return future;
    }

    @Override
    public List<Delivery<E>> receive(int max, Duration wait, Duration lease) throws InterruptedException {
        return startTrace().received(receiver.receive(max, wait, lease));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> receiveAsync(int max, Duration wait, Duration lease) {
        return startTrace().received(receiver.receiveAsync(max, wait, lease, null));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> receiveAsync(
            int max, Duration wait, Duration lease, CompletionStage<?> stop) {
        return startTrace().received(receiver.receiveAsync(max, wait, lease, Objects.requireNonNull(stop, "stop")));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> receiveChosenAsync(List<Long> sequences, Duration lease) {
        return startTrace().received(receiver.receiveChosen(sequences, lease));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> receiveFollowingAsync(
            Collection<? extends Delivery<E>> held, int max, Duration lease) {
        return startTrace().received(receiver.receiveFollowing(held, max, lease));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> extendAllAsync(
            Collection<? extends Delivery<E>> deliveries, Duration lease) {
        return new DeliveryBatch<>(deliveries, receiver, calls).extend(DurationLimits.lease(lease));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> releaseAllAsync(Collection<? extends Delivery<E>> deliveries) {
        return new DeliveryBatch<>(deliveries, receiver, calls).giveBack(0, false, "");
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> nackAllAsync(
            Collection<? extends Delivery<E>> deliveries, Duration delay, String reason) {
        return new DeliveryBatch<>(deliveries, receiver, calls)
                .giveBack(DurationLimits.delay(delay), true, FailureReports.reason(reason));
    }

    /** See {@link io.ngrid.spi.gateway.GatewayNode#scan}. */
    public static LabelledScan scan(ClusterQueue<byte[]> queue, ElementLabels labels, IntPredicate wanted) {
        return ClusterQueueAdmin.scan((ClusterQueueAdmin<byte[]>) queue.admin(), labels, wanted);
    }

    /** See {@link io.ngrid.spi.gateway.GatewayNode#settle}. */
    public static CompletableFuture<List<Settlement.Result>> settle(
            ClusterQueue<byte[]> queue, List<Settlement> settlements, boolean withNext) {
        return new DeliveryBatch<>(
                        settlements.stream().map(Settlement::delivery).toList(), queue.receiver, queue.calls)
                .settle(settlements, withNext);
    }

    @Override
    public Delivery<E> resume(Delivery<E> delivery) {
        return receiver.resume(delivery);
    }

    @Override
    public List<DeadLetter> deadLetters(long fromSequence, int max) {
        return deadLetters.list(fromSequence, checkedBatch(max));
    }

    @Override
    public long redrive(long max) {
        return audit.run("queue-redrive", name, () -> deadLetters.redrive(max), count -> "requeued " + count);
    }

    @Override
    public QueueAdmin<E> admin() {
        return new ClusterQueueAdmin<>(name, client, calls, this::decode, audit);
    }

    @Override
    public int drainTo(Collection<? super E> target) {
        return drainTo(target, Integer.MAX_VALUE);
    }

    @Override
    public int drainTo(Collection<? super E> target, int max) {
        Objects.requireNonNull(target, "target");
        checkNotSelf(target, "a queue cannot be drained into itself");
        long available = max <= 0
                ? 0
                : calls.read(Answer.Count.class, new Query.Drainable(name)).value();
        int initialSize = (int) Math.min(Math.max(0, max), available);
        // A small drain needs no bounds. Neither does that of a queue in which elements wait for their key,
        // because the range of the ready elements excludes those.
        if (initialSize <= QueueDrain.BATCH || sizeAsLong() < available) {
            return initialSize == 0 ? 0 : new QueueDrain<>(name, this::take, drainSize, target).run(initialSize);
        }
        QueueBounds bounds = new QueueBounds(name, calls);
        long end = bounds.end(0);
        return new QueueDrain<E>(
                        name,
                        wanted -> take((int) Math.min(wanted, Math.max(0, end - bounds.first(0)))),
                        drainSize,
                        target)
                .run(initialSize);
    }

    private QueueDrain.Taken<E> take(int max) {
        if (max == 0) {
            return new QueueDrain.Taken<>(List.of(), null, PolledBatch.EMPTY);
        }
        ReturnableBatch returnable = new ReturnableBatch(name, client, calls);
        try {
            WriteResult response = startTrace().polled(returnable.poll(pollAction(max, 0)));
            drainSize.onPolled(response.bodies());
            Batch<E> batch = batch(response, false);
            returnable.select(response, batch.positions());
            return taken(batch, returnable);
        } catch (RuntimeException | Error e) {
            returnable.close();
            throw e;
        }
    }

    private QueueDrain.Taken<E> taken(Batch<E> batch, PolledBatch polled) {
        return new QueueDrain.Taken<>(
                batch.elements(),
                batch.undecodable().isEmpty()
                        ? null
                        : deadLetters.store(batch.undecodable(), List.of()).join(),
                polled);
    }

    /** Rejects a collection that is this handle, or another handle to the same queue. */
    private void checkNotSelf(Collection<?> elements, String message) {
        if (elements instanceof ClusterQueue<?> other && other.name.equals(name) && other.client.isSameNode(client)) {
            throw new IllegalArgumentException(message);
        }
    }

    @Override
    public void clear() {
        audit.run("queue-purge", name, "purged", () -> calls.write(Result.Done.class, new QueueAction.Clear(name)));
    }

    private WriteResult pollWithin(int max, long nanos) throws InterruptedException {
        return startTrace().polled(writeWithin(new QueueAction.Poll(name, max), nanos));
    }

    /** Repeats a poll or offer until it finds an element or free capacity, fails, or times out. */
    private WriteResult writeWithin(Action action, long nanos) throws InterruptedException {
        long end = System.nanoTime() + Math.max(0, nanos);
        long remaining = nanos;
        KeyRoomWait keyRoom = null;
        while (true) {
            // Waits at most operation.timeout per request, so that an outage throws instead of blocking.
            long waitNanos = Math.min(remaining, calls.timeoutNanos());
            if (action instanceof QueueAction.Poll) {
                meter.get().called(System.nanoTime(), waitNanos);
            }
            WriteResult response = calls.writeWaiting(action, waitNanos);
            remaining = end - System.nanoTime();
            if (remaining > 0 && KeyRoomWait.isNeededAfter(response.result())) {
                keyRoom = keyRoom == null ? new KeyRoomWait(action.bytes()) : keyRoom;
                keyRoom.pause(remaining);
                remaining = end - System.nanoTime();
            } else if (remaining <= 0 || !response.result().isNoOp()) {
                return response;
            }
        }
    }

    private @Nullable E first(WriteResult response) {
        List<E> elements = decoded(response);
        return elements.isEmpty() ? null : elements.getFirst();
    }

    private List<E> decoded(WriteResult response) {
        Batch<E> batch = batch(response, true);
        if (!batch.undecodable().isEmpty()) {
            throw deadLetters.store(batch.undecodable(), batch.elements()).join();
        }
        return batch.elements();
    }

    /**
     * Elements that were polled together. One that cannot be decoded must not lose the others.
     *
     * @param positions those of the decoded elements in the result
     */
    private record Batch<E>(List<E> elements, List<Integer> positions, List<DeadLetters.Letter> undecodable) {}

    /**
     * @param release whether to drop each body once it is decoded, so that the heap need not hold a large batch twice. An asynchronous poll and
     *     a drain keep them, because they can still become dead letters
     */
    private Batch<E> batch(WriteResult response, boolean release) {
        List<Long> sequences = Failures.expect(Result.Polled.class, response).sequences();
        ElementDecoder<E> decoder = this::decode;
        Batch<E> batch = new Batch<>(new ArrayList<>(sequences.size()), new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < sequences.size(); i++) {
            byte[] body = response.bodies().get(i);
            try {
                batch.elements().add(decoder.decodeRemoved(body, sequences.get(i)));
                batch.positions().add(i);
                if (release && response.bodies() instanceof ArrayList<byte[]> assembled) {
                    assembled.set(i, RELEASED);
                }
            } catch (CodecException e) {
                batch.undecodable().add(new DeadLetters.Letter(body, e));
                // A poll does not learn of earlier attempts.
                ReceiveTrace.undecodable(name, sequences.get(i), 1, Envelope.of(body), e);
            }
        }
        return batch;
    }

    // ---- reads

    @Override
    public @Nullable E peek() {
        List<E> head = decoded(calls.read(new Query.Head(name)));
        return head.isEmpty() ? null : head.getFirst();
    }

    @Override
    public List<E> browse(long offset, int max) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset = " + offset + " is not allowed: 0 or more");
        }
        GridClient.ReadResult page = calls.read(new Query.Browse(name, offset, checkedBatch(max)));
        List<E> found = new ArrayList<>(decoded(page));
        while (found.size() < max && !page.bodies().isEmpty()) { // a page may be cut short by its byte limit
            page = calls.read(nextPage(page, max - found.size()));
            found.addAll(decoded(page));
        }
        return found;
    }

    /** Continues after the last element rather than at an offset, which concurrent polls and offers would shift. */
    private Query nextPage(GridClient.ReadResult page, int max) {
        int last = page.bodies().size() - 1;
        long sequence = page.sequences().get(last);
        return new Query.BrowseAfter(name, Envelope.of(page.bodies().get(last)).priority(), sequence, max);
    }

    private List<E> decoded(GridClient.ReadResult page) {
        List<Long> sequences = page.sequences();
        List<E> elements = new ArrayList<>(sequences.size());
        for (int i = 0; i < sequences.size(); i++) {
            elements.add(decode(page.bodies().get(i), sequences.get(i), "left in place"));
        }
        return elements;
    }

    @Override
    public Iterator<E> iterator() {
        return new QueueIterator<>(name, calls, this::decode);
    }

    /** Reports no size, because concurrent offers and polls would invalidate it. */
    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliteratorUnknownSize(
                iterator(), Spliterator.ORDERED | Spliterator.NONNULL | Spliterator.CONCURRENT);
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return element != null && super.contains(element);
    }

    @Override
    public long sizeAsLong() {
        return calls.size();
    }

    @Override
    public int size() {
        return saturated(sizeAsLong());
    }

    /** Leased and delayed elements also count against the capacity [Q3]. */
    @Override
    public int remainingCapacity() {
        Answer.Queue queue = calls.read(Answer.Queue.class, new Query.QueueInfo(name));
        long capacity = queue.settings().capacity();
        if (capacity == Long.MAX_VALUE) {
            return Integer.MAX_VALUE;
        }
        return saturated(Math.max(0, capacity - storedCount()));
    }

    @Override
    public boolean isStrictlyOrdered() {
        return receiver.isStrictlyOrdered();
    }

    /** How often this handle has sampled the queue after many decode failures, and could decode nothing. */
    public long failedDecodeProbes() {
        return receiver.failedDecodeProbes();
    }

    private long storedCount() {
        QueueCounts counts =
                calls.read(Answer.Deliveries.class, new Query.Deliveries(name)).counts();
        return counts.ready() + counts.inFlight() + counts.waiting();
    }

    private E decode(byte[] body, long sequence, String disposition) {
        try {
            return Objects.requireNonNull(Consumption.decode(codec, Envelope.payload(body)), "the codec returned null");
            // includes checked exceptions, which some JVM languages throw: the element was removed and must not be lost
        } catch (Throwable e) {
            throw new CodecException(
                    "element " + sequence + " of queue " + name + " (" + disposition + ", " + body.length
                            + " bytes) cannot be decoded by codec " + codec.name() + ": " + messageOf(e),
                    e);
        }
    }

    /**
     * Returns the message of an exception. Its getter is application code, whose failure must not lose a polled
     * element.
     */
    private static @Nullable String messageOf(Throwable thrown) {
        try {
            return thrown.getMessage();
        } catch (RuntimeException | Error e) {
            return thrown.getClass().getName();
        }
    }

    // ---- unsupported operations

    @Override
    public boolean remove(@Nullable Object element) {
        if (element == null) {
            return false;
        }
        throw unsupported();
    }

    @Override
    public boolean removeAll(Collection<?> elements) {
        throw unsupported();
    }

    @Override
    public boolean retainAll(Collection<?> elements) {
        throw unsupported();
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("a distributed queue removes elements only from its head");
    }

    private static int checkedBatch(int max) {
        if (max < 1 || max > MAX_BATCH) {
            throw new IllegalArgumentException("max = " + max + " is not allowed: 1 to " + MAX_BATCH);
        }
        return max;
    }

    private static int saturated(long count) {
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    @Override
    public String toString() {
        return "DistributedQueue[" + name + "]";
    }
}
