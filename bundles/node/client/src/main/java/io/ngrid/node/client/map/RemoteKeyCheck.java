package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds a changed key class without a replica, in the first page of the leader's entries. A call that may block waits for that page. Any other
 * call only requests it, so the check applies from its arrival. It must not reference the codec. Thread-safe.
 */
final class RemoteKeyCheck implements KeyCheck {
    /** The page is read again while the map is in use, because another process may write keys with another version of their class. */
    static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The pause between the requests of calls that cannot block, while there is no page or it shows a mismatch. */
    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Query.MapPage firstPage;
    private final KeyRules rules;
    private final GridClient client;
    private final long timeoutNanos;
    private final LongSupplier clock;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong requestedNanos;
    private final AtomicReference<@Nullable Sample> latest = new AtomicReference<>();

    RemoteKeyCheck(String map, GridClient client, long timeoutNanos, LongSupplier clock) {
        this.firstPage = new Query.MapPage(map, null, KeyChecks.KEYS_PER_STEP);
        this.rules = new KeyRules(map);
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.clock = clock;
        this.requestedNanos = new AtomicLong(clock.getAsLong() - RETRY_NANOS);
    }

    @Override
    public boolean needsCurrentReplica() {
        Sample sample = latest.get();
        return sample == null || sample.mismatch != null;
    }

    /** Blocks for the page. */
    void read(ClusterCalls calls) {
        long request = requests.incrementAndGet();
        Answer.Page page = calls.read(Answer.Page.class, firstPage);
        requestedNanos.set(clock.getAsLong());
        keep(new Sample(request, page.keys()));
    }

    @Override
    public <K> void require(Codec<K> keys, K key, byte[] encoded, int level) {
        rules.requireStableClass(keys, key, encoded, level);
        requestIfDue();
        Sample sample = latest.get();
        String mismatch = sample == null ? null : sample.examine(keys);
        if (mismatch != null) {
            throw rules.mismatchRefusal(mismatch);
        }
    }

    /** Only a replica can find the other {@link KeySpellings}. */
    @Override
    public byte[] stored(Codec<?> keys, byte[] encoded, int level, Runnable awaitReplica) {
        return encoded;
    }

    /** A request that fails is repeated by a later call. The caller's own operation reports the failure. */
    private void requestIfDue() {
        long last = requestedNanos.get();
        long now = clock.getAsLong();
        if (now - last >= (needsCurrentReplica() ? RETRY_NANOS : REPEAT_NANOS)
                && requestedNanos.compareAndSet(last, now)) {
            long request = requests.incrementAndGet();
            var _ = client.read(firstPage, timeoutNanos).thenAccept(read -> {
                if (read.answer() instanceof Answer.Page page) {
                    keep(new Sample(request, page.keys()));
                }
            });
        }
    }

    private void keep(Sample sample) {
        latest.updateAndGet(known -> known == null || known.request < sample.request ? sample : known);
    }

    /** The keys of one page. The threads that use the map examine them, because decoding runs application code. */
    private final class Sample {
        final long request;
        private volatile List<byte[]> unexamined;
        volatile @Nullable String mismatch;

        Sample(long request, List<byte[]> keys) {
            this.request = request;
            this.unexamined = keys;
        }

        @Nullable
        String examine(Codec<?> keys) {
            if (!unexamined.isEmpty()) {
                examineOnce(keys);
            }
            return mismatch;
        }

        private synchronized void examineOnce(Codec<?> keys) {
            int level = client.keyLevel(firstPage.map());
            if (!unexamined.isEmpty() && level != GridClient.UNKNOWN) {
                mismatch = unexamined.stream()
                        .map(stored -> KeyRules.mismatch(keys, stored, level))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
                unexamined = List.of();
            }
        }
    }
}
