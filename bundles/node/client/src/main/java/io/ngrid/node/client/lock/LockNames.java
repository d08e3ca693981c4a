package io.ngrid.node.client.lock;

import io.ngrid.api.Names;

/** The rules for lock names that are not {@linkplain Names#isSimple simple}. */
final class LockNames {
    private LockNames() {}

    /** Quotes a name that could be read as further fields of a log line. */
    static String inLog(String name) {
        return Names.isSimple(name) ? name : '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
