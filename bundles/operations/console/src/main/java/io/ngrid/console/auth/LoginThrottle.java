package io.ngrid.console.auth;

import io.ngrid.api.Printable;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Slows password guessing. Failures are counted for each user at an address, so that a guesser does not lock out others,
 * and more generously for the address as a whole. A successful login resets nothing.
 */
final class LoginThrottle {
    static final int MAX_TRACKED = 4_096;

    private final Budget perUser = new Budget(5, 10_000);
    private final Budget perAddress = new Budget(50, 1_000);
    private final LongSupplier millis;

    LoginThrottle(LongSupplier millis) {
        this.millis = millis;
    }

    /** Returns how long the next attempt must wait; 0 if it is allowed. */
    synchronized long waitMillis(String address, String user) {
        long now = millis.getAsLong();
        return Math.max(perUser.waitMillis(key(address, user), now), perAddress.waitMillis(address, now));
    }

    synchronized void failed(String address, String user) {
        long now = millis.getAsLong();
        perUser.spend(key(address, user), now);
        perAddress.spend(address, now);
    }

    /** Directories such as LDAP ignore case and surrounding spaces. */
    private static String key(String address, String user) {
        return address + " " + Printable.value(user.strip().toLowerCase(Locale.ROOT));
    }

    /** A token bucket for each key, stored as the time at which it is full again. Concurrent failures can overdraw it. */
    private static final class Budget {
        private final SequencedMap<String, Long> fullAt = new LinkedHashMap<>(16, 0.75f, true);
        private final int burst;
        private final long refillMillis;

        Budget(int burst, long refillMillis) {
            this.burst = burst;
            this.refillMillis = refillMillis;
        }

        long waitMillis(String key, long now) {
            return Math.max(0, fullAt.getOrDefault(key, now) - now - (burst - 1) * refillMillis);
        }

        void spend(String key, long now) {
            fullAt.put(key, Math.max(now, fullAt.getOrDefault(key, now)) + refillMillis);
            if (fullAt.size() > MAX_TRACKED) {
                fullAt.pollFirstEntry();
            }
        }
    }
}
