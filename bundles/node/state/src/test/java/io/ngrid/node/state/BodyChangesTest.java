package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Slice;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.FrozenBodies;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyChangesTest {
    private final List<String> calls = new ArrayList<>();

    @Test
    void copiesOfSeveralPublicationsAreStoredWithOneCallPerSubscription() {
        byte[] entry = new byte[3];
        List<BodyChange> changes = new ArrayList<>();
        for (int sequence = 1; sequence <= 3; sequence++) {
            Slice body = new Slice(entry, sequence - 1, sequence);
            changes.add(new BodyChange.Put(7, sequence, body));
            if (sequence > 1) { // queue 8 drops its oldest element
                changes.add(new BodyChange.Release(8, sequence - 1, sequence - 1));
            }
            changes.add(new BodyChange.Put(8, sequence, body));
        }
        BodyChanges.apply(changes, new RecordedBodies());

        assertThat(calls).containsExactly("put 7: 1-3", "put 8: 1-3", "release 8: 1-2");
    }

    private final class RecordedBodies implements Bodies {
        @Override
        public void put(long queue, long sequence, byte[] body) {
            calls.add("put " + queue + ": " + sequence);
        }

        @Override
        public void put(long queue, long first, byte[] data, int[] starts, int[] ends) {
            calls.add("put " + queue + ": " + first + "-" + (first + starts.length - 1));
        }

        @Override
        public void release(long queue, long first, long last) {
            calls.add("release " + queue + ": " + first + "-" + last);
        }

        @Override
        public byte[] read(long queue, long sequence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean inMemory(long queue, long sequence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FrozenBodies freeze(long index, long epoch, long time) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long memoryBytes() {
            throw new UnsupportedOperationException();
        }
    }
}
