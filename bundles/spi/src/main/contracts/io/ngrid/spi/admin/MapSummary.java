package io.ngrid.spi.admin;

/**
 * The current figures of a map.
 *
 * @param ttlMillis the default time to live; 0 if there is none
 * @param memoryBytes the memory that counts against {@code maps.memory.max}
 */
public record MapSummary(
        String name, String keyCodec, String valueCodec, long size, long bytes, long ttlMillis, long memoryBytes) {}
