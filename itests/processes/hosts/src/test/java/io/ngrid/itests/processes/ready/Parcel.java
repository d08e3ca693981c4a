package io.ngrid.itests.processes.ready;

/** An element type that only the test's bundle contains. */
public record Parcel(String recipient) {}
