package io.ngrid.transport.wire;

import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** A body that is still at version 1: the version byte, followed by fields that are always present. */
record SimpleLayout<F>(BiConsumer<F, BodyWriter> writer, Function<BodyReader, F> reader, ToIntFunction<F> size)
        implements Layout<F> {
    SimpleLayout(BiConsumer<F, BodyWriter> writer, Function<BodyReader, F> reader) {
        this(writer, reader, value -> DEFAULT_SIZE_HINT);
    }

    @Override
    public void write(F value, BodyWriter out) {
        writer.accept(value, out.u8(1));
    }

    @Override
    public F read(BodyReader in) {
        in.version();
        return reader.apply(in);
    }

    @Override
    public int sizeHint(F value) {
        return size.applyAsInt(value);
    }
}
