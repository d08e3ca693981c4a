package io.ngrid.contracts;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.testing.TestNode;
import java.time.Duration;

/** One {@link Handle} on one node. */
interface Subject {
    NGridNode node();

    /** Restarts the node without waiting for its cluster. Objects must then be opened again. */
    void restart();

    /** Lets a minute pass, if the cluster's time stands still otherwise. */
    default void letTimePass() {}

    default <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return node().queue(settings, codec);
    }

    default DistributedQueue<String> queue(String name) {
        return queue(QueueSettings.of(name, "string"), Codecs.string());
    }

    default DistributedTopic<String> topic(String name) {
        return node().topic(name, Codecs.string());
    }

    default <V> DistributedMap<String, V> map(String name, Codec<V> values) {
        return node().map(name, Codecs.string(), values);
    }

    static Subject of(TestNode test) {
        return new Subject() {
            @Override
            public NGridNode node() {
                return test.node();
            }

            @Override
            public void restart() {
                test.restart();
            }

            @Override
            public void letTimePass() {
                test.advance(Duration.ofMinutes(1));
            }
        };
    }
}
