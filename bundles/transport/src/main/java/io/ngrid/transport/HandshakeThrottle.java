package io.ngrid.transport;

import java.net.InetAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Rate-limits addresses whose TLS handshakes are rejected. After a few consecutive rejections, an address is allowed
 * one connection per second until a handshake succeeds. Tracks a bounded number of addresses. I/O thread only.
 */
final class HandshakeThrottle {
    static final int FAILURES_BEFORE_THROTTLING = 3;
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final int MAX_ADDRESSES = 1024;

    private final Map<InetAddress, Failures> failing = new LinkedHashMap<>();
    private final LongAdder failures = new LongAdder();

    private static final class Failures {
        private int count;
        private long pauseEndNanos;
    }

    /** Whether a connection from an address may start its handshake now. */
    boolean admits(InetAddress address, long nowNanos) {
        Failures known = failing.get(address);
        if (known == null || known.count < FAILURES_BEFORE_THROTTLING) {
            return true;
        }
        if (nowNanos - known.pauseEndNanos < 0) {
            return false;
        }
        known.pauseEndNanos = nowNanos + PAUSE_NANOS;
        return true;
    }

    /** Records a failed handshake. Only rejections count toward throttling. */
    void failed(InetAddress address, boolean isRefused, long nowNanos) {
        failures.increment();
        if (!isRefused) {
            return;
        }
        Failures known = failing.remove(address);
        if (known == null) {
            known = new Failures();
        }
        known.count++;
        known.pauseEndNanos = nowNanos + PAUSE_NANOS;
        failing.put(address, known); // moves it to the end of the eviction order
        if (failing.size() > MAX_ADDRESSES) {
            Iterator<InetAddress> oldest = failing.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
    }

    void succeeded(InetAddress address) {
        failing.remove(address);
    }

    /** The number of failures since startup. Thread-safe. */
    long failures() {
        return failures.sum();
    }
}
