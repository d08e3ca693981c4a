package io.ngrid.node.command;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * States who declares which settings of a queue, topic or map [Q57]. The action that carries it has the values.
 *
 * @param declarer a node, and the file, properties, listener or program on it. It stays the same across restarts
 * @param run identifies one run of a program, which can make several declarations. Null for any other source, whose declaration replaces
 *     its previous one
 * @param keys the keys of the declared settings
 */
public record Declaration(String declarer, @Nullable UUID run, List<String> keys) {
    /** Whether a key that it omits counts as deleted. */
    public boolean isComplete() {
        return run == null;
    }

    void write(ByteWriter out) {
        out.string(declarer);
        writeRun(out, run);
        out.strings(keys);
    }

    static Declaration read(ByteReader in) {
        return new Declaration(in.string(), readRun(in), in.strings());
    }

    static void writeRun(ByteWriter out, @Nullable UUID run) {
        out.bool(run != null);
        if (run != null) {
            out.uuid(run);
        }
    }

    static @Nullable UUID readRun(ByteReader in) {
        return in.bool() ? in.uuid() : null;
    }
}
