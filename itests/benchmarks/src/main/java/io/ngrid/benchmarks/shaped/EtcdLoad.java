package io.ngrid.benchmarks.shaped;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.peers.driver.EtcdMain;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** An application that puts ascending keys into the etcd server on its host. */
public final class EtcdLoad extends OpenLoop {
    private final String url;
    private final Client client;
    private long nextKey;

    private EtcdLoad(String url) {
        this.url = url;
        // A retry would replicate the value again, and so add to the offered load.
        this.client = Client.builder().endpoints(url).retryMaxAttempts(0).build();
    }

    /** Takes the URLs of the servers. */
    public static void main(String[] urls) throws Exception {
        CommandLoop loop = new CommandLoop();
        EtcdLoad load = new EtcdLoad(urls[Hosts.LEADER]);
        await().forever().ignoreExceptions().until(() -> load.takeLeadership(urls)); // the parent limits the time
        load.serve(loop);
    }

    private boolean takeLeadership(String[] urls) throws Exception {
        try (Client leader =
                Client.builder().endpoints(EtcdMain.findLeader(urls)).build()) {
            leader.getMaintenanceClient()
                    .moveLeader(status().getHeader().getMemberId())
                    .get();
        }
        return leads();
    }

    private StatusResponse status() throws Exception {
        return client.getMaintenanceClient().statusMember(url).get();
    }

    @Override
    CompletableFuture<?> write(byte[] element) {
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(nextKey++).array();
        return client.getKVClient()
                .put(ByteSequence.from(key), ByteSequence.from(UnsafeByteOperations.unsafeWrap(element)));
    }

    @Override
    boolean isRefusal(Throwable failure) {
        return Stream.of("too many requests", "proposal dropped", "no leader").anyMatch(failure.toString()::contains);
    }

    @Override
    long epoch() throws Exception {
        return status().getRaftTerm();
    }

    @Override
    boolean leads() throws Exception {
        StatusResponse status = status();
        return status.getLeader() == status.getHeader().getMemberId();
    }

    @Override
    String version() throws Exception {
        return "etcd " + status().getVersion();
    }
}
