package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;

/** Keeps the keys of calls from missing their entries in one map; see {@link KeyChecks} and {@link RemoteKeyCheck}. Thread-safe. */
public interface KeyCheck {
    /** Accepts every key. */
    KeyCheck NONE = new KeyCheck() {
        @Override
        public boolean needsCurrentReplica() {
            return false;
        }

        @Override
        public <K> void require(Codec<K> keys, K key, byte[] encoded, int level) {}

        @Override
        public byte[] stored(Codec<?> keys, byte[] encoded, int level, Runnable awaitReplica) {
            return encoded;
        }
    };

    /** Whether the next result depends on recent writes, so that a caller that may block should let the replica catch up first. */
    boolean needsCurrentReplica();

    /**
     * Checks a key before it is used. Runs the application's codec, but never waits for the cluster.
     *
     * @param keys the result of {@link Codec#forKeys}
     * @param level the feature level at which the key was encoded
     * @throws CodecException if an equal key can be stored with other bytes
     */
    <K> void require(Codec<K> keys, K key, byte[] encoded, int level);

    /**
     * Returns the bytes under which the replica has a key. They differ from the encoded ones only if an older JDK has stored the key with
     * other digits; see {@link KeySpellings}. Runs the application's codec.
     *
     * @param awaitReplica runs before the replica is read, and only for a key that can have other digits
     */
    byte[] stored(Codec<?> keys, byte[] encoded, int level, Runnable awaitReplica);
}
