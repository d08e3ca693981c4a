package io.ngrid.node.loop.leader;

import java.util.List;
import java.util.function.Consumer;

/** Fetches the bodies of a response that this node has failed to read [D6]. Event loop only. */
@FunctionalInterface
public interface BodyRepair {

    /** @param done receives, in a later task, the bodies that no reachable member has. If there are none, the read should be repeated */
    void fetch(long queue, List<Long> sequences, Consumer<List<Long>> done);
}
