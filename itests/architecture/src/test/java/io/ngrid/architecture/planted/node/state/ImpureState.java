package io.ngrid.architecture.planted.node.state;

import java.io.DataInput;
import java.io.File;
import java.io.IOException;

/** A state machine that depends on the clock and on a file. */
public final class ImpureState {
    private ImpureState() {}

    static boolean isExpired(DataInput in) throws IOException {
        return in.readLong() < System.currentTimeMillis();
    }

    static boolean exists(String name) {
        return new File(name).exists();
    }
}
