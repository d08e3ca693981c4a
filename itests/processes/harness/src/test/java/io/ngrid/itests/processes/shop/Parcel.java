package io.ngrid.itests.processes.shop;

/** An element that does not depend on Kryo. */
public record Parcel(String id) {}
