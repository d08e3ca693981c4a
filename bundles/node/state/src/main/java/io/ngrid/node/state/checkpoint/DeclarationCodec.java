package io.ngrid.node.state.checkpoint;

import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.state.DeclarationRecords;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Encodes the records of declarations [Q57]: for the queues and then the maps, a block with their number, and one block for each. */
final class DeclarationCodec {
    private DeclarationCodec() {}

    static void write(DataOutput out, DeclarationRecords records) throws IOException {
        write(out, records.queues());
        write(out, records.maps());
    }

    private static void write(DataOutput out, Map<String, DeclarationRecord> records) throws IOException {
        Blocks.write(out, block -> block.varint(records.size()));
        for (var entry : records) {
            Blocks.write(out, block -> {
                block.string(entry._1);
                entry._2.write(block);
            });
        }
    }

    static DeclarationRecords read(DataInput in) throws IOException {
        return new DeclarationRecords(readRecords(in), readRecords(in));
    }

    private static Map<String, DeclarationRecord> readRecords(DataInput in) throws IOException {
        ByteReader header = Blocks.read(in);
        long count = header.varint();
        header.end();
        Map<String, DeclarationRecord> records = TreeMap.empty();
        for (long i = 0; i < count; i++) {
            ByteReader block = Blocks.read(in);
            records = records.put(block.string(), DeclarationRecord.read(block));
            block.end();
        }
        return records;
    }
}
