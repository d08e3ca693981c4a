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
 * @param running the nodes that its node is connected to, that node itself, and possibly {@link #OTHER_NODES}. Empty below feature level 16
 */
public record Declaration(String declarer, @Nullable UUID run, List<String> keys, List<String> running) {
    /** Stands for the nodes that a node may not have reached yet, because it has just started. */
    public static final String OTHER_NODES = "*";

    public Declaration(String declarer, @Nullable UUID run, List<String> keys) {
        this(declarer, run, keys, List.of());
    }

    /** The name of a source on a node. */
    public static String declarer(String node, String source) {
        return node + " " + source;
    }

    /** The node in the name of a source. */
    public static String nodeOf(String declarer) {
        return declarer.split(" ", 2)[0];
    }

    public Declaration withRunning(List<String> nodes) {
        return new Declaration(declarer, run, keys, nodes);
    }

    /** Whether it is a program's call of {@code subscribe}, which states nothing about any other setting. */
    public boolean isOfSubscribe() {
        return !isComplete() && keys.equals(List.of("filter"));
    }

    /** Whether a key that it omits counts as deleted. */
    public boolean isComplete() {
        return run == null;
    }

    void write(ByteWriter out) {
        out.string(declarer);
        writeRun(out, run);
        out.strings(keys);
        if (!running.isEmpty()) {
            out.strings(running);
        }
    }

    static Declaration read(ByteReader in, boolean hasRunning) {
        Declaration read =
                new Declaration(in.string(), readRun(in), in.strings(), hasRunning ? in.strings() : List.of());
        if (hasRunning && read.running.isEmpty()) {
            throw new IllegalArgumentException("a declaration without a running node");
        }
        return read;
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
