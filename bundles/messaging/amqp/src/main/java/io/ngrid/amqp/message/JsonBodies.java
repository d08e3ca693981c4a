package io.ngrid.amqp.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Checks that a body is valid for the codec {@code json}, which stores one JSON value other than null. Thread-safe. */
final class JsonBodies {
    /** The codec has the same limit. */
    private static final int MAX_NESTING = 1_000;

    private static final int POOLED_BUFFERS = 8;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            // The setting message.size.max limits all lengths.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_NESTING)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            // The default pool is thread-local and would retain this bundle's class loader.
            .recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFERS))
            .build();

    private JsonBodies() {}

    /** Returns the byte offset at which the parser has detected an error, or -1. The caller must have checked the encoding. */
    static int firstError(byte[] utf8) {
        // JSON's syntax is ASCII. With one character per byte, offsets count bytes, and Jackson accepts no other
        // encoding.
        try (JsonParser parser = FACTORY.createParser(new String(utf8, ISO_8859_1))) {
            return (int) Math.min(utf8.length, firstError(parser));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long firstError(JsonParser parser) throws IOException {
        try {
            JsonToken first = parser.nextToken();
            boolean isOneValue = first != null
                    && first != JsonToken.VALUE_NULL
                    && parser.skipChildren().nextToken() == null;
            return isOneValue ? -1 : Math.max(0, parser.currentTokenLocation().getCharOffset());
        } catch (JsonProcessingException e) {
            return Math.max(0, (e.getLocation() == null ? parser.currentLocation() : e.getLocation()).getCharOffset());
        }
    }
}
