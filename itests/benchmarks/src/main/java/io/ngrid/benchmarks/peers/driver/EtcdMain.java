package io.ngrid.benchmarks.peers.driver;

import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.ngrid.benchmarks.cluster.CommandLoop;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An application that is connected to etcd's leader, or to all servers, over which jetcd spreads its calls. */
public final class EtcdMain implements Grid {
    /** The argument that makes the client use all servers. */
    public static final String ALL = "all";

    private static final ByteSequence COUNTER = bytes("counter");
    private static final ByteSequence LOCK = bytes("lock");
    private static final Duration LEASE = Duration.ofDays(1);

    private final Client client;
    private final KV values;

    /** One per thread, because a lease identifies the holder of a lock. */
    private final long[] leases = new long[Row.MAX_THREADS];

    private EtcdMain(Client client) throws Exception {
        this.client = client;
        this.values = client.getKVClient();
        for (int thread = 0; thread < leases.length; thread++) {
            leases[thread] =
                    client.getLeaseClient().grant(LEASE.toSeconds()).get().getID();
        }
    }

    /** Takes the comma-separated URLs of the servers, and {@link #ALL} or any other word. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        String leader = await("etcd has a leader")
                .atMost(Driver.START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> findLeader(arguments[0].split(",")), Objects::nonNull);
        String endpoints = arguments[1].equals(ALL) ? arguments[0] : leader;
        Client client = Client.builder().endpoints(endpoints.split(",")).build();
        String version = status(client, leader).getVersion();
        new Driver()
                .withGrid(new EtcdMain(client))
                .serve(
                        loop,
                        words -> "etcd " + version + " in term "
                                + client.getKVClient()
                                        .get(COUNTER)
                                        .get()
                                        .getHeader()
                                        .getRaftTerm());
    }

    /** Returns the URL of the leader, and fails if there is none. */
    public static String findLeader(String[] urls) throws Exception {
        try (Client any = Client.builder().endpoints(urls).build()) {
            for (String url : urls) {
                StatusResponse status = status(any, url);
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    return url;
                }
            }
        }
        throw new IllegalStateException("no server is the leader");
    }

    private static StatusResponse status(Client client, String url) throws Exception {
        return client.getMaintenanceClient().statusMember(url).get();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    @Override
    public void put(String key, byte[] value) throws Exception {
        values.put(bytes(key), ByteSequence.from(value)).get();
    }

    @Override
    public byte @Nullable [] get(String key) throws Exception {
        KeyValue entry = find(bytes(key));
        return entry == null ? null : entry.getValue().getBytes();
    }

    private @Nullable KeyValue find(ByteSequence key) throws Exception {
        List<KeyValue> found = values.get(key).get().getKvs();
        return found.isEmpty() ? null : found.get(0);
    }

    /** A compare-and-set, because etcd cannot add. The threads take turns, or else most attempts would fail. */
    @Override
    public synchronized long increment() throws Exception {
        while (true) {
            KeyValue entry = find(COUNTER);
            long next = entry == null ? 1 : Long.parseLong(entry.getValue().toString(StandardCharsets.UTF_8)) + 1;
            Cmp unchanged =
                    new Cmp(COUNTER, Cmp.Op.EQUAL, CmpTarget.modRevision(entry == null ? 0 : entry.getModRevision()));
            Op write = Op.put(COUNTER, bytes(Long.toString(next)), PutOption.DEFAULT);
            if (values.txn().If(unchanged).Then(write).commit().get().isSucceeded()) {
                return next;
            }
        }
    }

    @Override
    public AutoCloseable lock(int thread) throws Exception {
        ByteSequence key =
                client.getLockClient().lock(LOCK, leases[thread]).get().getKey();
        return () -> client.getLockClient().unlock(key).get();
    }
}
