package io.ngrid.node.command;

import io.ngrid.spi.ReplayLevels;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Binary encoding of a {@link Command}: u8 version 1, u8 code, fields. The codes are stored, so never reuse one.
 * Trailing bytes are rejected, because every node must interpret a command identically [R6].
 */
public final class CommandCodec {
    private static final int VERSION = 1;
    private static final int OPEN_SESSION = 1;
    private static final int CLOSE_SESSION = 2;
    private static final int EXECUTE = 3;
    private static final int BATCH = 4;
    private static final int DROP_ELEMENTS = 5;
    private static final int MARK_DAMAGED = 6;

    /** A batch whose code is also that of a client request, so that one array serves as request and as payload. */
    public static final int SHARED_BATCH = 14;

    private static final int OFFERS = 1;
    private static final int SINGLE = 2;

    private CommandCodec() {}

    /**
     * Encodes a command.
     *
     * @throws IllegalArgumentException if a list or string exceeds the limits of {@link ByteWriter}
     */
    public static byte[] encode(Command command) {
        return ByteWriter.encode(out -> write(out, command));
    }

    /** Encodes a batch with the code {@link #SHARED_BATCH}. */
    public static byte[] encodeShared(Command.Batch batch) {
        byte[] payload = encode(batch);
        payload[1] = SHARED_BATCH;
        return payload;
    }

    /** Whether a valid payload has the code {@link #SHARED_BATCH}. */
    public static boolean isShared(byte[] payload) {
        return payload[1] == SHARED_BATCH;
    }

    private static void write(ByteWriter out, Command command) {
        out.u8(VERSION);
        switch (command) {
            case Command.Execute execute -> {
                out.u8(EXECUTE);
                out.uuid(execute.session());
                out.varint(execute.sequence());
                out.varint(execute.floor());
                out.longs(execute.closed());
                out.longs(execute.readEmpty());
                execute.action().encode(out);
            }
            case Command.Batch batch -> {
                out.u8(BATCH);
                out.uuid(batch.session());
                out.varint(batch.first());
                out.varint(batch.floor());
                out.longs(batch.closed());
                out.longs(batch.readEmpty());
                out.varint(batch.steps().size());
                batch.steps().forEach(step -> write(out, step));
            }
            case Command.OpenSession open -> {
                out.u8(OPEN_SESSION);
                out.uuid(open.session());
                SettingsCodec.write(out, open.owner());
                out.varint(open.start());
            }
            case Command.CloseSession close -> {
                out.u8(CLOSE_SESSION);
                out.uuid(close.session());
            }
            case Command.DropElements drop -> {
                out.u8(DROP_ELEMENTS);
                out.string(drop.queue());
            }
            case Command.MarkDamaged mark -> {
                out.u8(MARK_DAMAGED);
                out.string(mark.queue());
                out.varint(mark.created());
                out.longs(mark.sequences());
                out.bool(mark.damaged());
            }
        }
    }

    private static void write(ByteWriter out, Command.Step step) {
        switch (step) {
            case Command.Offers offers -> {
                out.u8(OFFERS);
                out.string(offers.queue());
                out.elements(offers.elements());
            }
            case Command.Single single -> {
                out.u8(SINGLE);
                single.action().encode(out);
            }
        }
    }

    /**
     * Decodes a command for a state at the given feature level.
     *
     * @throws IllegalArgumentException if it is malformed, or requires a higher level and is therefore unreadable for
     *     older releases
     */
    public static Command decode(byte[] payload, int level) {
        Command command = decode(payload);
        switch (command) {
            case Command.Batch batch -> check(batch, isShared(payload), level);
            case Command.Execute execute -> check(execute.action(), level);
            case Command.MarkDamaged _ -> requireLevel("damaged elements need", ReplayLevels.DAMAGED_ELEMENTS, level);
            case Command.DropElements _ -> requireLevel("temporary queues need", ReplayLevels.TOPICS, level);
            case Command.OpenSession _, Command.CloseSession _ -> {}
        }
        return command;
    }

    private static void check(Command.Batch batch, boolean shared, int level) {
        requireLevel("a batch needs", ReplayLevels.BATCHES, level);
        if (shared) {
            requireLevel("a shared batch needs", ReplayLevels.SHARED_BATCHES, level);
        }
        if (batch.isExclusive()) {
            requireLevel("this action cannot be batched below", ReplayLevels.SHARED_WRITES, level);
        }
        for (Command.Step step : batch.steps()) {
            if (step instanceof Command.Single single) {
                check(single.action(), level);
            }
        }
    }

    private static void requireLevel(String subject, int needed, int level) {
        if (level < needed) {
            throw new IllegalArgumentException(subject + " feature level " + needed + ", the cluster has " + level);
        }
    }

    private static void check(Action action, int level) {
        if (action.level() > level) {
            throw new IllegalArgumentException(action.getClass().getSimpleName() + " needs feature level "
                    + action.level() + ", the cluster has " + level);
        }
    }

    /**
     * Decodes a command of any feature level.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Command decode(byte[] payload) {
        return decode(new ByteReader(payload));
    }

    /** Like {@link #decode(byte[])}, for all that a reader has. */
    public static Command decode(ByteReader in) {
        in.version("command", VERSION);
        Command command = read(in);
        in.end();
        return command;
    }

    /**
     * Whether a command is cheap to apply regardless of the size of the state. Clearing a queue or ending a session,
     * for example, is not.
     */
    public static boolean isCheap(byte[] payload) {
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
                return ActionCodec.isCheap(in.u8());
            }
            return code == BATCH || code == SHARED_BATCH;
        } catch (IllegalArgumentException e) {
            return true; // a malformed command has no effect
        }
    }

    /** Identifies the operations in a command by their session and first sequence. */
    public record Operations(UUID session, long first) {}

    /** Reads only the session and first sequence of a command. Returns null if it contains no operations. */
    public static @Nullable Operations operations(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        try {
            in.u8();
            int code = in.u8();
            return code == EXECUTE || code == BATCH || code == SHARED_BATCH
                    ? new Operations(in.uuid(), in.sequence())
                    : null;
        } catch (IllegalArgumentException e) {
            return null; // malformed
        }
    }

    private static Command read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case OPEN_SESSION -> new Command.OpenSession(in.uuid(), SettingsCodec.readMember(in), in.varint());
            case CLOSE_SESSION -> new Command.CloseSession(in.uuid());
            case DROP_ELEMENTS -> new Command.DropElements(in.string());
            case MARK_DAMAGED -> new Command.MarkDamaged(in.string(), in.varint(), in.sequences(), in.bool());
            case EXECUTE ->
                new Command.Execute(
                        in.uuid(), in.sequence(), in.sequence(), in.sequences(), in.sequences(), ActionCodec.read(in));
            case BATCH, SHARED_BATCH ->
                new Command.Batch(in.uuid(), in.sequence(), in.sequence(), in.sequences(), in.sequences(), steps(in));
            default -> throw new IllegalArgumentException("unknown command code " + code);
        };
    }

    private static List<Command.Step> steps(ByteReader in) {
        long count = in.varint();
        if (count < 1 || count > in.remaining()) {
            throw new IllegalArgumentException("a batch of " + count + " steps");
        }
        return in.list(count, each -> step(each, count == 1));
    }

    private static Command.Step step(ByteReader in, boolean alone) {
        int code = in.u8();
        return switch (code) {
            case OFFERS -> new Command.Offers(in.string(), in.elements());
            case SINGLE -> single(ActionCodec.read(in), alone);
            default -> throw new IllegalArgumentException("unknown batch step code " + code);
        };
    }

    private static Command.Step single(Action action, boolean alone) {
        if (!(alone ? action.isShareable() : action.isBatchable())) {
            throw new IllegalArgumentException(action.getClass().getSimpleName() + " cannot be batched");
        }
        return new Command.Single(action);
    }
}
