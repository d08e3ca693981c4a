package io.ngrid.node.client.remote;

/** A minor release, which determines the frames, requests and results of its clients [K7]. */
public record Release(int major, int minor) {
    public static final Release CURRENT = new Release(1, 13);

    /** Whether a server of this release serves a client of another: its own, and the previous one. */
    public boolean serves(Release client) {
        return client.major == major && (client.minor == minor || client.minor == minor - 1);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
