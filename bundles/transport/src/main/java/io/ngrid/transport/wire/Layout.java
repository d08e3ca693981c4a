package io.ngrid.transport.wire;

/**
 * The body layout of one frame type. Fields may only be appended, with a new version.
 *
 * @param <F> the type that it encodes
 */
interface Layout<F> {
    int DEFAULT_SIZE_HINT = 256;

    /** Writes all fields, version first. */
    void write(F value, BodyWriter out);

    /**
     * Reads the known fields.
     *
     * @throws FrameException if they are missing
     */
    F read(BodyReader in);

    /** Estimates how many bytes {@link #write} will write. */
    default int sizeHint(F value) {
        return DEFAULT_SIZE_HINT;
    }
}
