package io.ngrid.node.state.checkpoint;

import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Binary encoding of the locks, one block of {@link StateCodec} each. */
final class LockCodec {
    private LockCodec() {}

    static void write(DataOutput out, Locks locks) throws IOException {
        for (var named : locks.byName()) {
            LockState lock = named._2;
            Blocks.write(out, block -> {
                block.string(named._1);
                block.varint(lock.token());
                block.uuid(lock.holder());
                block.string(lock.node());
                block.string(lock.owner());
                block.varint(lock.leaseNanos());
                block.varint(lock.deadline());
                if (!lock.queue().isEmpty()) { // only from level 12
                    block.bool(lock.broken());
                    block.strings(lock.queue().nodes());
                    block.varint(lock.queue().reservedUntil());
                } else if (lock.broken()) { // omitted otherwise, so that releases below level 10 can read the block
                    block.bool(true);
                }
            });
        }
    }

    static Locks read(DataInput in, long count, long lastToken) throws IOException {
        Locks locks = Locks.NONE.raised(lastToken);
        for (long i = 0; i < count; i++) {
            ByteReader block = Blocks.read(in);
            locks = locks.with(
                    block.string(),
                    new LockState(
                            block.varint(),
                            block.uuid(),
                            block.string(),
                            block.string(),
                            block.varint(),
                            block.varint(),
                            block.remaining() > 0 && block.bool(),
                            block.remaining() > 0 ? new LockQueue(block.strings(), block.varint()) : LockQueue.EMPTY));
            block.end();
        }
        return locks;
    }
}
