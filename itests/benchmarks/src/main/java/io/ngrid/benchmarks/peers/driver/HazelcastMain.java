package io.ngrid.benchmarks.peers.driver;

import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.function.BiFunctionEx;
import com.hazelcast.map.IMap;
import io.ngrid.benchmarks.cluster.CommandLoop;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A Hazelcast member, and its application. Another member owns the counter and the lock. */
public final class HazelcastMain implements Grid {
    private static final String LOOPBACK = "127.0.0.1";

    private final IMap<String, byte[]> values;
    private final IMap<String, Long> counters;
    private final IMap<String, Long> locks;
    private final String remoteKey;

    private HazelcastMain(HazelcastInstance member) {
        values = member.getMap("values");
        counters = member.getMap("counters");
        locks = member.getMap("locks");
        remoteKey = await("the partitions are assigned")
                .atMost(Driver.START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> findRemoteKey(member), Objects::nonNull);
    }

    private static String findRemoteKey(HazelcastInstance member) {
        return IntStream.range(0, Keys.COUNT)
                .mapToObj(number -> "key-" + number)
                .filter(key -> !member.getPartitionService()
                        .getPartition(key)
                        .getOwner()
                        .localMember())
                .findFirst()
                .orElseThrow();
    }

    /** Takes its port, and the comma-separated addresses of all members. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        HazelcastInstance member = Hazelcast.newHazelcastInstance(
                config(Integer.parseInt(arguments[0]), List.of(arguments[1].split(","))));
        new Driver()
                .withGrid(new HazelcastMain(member))
                .serve(
                        loop,
                        words -> "Hazelcast "
                                + member.getCluster().getLocalMember().getVersion() + " with "
                                + member.getCluster().getMembers().size() + " members");
    }

    private static Config config(int port, List<String> members) {
        Config config = new Config()
                .setClusterName(HazelcastJob.CLUSTER)
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.logging.type", "slf4j")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", LOOPBACK)
                .setProperty("hazelcast.initial.min.cluster.size", String.valueOf(members.size()));
        config.getMapConfig("default").setBackupCount(1).setAsyncBackupCount(0).setReadBackupData(false);
        NetworkConfig network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(LOOPBACK);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(members);
        return config;
    }

    @Override
    public void put(String key, byte[] value) {
        values.put(key, value);
    }

    @Override
    public byte @Nullable [] get(String key) {
        return values.get(key);
    }

    @Override
    public long increment() {
        return Objects.requireNonNull(counters.merge(remoteKey, 1L, new Sum()));
    }

    @Override
    public AutoCloseable lock(int thread) {
        locks.lock(remoteKey);
        return () -> locks.unlock(remoteKey);
    }

    /** Runs on the key's owner, because it is serializable. */
    private static final class Sum implements BiFunctionEx<Long, Long, Long> {
        private static final long serialVersionUID = 1;

        @Override
        public Long applyEx(Long value, Long delta) {
            return value + delta;
        }
    }
}
