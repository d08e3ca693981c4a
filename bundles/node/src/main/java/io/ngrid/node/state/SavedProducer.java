package io.ngrid.node.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The last operation of a producer [Q18], in a form that is independent of its cluster.
 *
 * @param name the producer's name
 * @param sequence its last sequence
 * @param target the queue that it offered to; empty for an atomic step
 * @param result {@link Result.Flag} for an offer, {@link Result.Step} for an atomic step
 * @param idleNanos the time since its last use
 */
public record SavedProducer(String name, long sequence, String target, Result result, long idleNanos) {
    /** Checks the ranges and the type of the result. */
    public SavedProducer {
        RestoreAction.checkRange("sequence", sequence, 1, Long.MAX_VALUE);
        RestoreAction.checkRange("idle", idleNanos, 0, RestoreAction.MAX_NANOS);
        if (!(target.isEmpty() ? result instanceof Result.Step : result instanceof Result.Flag)) {
            throw new IllegalArgumentException("a producer cannot have the result " + result);
        }
    }

    /** The producers whose retention has not expired, least recently used first. */
    public static List<SavedProducer> all(GridState state) {
        List<SavedProducer> all = new ArrayList<>();
        for (SequenceTree.Node<String> used : state.producers().byUse()) {
            Producers.Producer last = state.producers().known(used.value);
            long idle = state.time() - last.time();
            if (idle < Producers.RETENTION_NANOS) {
                all.add(new SavedProducer(used.value, last.sequence(), last.target(), last.result(), idle));
            }
        }
        return all;
    }

    void encode(ByteWriter out) {
        out.string(name);
        out.varint(sequence);
        out.string(target);
        ResultCodec.write(out, result);
        out.varint(idleNanos);
    }

    static SavedProducer read(ByteReader in) {
        return new SavedProducer(in.string(), in.varint(), in.string(), ResultCodec.read(in), in.varint());
    }
}
