package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.PackedBodies;
import io.ngrid.node.state.BodyChange.Put;
import io.ngrid.node.state.BodyChange.PutAll;
import io.ngrid.node.state.BodyChange.Release;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyChangeTest {
    @Test
    void mergesOnlyAdjacentChangesOfOneQueue() {
        byte[] small = {1, 2};
        Put large = new Put(1, 7, new byte[5_000]);
        Put otherQueue = new Put(2, 8, small);
        assertThat(BodyChange.merged(List.of(
                        new Put(1, 5, small),
                        new Put(1, 6, small),
                        large,
                        otherQueue,
                        new Release(1, 1, 2),
                        new Release(1, 3, 3),
                        new Release(1, 5, 5),
                        new Release(2, 6, 6))))
                .containsExactly(
                        new PutAll(1, 5, PackedBodies.of(List.of(small, small))),
                        large,
                        otherQueue,
                        new Release(1, 1, 3),
                        new Release(1, 5, 5),
                        new Release(2, 6, 6));
    }
}
