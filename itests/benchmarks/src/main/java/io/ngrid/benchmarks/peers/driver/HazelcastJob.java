package io.ngrid.benchmarks.peers.driver;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.ngrid.benchmarks.cluster.CommandLoop;

/** The counterpart of {@link NGridJob}, with Hazelcast's client. It needs only Hazelcast's jar. */
public final class HazelcastJob {
    static final String CLUSTER = "bench";

    private HazelcastJob() {}

    /** Takes the comma-separated addresses of all members. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        ClientConfig config = new ClientConfig()
                .setClusterName(CLUSTER)
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.logging.type", "none"); // NGrid's job has no logger either
        config.getNetworkConfig()
                .addAddress(arguments[0].split(","))
                .getAutoDetectionConfig()
                .setEnabled(false);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        IMap<String, String> jobs = client.getMap("jobs");
        String value = Long.toString(System.nanoTime());
        jobs.put("last", value);
        loop.run(_ -> String.valueOf(value.equals(jobs.get("last"))));
        client.shutdown();
    }
}
