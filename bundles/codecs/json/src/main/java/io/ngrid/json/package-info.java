/**
 * The codec {@code json}. Plain Java starts with {@link io.ngrid.json.JsonCodecs}. In OSGi the codec is a service and
 * this package is not exported, so updating the bundle restarts no consumer.
 */
@NullMarked
package io.ngrid.json;

import org.jspecify.annotations.NullMarked;
