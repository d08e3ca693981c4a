package io.ngrid.runtime.worker.core;

import java.time.Duration;
import java.util.List;

/** One action that ends deliveries, until it has a definite result. */
final class Settlement {
    enum Kind {
        ACK,
        ACK_WITH_PARTS,
        COUNTED_RETURN,
        UNCOUNTED_RETURN
    }

    final Kind kind;

    /** Only a plain acknowledgement can have several. */
    final List<Element> elements;

    final Duration delay;
    final Backoff backoff = new Backoff();
    boolean maybeExecuted;

    /** Whether the acknowledger waits for its result, whichever agent sends it. */
    boolean isDeferred;

    Settlement(Kind kind, List<Element> elements, Duration delay) {
        this.kind = kind;
        this.elements = elements;
        this.delay = delay;
    }

    static Settlement ack(List<Element> elements) {
        return new Settlement(Kind.ACK, elements, Duration.ZERO);
    }

    boolean isAck() {
        return kind == Kind.ACK || hasParts();
    }

    boolean hasParts() {
        return kind == Kind.ACK_WITH_PARTS;
    }
}
