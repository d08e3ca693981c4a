package io.ngrid.node.client;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codec;
import io.ngrid.node.command.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a step or schedule that were created without a cluster. Before such a part is used, its queue or map must be created, which checks
 * the class lists, and its keys must be replaced by those for the level of their map. A part is a plain value that any node of the process
 * accepts, so it is recognized by the identity of its byte arrays.
 */
public final class ProvisionalParts {
    /** The creation and the codecs of a handle. */
    record Target(Action create, List<Codec<?>> codecs) {}

    /** @param keyForms null for a value or an element, whose bytes are final */
    private record Origin(Target target, @Nullable ByKeyLevel<byte[]> keyForms) {}

    private static final Map<byte[], Origin> ORIGINS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Saves the lookups in a process whose parts were all created with a cluster. */
    private static volatile boolean used;

    private final List<? extends AtomicPart> parts;
    private final Map<Target, ClusterCalls> handles;

    /** Finds the provisional ones among some parts, for the node that uses them. */
    public ProvisionalParts(List<? extends AtomicPart> parts, GridClient client, long timeoutNanos) {
        this.parts = parts;
        this.handles = used ? new IdentityHashMap<>() : Map.of();
        if (used) {
            parts.forEach(part -> mapBytes(part, bytes -> {
                Origin origin = ORIGINS.get(bytes);
                if (origin != null) {
                    handles.computeIfAbsent(origin.target(), target -> open(target, client, timeoutNanos));
                }
                return bytes;
            }));
        }
    }

    private static ClusterCalls open(Target target, GridClient client, long timeoutNanos) {
        return new ClusterCalls(
                client, target.create(), timeoutNanos, target.codecs().toArray(Codec<?>[]::new));
    }

    /**
     * Encodes a key, value or element for a provisional part.
     *
     * @param level the feature level to encode for, or {@link GridClient#UNKNOWN}
     */
    static byte[] encode(Target target, boolean isKey, int level, IntFunction<byte[]> encoder) {
        List<byte[]> distinct = new ArrayList<>();
        ByKeyLevel<byte[]> forms = ByKeyLevel.of(level, each -> shared(distinct, encoder.apply(each)));
        byte[] bytes = forms.any().clone(); // the origin must not refer to its own weak key
        used = true;
        ORIGINS.put(bytes, new Origin(target, isKey ? forms : null));
        return bytes;
    }

    /** Most levels have the same encoding, which may be large. */
    private static byte[] shared(List<byte[]> distinct, byte[] bytes) {
        for (byte[] earlier : distinct) {
            if (Arrays.equals(earlier, bytes)) {
                return earlier;
            }
        }
        distinct.add(bytes);
        return bytes;
    }

    public boolean isEmpty() {
        return handles.isEmpty();
    }

    /** Starts the creations that {@link #resolved} requires. */
    List<Prerequisite> prepare() {
        return handles.values().stream()
                .flatMap(handle -> handle.prepare().stream())
                .toList();
    }

    /** Creates the queues and maps, and returns the final parts. Blocks unless {@link #isEmpty}. */
    public List<? extends AtomicPart> resolve() {
        handles.values().forEach(ClusterCalls::ensureCreated);
        return resolved();
    }

    /** The final parts. Requires that the creations have succeeded. */
    List<? extends AtomicPart> resolved() {
        return isEmpty()
                ? parts
                : parts.stream().map(part -> mapBytes(part, this::resolved)).toList();
    }

    private byte[] resolved(byte[] bytes) {
        Origin origin = ORIGINS.get(bytes);
        ByKeyLevel<byte[]> keyForms = origin == null ? null : origin.keyForms();
        ClusterCalls handle = origin == null ? null : handles.get(origin.target());
        return keyForms == null || handle == null ? bytes : keyForms.at(handle.createdKeyLevel());
    }

    private static AtomicPart mapBytes(AtomicPart part, UnaryOperator<byte[]> map) {
        return switch (part) {
            case AtomicPart.Offer offer ->
                new AtomicPart.Offer(offer.queue(), map.apply(offer.element()), offer.delay());
            case AtomicPart.OfferWithOptions offer ->
                new AtomicPart.OfferWithOptions(offer.queue(), map.apply(offer.element()), offer.options());
            case AtomicPart.Put put -> new AtomicPart.Put(put.map(), map.apply(put.key()), map.apply(put.value()));
            case AtomicPart.PutWithExpiry expiring ->
                new AtomicPart.PutWithExpiry((AtomicPart.Put) mapBytes(expiring.put(), map), expiring.expiry());
            case AtomicPart.Remove remove -> new AtomicPart.Remove(remove.map(), map.apply(remove.key()));
            case AtomicPart.Expect expect ->
                new AtomicPart.Expect(expect.map(), map.apply(expect.key()), expect.version());
            case AtomicPart.Add add -> new AtomicPart.Add(add.map(), map.apply(add.key()), add.delta(), add.expiry());
            case AtomicPart.Ack _, AtomicPart.Holding _, AtomicPart.Cancel _ -> part;
        };
    }
}
