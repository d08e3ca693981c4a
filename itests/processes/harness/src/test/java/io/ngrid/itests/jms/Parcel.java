package io.ngrid.itests.jms;

import java.io.Serializable;

/** A class that only the application's bundle can load. */
public record Parcel(String content) implements Serializable {}
