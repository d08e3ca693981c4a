package io.ngrid.api;

/** The identity that a peer's certificate must contain, in addition to being issued by a trusted authority. */
public enum TlsVerify {
    /** The peer's address: both the {@code host} that it advertises and the address that was used to connect to it. */
    ADDRESS,
    /** The peer's node ID, as the common name (CN). */
    NODE_ID
}
