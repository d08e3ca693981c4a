package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMapCodec;
import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteReader;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Binary encoding of the stored parts of a fair queue's {@link Fairness}: a block with two turns, then the keys, their grants, and the shared slots. */
final class FairnessCodec {
    private static final int PACKED_MAPS = 3;

    private FairnessCodec() {}

    static void write(DataOutput out, Fairness fairness) throws IOException {
        Blocks.write(out, block -> {
            block.varint(fairness.rotation().lastTurn());
            block.varint(fairness.rotation().sharedTurn());
        });
        PackedMapCodec.write(out, fairness.rotation().keys());
        PackedMapCodec.write(out, fairness.grants().byKey());
        PackedMapCodec.write(out, fairness.slots().shared());
    }

    /** @param deliveries has the limits and the leases of the queue */
    static Fairness read(DataInput in, DeliveryState deliveries) throws IOException {
        ByteReader block = Blocks.read(in);
        long lastTurn = block.varint();
        long sharedTurn = block.varint();
        block.end();
        return deliveries
                .fairness()
                .withLoaded(
                        PackedMapCodec.read(in, Rotation.NONE.keys()),
                        lastTurn,
                        sharedTurn,
                        new KeyGrants(PackedMapCodec.read(in, KeyGrants.NONE.byKey())),
                        PackedMapCodec.read(in, KeySlots.NONE.shared()),
                        deliveries.records().leases());
    }

    static void skip(DataInput in) throws IOException {
        Blocks.read(in);
        for (int i = 0; i < PACKED_MAPS; i++) {
            PackedMapCodec.skip(in);
        }
    }
}
