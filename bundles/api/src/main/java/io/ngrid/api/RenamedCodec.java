package io.ngrid.api;

import java.util.List;

/** A codec whose classes the cluster knows by other names. */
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
    public T decode(byte[] bytes) {
        return codec.decode(bytes);
    }
}
