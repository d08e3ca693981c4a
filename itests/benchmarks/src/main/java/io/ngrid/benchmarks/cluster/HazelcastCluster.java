package io.ngrid.benchmarks.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Hazelcast, which keeps all data in memory on two nodes. The node that owns the queue counts as the leader. The queue
 * has no asynchronous offer.
 */
final class HazelcastCluster extends CollectionsCluster<HazelcastInstance> {
    HazelcastCluster(Path directory, int[] ports) {
        super(ports.length, number -> Hazelcast.newHazelcastInstance(config(ports, number)));
        HazelcastInstance owner = nodes().get(0);
        String name = "bench";
        while (!owner.getPartitionService().getPartition(name).getOwner().localMember()) {
            name += "-";
        }
        String queue = name;
        open(
                owner,
                node -> new CollectionsClient(node.getQueue(queue), node.getMap("bench"), element -> {
                    throw new UnsupportedOperationException("Hazelcast has no asynchronous offer");
                }));
    }

    private static Config config(int[] ports, int number) {
        Config config = new Config();
        config.setClusterName("bench");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.socket.bind.any", "false");
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(ports[number]).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig()
                .setEnabled(true)
                .setMembers(Arrays.stream(ports)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toList());
        return config;
    }

    @Override
    void stop(HazelcastInstance node) {
        node.shutdown();
    }
}
