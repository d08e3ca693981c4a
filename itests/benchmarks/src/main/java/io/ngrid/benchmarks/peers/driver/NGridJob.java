package io.ngrid.benchmarks.peers.driver;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridClient;
import io.ngrid.api.SharedMap;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.NodeMain;
import io.ngrid.client.ClientConfig;
import io.ngrid.client.Login;
import io.ngrid.client.NGridClients;
import java.nio.file.Path;

/** A one-off job, which is ready after one write. It answers any command with whether the map has its value. It needs only the client's jars. */
public final class NGridJob {
    private NGridJob() {}

    /** Takes the comma-separated addresses of the servers, and the file of the trusted certificates. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        try (NGridClient client = connect(arguments)) {
            SharedMap<String, String> jobs = jobs(client);
            String value = Long.toString(System.nanoTime());
            jobs.put("last", value);
            loop.run(_ -> String.valueOf(value.equals(jobs.get("last"))));
        }
    }

    /** Connects with TLS, from the arguments of {@link #main}. */
    static NGridClient connect(String[] arguments) {
        return NGridClients.connect(ClientConfig.builder()
                .addresses(arguments[0])
                .login(Login.of(NodeMain.GUEST, NodeMain.GUEST))
                .tlsTrusted(Path.of(arguments[1]))
                .build());
    }

    static SharedMap<String, String> jobs(NGridClient client) {
        return client.map("jobs", Codecs.string(), Codecs.string());
    }
}
