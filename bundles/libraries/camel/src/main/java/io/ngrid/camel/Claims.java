package io.ngrid.camel;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.camel.Exchange;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/** The IDs that one repository is processing. Each is a held entry in the map of the IDs, so it ends with this process. Thread-safe. */
final class Claims {
    static final Duration LEASE = Duration.ofSeconds(10);

    /** A hold replaces any value, so a conditional write reserves the key first. The reservation must outlast the timeout of the hold. */
    static final Duration RESERVATION = Duration.ofSeconds(30);

    private static final String PREFIX = "claimed ";

    /** @param owner null for a poll */
    record Claim(HeldEntry<String> entry, @Nullable Owner owner) {}

    /** The exchange that has made a claim, and the latest pass that has run under it. */
    record Owner(String exchangeId, @Nullable UnitOfWork work, AtomicReference<Passes.Pass> pass) {
        /** Whether the claim lasts until that exchange has ended, which therefore cannot wait for it. */
        boolean includes(Exchange exchange) {
            return exchangeId.equals(exchange.getExchangeId())
                    || (work != null && work.equals(exchange.getUnitOfWork()));
        }
    }

    private final DistributedMap<String, String> ids;
    private final Map<String, Claim> held = new ConcurrentHashMap<>();

    Claims(DistributedMap<String, String> ids) {
        this.ids = ids;
    }

    /** Every value other than a claim stands for a completed ID, including all that release 1.11.0 has stored. */
    static boolean isCompleted(@Nullable String value) {
        return value != null && !value.startsWith(PREFIX);
    }

    /** Returns null if the key is present. After an exception, any reservation expires. */
    @Nullable
    Claim tryClaim(String key, @Nullable Owner owner) {
        String value = PREFIX + UUID.randomUUID();
        if (!insert(ids, key, value, Expiry.after(RESERVATION))) {
            return null;
        }
        Claim claim = new Claim(ids.hold(key, value, LEASE), owner);
        Claim lost = held.put(key, claim);
        if (lost != null) {
            lost.entry().close();
        }
        return claim;
    }

    /** Stores a value if the key is absent. The value must be unique, so that a second attempt finds out whether the first one has stored it. */
    static boolean insert(DistributedMap<String, String> ids, String key, String value, Expiry expiry) {
        String existing;
        try {
            existing = ids.putIfAbsent(key, value, expiry);
        } catch (OutcomeUnknownException unknown) {
            try {
                existing = ids.putIfAbsent(key, value, expiry);
            } catch (RuntimeException e) {
                unknown.addSuppressed(e);
                throw unknown;
            }
        }
        return existing == null || existing.equals(value);
    }

    @Nullable
    Claim get(String key) {
        return held.get(key);
    }

    @Nullable
    Owner owner(String key) {
        Claim claim = held.get(key);
        return claim == null ? null : claim.owner();
    }

    /** Ends a claim, and removes its entry unless that was replaced. In an outage, the entry expires instead. Returns whether there was a claim. */
    boolean release(String key, @Nullable Claim claim) {
        if (claim == null || !held.remove(key, claim)) {
            return false;
        }
        claim.entry().close();
        return true;
    }
}
