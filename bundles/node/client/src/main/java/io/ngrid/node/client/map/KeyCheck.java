package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;

/** Refuses the keys that could miss their entries in one map; see {@link KeyChecks}. Thread-safe. */
public interface KeyCheck {
    /** Accepts every key. */
    KeyCheck NONE = new KeyCheck() {
        @Override
        public boolean needsCurrentReplica() {
            return false;
        }

        @Override
        public <K> void require(Codec<K> keys, K key, byte[] encoded, int level) {}
    };

    /** Whether the next result depends on recent writes, so that a caller that may block should let the replica catch up first. */
    boolean needsCurrentReplica();

    /**
     * Checks a key before it is used. Runs the application's codec, but never contacts the cluster.
     *
     * @param keys the result of {@link Codec#forKeys}
     * @param level the feature level at which the key was encoded
     * @throws CodecException if an equal key can be stored with other bytes
     */
    <K> void require(Codec<K> keys, K key, byte[] encoded, int level);
}
