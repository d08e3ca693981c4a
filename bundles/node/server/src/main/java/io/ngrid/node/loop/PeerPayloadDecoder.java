package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.Member;
import io.ngrid.spi.callback.LogLimiter;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the payloads of peer messages. A malformed payload is dropped, because it is no reason to stop serving other
 * requests. Drops are logged at most once a minute, because a peer that sends one usually sends many. Event loop only.
 */
final class PeerPayloadDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(PeerPayloadDecoder.class);

    private final NodeId self;
    private final LogLimiter limiter = new LogLimiter(1);
    private long dropped;

    PeerPayloadDecoder(NodeId self) {
        this.self = self;
    }

    /** Empty if the codec rejects the payload with an {@link IllegalArgumentException}. */
    <T> Optional<T> decode(Member from, byte[] body, Function<byte[], T> codec, long now) {
        try {
            return Optional.of(codec.apply(body));
        } catch (IllegalArgumentException e) {
            dropped++;
            if (limiter.admit(now)) {
                LOG.warn(
                        "node={} dropped_messages={}: cannot decode messages from peers, most recently from {}: {}",
                        self,
                        dropped,
                        from,
                        Printable.message(e.getMessage()));
            }
            return Optional.empty();
        }
    }

    /** Number of payloads dropped since startup. */
    long dropped() {
        return dropped;
    }
}
