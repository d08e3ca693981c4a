package io.ngrid.node.command;

import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of a {@link Command}, the payload of a command entry: u8 version 1, u8 code, fields. The codes are stored; never
 * reuse one. Bytes left over are refused, because every node must understand a command in the same way [R6].
 */
public final class CommandCodec {
    private static final int VERSION = 1;
    private static final int OPEN_SESSION = 1;
    private static final int CLOSE_SESSION = 2;
    private static final int EXECUTE = 3;
    private static final int BATCH = 4;

    private static final int OFFERS = 1;
    private static final int ONE = 2;

    private CommandCodec() {}

    /**
     * Writes a command.
     *
     * @param command the command
     * @return its bytes
     * @throws IllegalArgumentException if a list or string in it is too long, see {@link ByteWriter}
     */
    public static byte[] encode(Command command) {
        return ByteWriter.encode(out -> write(out, command));
    }

    private static void write(ByteWriter out, Command command) {
        out.u8(VERSION);
        if (command instanceof Command.Execute execute) {
            out.u8(EXECUTE);
            out.uuid(execute.session());
            out.varint(execute.sequence());
            out.varint(execute.floor());
            out.longs(execute.closed());
            out.longs(execute.readEmpty());
            execute.action().encode(out);
        } else if (command instanceof Command.Batch batch) {
            out.u8(BATCH);
            out.uuid(batch.session());
            out.varint(batch.first());
            out.varint(batch.floor());
            out.longs(batch.closed());
            out.longs(batch.readEmpty());
            out.varint(batch.steps().size());
            batch.steps().forEach(step -> write(out, step));
        } else if (command instanceof Command.OpenSession open) {
            out.u8(OPEN_SESSION);
            out.uuid(open.session());
            SettingsCodec.write(out, open.owner());
            out.varint(open.start());
        } else if (command instanceof Command.CloseSession close) {
            out.u8(CLOSE_SESSION);
            out.uuid(close.session());
        } else {
            throw new IllegalStateException("no layout for " + command.getClass());
        }
    }

    private static void write(ByteWriter out, Command.Step step) {
        if (step instanceof Command.Offers offers) {
            out.u8(OFFERS);
            out.string(offers.queue());
            out.elements(offers.elements());
        } else {
            out.u8(ONE);
            ((Command.Single) step).action().encode(out);
        }
    }

    /**
     * Reads a command.
     *
     * @param payload its bytes
     * @param level the feature level of the state that it is applied to
     * @return the command
     * @throws IllegalArgumentException if it is malformed, or of a higher level, which older versions cannot read
     */
    public static Command decode(byte[] payload, int level) {
        Command command = decode(payload);
        if (command instanceof Command.Execute execute) {
            check(execute.action(), level);
        } else if (command instanceof Command.Batch && level < FeatureLevel.BATCHES) {
            throw new IllegalArgumentException(
                    "a batch needs feature level " + FeatureLevel.BATCHES + ", the cluster has " + level);
        } else if (command instanceof Command.Batch batch) {
            for (Command.Step step : batch.steps()) {
                if (step instanceof Command.Single one) {
                    check(one.action(), level);
                }
            }
        }
        return command;
    }

    private static void check(Action action, int level) {
        if (action.level() > level) {
            throw new IllegalArgumentException(action.getClass().getSimpleName() + " needs feature level "
                    + action.level() + ", the cluster has " + level);
        }
    }

    /**
     * Reads a command of any level.
     *
     * @param payload its bytes
     * @return the command
     * @throws IllegalArgumentException if it is malformed
     */
    public static Command decode(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        in.version("command", VERSION);
        Command command = read(in);
        in.end();
        return command;
    }

    /**
     * Whether a command takes little time whatever the state holds. To empty a queue or to end a session may take long.
     *
     * @param payload its bytes
     * @return true if it does
     */
    public static boolean isBrief(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        try {
            in.u8();
            int code = in.u8();
            if (code == EXECUTE) {
                in.uuid();
                in.varint();
                in.varint();
                in.longs();
                in.longs();
                return ActionCodec.mayShareAnEntry(in.u8());
            }
            return code == BATCH;
        } catch (IllegalArgumentException e) {
            return true; // it comes to nothing
        }
    }

    /**
     * The session and the first sequence of operations that are executed exactly once.
     *
     * @param session the session
     * @param first the sequence
     */
    public record Operations(UUID session, long first) {}

    /**
     * Reads whose operations a command has.
     *
     * @param payload its bytes
     * @return the operations, or null if there are none
     */
    public static @Nullable Operations operations(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        try {
            in.u8();
            int code = in.u8();
            return code == EXECUTE || code == BATCH ? new Operations(in.uuid(), in.sequence()) : null;
        } catch (IllegalArgumentException e) {
            return null; // malformed
        }
    }

    private static Command read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case OPEN_SESSION -> new Command.OpenSession(in.uuid(), SettingsCodec.readMember(in), in.varint());
            case CLOSE_SESSION -> new Command.CloseSession(in.uuid());
            case EXECUTE ->
                new Command.Execute(
                        in.uuid(), in.sequence(), in.sequence(), in.sequences(), in.sequences(), ActionCodec.read(in));
            case BATCH ->
                new Command.Batch(in.uuid(), in.sequence(), in.sequence(), in.sequences(), in.sequences(), steps(in));
            default -> throw new IllegalArgumentException("no command has code " + code);
        };
    }

    private static List<Command.Step> steps(ByteReader in) {
        long count = in.varint();
        if (count < 1 || count > in.remaining()) {
            throw new IllegalArgumentException("a batch of " + count + " steps");
        }
        List<Command.Step> steps = new ArrayList<>((int) count);
        for (int i = 0; i < count; i++) {
            steps.add(step(in));
        }
        return steps;
    }

    private static Command.Step step(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case OFFERS -> new Command.Offers(in.string(), in.elements());
            case ONE -> one(ActionCodec.read(in));
            default -> throw new IllegalArgumentException("no step of a batch has code " + code);
        };
    }

    private static Command.Step one(Action action) {
        if (!action.mayShareAnEntry()) {
            throw new IllegalArgumentException(action.getClass().getSimpleName() + " has to be alone in its entry");
        }
        return new Command.Single(action);
    }
}
