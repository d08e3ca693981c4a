/**
 * The {@code kryo} codec. {@link io.ngrid.api.kryo.KryoCodec} selects the format, and {@code Level0Kryo} and
 * {@code Level1Kryo} each implement one. This package is internal: applications use {@link io.ngrid.api.Codecs#kryo}.
 */
@NullMarked
package io.ngrid.api.kryo;

import org.jspecify.annotations.NullMarked;
