package io.ngrid.node.client.queue;

import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.QueueElement;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Envelope;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An element of a listing. It is decoded on request, so that one undecodable element does not hide the others. */
final class ListedElement<E> implements QueueElement<E> {
    private final Supplier<Answer.Item> lookup;
    private final byte[] body;
    private final ElementDecoder<E> decoder;

    /** Immutable, so threads may race to set it. */
    private Answer.@Nullable Item item;

    ListedElement(Answer.Item item, byte[] body, ElementDecoder<E> decoder) {
        this(() -> item, body, decoder);
    }

    /** @param lookup runs on first use, on the caller's thread */
    ListedElement(Supplier<Answer.Item> lookup, byte[] body, ElementDecoder<E> decoder) {
        this.lookup = lookup;
        this.body = body;
        this.decoder = decoder;
    }

    private Answer.Item item() {
        Answer.Item known = item;
        if (known == null) {
            known = lookup.get();
            item = known;
        }
        return known;
    }

    @Override
    public long sequence() {
        return item().sequence();
    }

    @Override
    public ElementState state() {
        return item().state();
    }

    @Override
    public int attempts() {
        return item().attempts();
    }

    @Override
    public Optional<Duration> age() {
        return duration(item().ageNanos());
    }

    @Override
    public Optional<Duration> remaining() {
        return duration(item().remainingNanos());
    }

    @Override
    public Optional<String> node() {
        return Optional.ofNullable(item().node());
    }

    @Override
    public Optional<String> reason() {
        return Optional.ofNullable(item().reason());
    }

    @Override
    public Optional<String> lastError() {
        return Optional.of(item().lastError()).filter(error -> !error.isEmpty());
    }

    @Override
    public boolean isBlocked() {
        return item().isBlocked();
    }

    @Override
    public OptionalLong blockedBy() {
        return item().blockedBy() == 0 ? OptionalLong.empty() : OptionalLong.of(item().blockedBy());
    }

    @Override
    public Map<String, String> headers() {
        return Envelope.of(body).headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return Optional.ofNullable(Envelope.of(body).orderingKey());
    }

    @Override
    public Optional<JobId> jobId() {
        return Envelope.of(body).jobId();
    }

    @Override
    public Optional<byte[]> attachment() {
        return Envelope.of(body).copyOfAttachment();
    }

    @Override
    public int priority() {
        return Envelope.of(body).priority();
    }

    @Override
    public Optional<Duration> timeToLive() {
        long nanos = Envelope.of(body).ttlNanos();
        return nanos == 0 ? Optional.empty() : duration(nanos);
    }

    @Override
    public byte[] bytes() {
        byte[] payload = Envelope.payload(body);
        return payload.length == body.length ? body.clone() : payload; // removing an envelope has already copied it
    }

    @Override
    public E element() {
        return decoder.decode(body.clone(), item().sequence(), "left in place");
    }

    private static Optional<Duration> duration(long nanos) {
        return nanos < 0 ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
    }

    @Override
    public String toString() {
        return "QueueElement[sequence=" + sequence() + ", state=" + state() + "]";
    }
}
