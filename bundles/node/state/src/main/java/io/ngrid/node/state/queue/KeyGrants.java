package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.spi.settings.DeliveryRate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of {@code key.rate} for each ordering key whose last grant still has an effect [Q59]. Immutable.
 *
 * @param byKey by the {@linkplain OrderingKeys#spread spread} hash
 */
record KeyGrants(PackedMap<Grants> byKey) {
    static final KeyGrants NONE = new KeyGrants(new PackedMap<>(new Layout()));

    private static final long SECOND = 1_000_000_000;

    Grants of(long key) {
        return Objects.requireNonNullElse(byKey.get(OrderingKeys.spread(key)), Grants.NONE);
    }

    KeyGrants granted(long key, DeliveryRate rate, long now) {
        return new KeyGrants(byKey.with(OrderingKeys.spread(key), of(key).after(rate, 1, now, true)));
    }

    /** When the oldest grant is forgotten. It is a whole second, so that one tick serves many keys. */
    long deadline(@Nullable DeliveryRate rate) {
        return rate == null || byKey.isEmpty()
                ? DeliveryRecord.NO_DEADLINE
                : (Grants.end(rate, byKey.aggregate()) / SECOND + 1) * SECOND;
    }

    /** Forgets up to {@code limit} grants that have no effect any more. */
    KeyGrants withoutEnded(DeliveryRate rate, long now, int limit) {
        PackedMap<Grants> rest = byKey;
        long latest = now - Grants.end(rate, 0);
        for (Node<Grants> next = rest.ceiling(Long.MIN_VALUE, latest);
                next != null && byKey.size() - rest.size() < limit;
                next = rest.ceiling(next.key, latest)) {
            rest = rest.without(next.key);
        }
        return new KeyGrants(rest);
    }

    /** Checkpoints contain it, so the fields must not change. */
    private static final class Layout implements RowLayout<Grants> {
        @Override
        public Aggregator<Grants> aggregator() {
            return Aggregator.min(Grants::place);
        }

        @Override
        public int fields() {
            return 1;
        }

        @Override
        public void write(Grants grants, Writer row) {
            row.number(grants.lateness());
        }

        @Override
        public Grants read(long place, long secondary, Reader row) {
            return new Grants(place, row.number());
        }

        @Override
        public long bytes(Grants grants) {
            return 32;
        }

        @Override
        public int maxRecent() {
            return PackedMap.MAX_RECENT_IF_SCATTERED;
        }
    }
}
