package io.ngrid.api;

import java.util.List;

/** A codec that reports its classes under the names that the cluster has recorded for them. */
record RenamedCodec<T>(Codec<T> codec, List<String> names) implements Codec<T> {
    @Override
    public String name() {
        return codec.name();
    }

    @Override
    public List<String> registeredClassNames() {
        return names;
    }

    @Override
    public Codec<T> forClassNames(List<String> recorded) {
        return new RenamedCodec<>(codec.forClassNames(recorded), List.copyOf(recorded));
    }

    @Override
    public byte[] encode(T object) {
        return codec.encode(object);
    }

    @Override
    public byte[] encode(T object, int level) {
        return codec.encode(object, level);
    }

    @Override
    public Codec<T> forKeys() {
        return new RenamedCodec<>(codec.forKeys(), names);
    }

    @Override
    public boolean preservesPrefixes() {
        return codec.preservesPrefixes();
    }

    @Override
    public T decode(byte[] bytes) {
        return codec.decode(bytes);
    }

    @Override
    public ValueUpdate<T> decodeForUpdate(byte[] bytes) {
        return codec.decodeForUpdate(bytes);
    }
}
