package io.ngrid.benchmarks.peers.driver;

import io.ngrid.api.NGridClient;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.NodeMain;
import io.ngrid.client.Login;
import io.ngrid.client.NGridClients;

/** An application that uses one {@code ngrid-client} with default settings. */
public final class ClientMain {
    private ClientMain() {}

    /** Takes the comma-separated addresses of the servers. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        NGridClient client = NGridClients.connect(arguments[0], Login.of(NodeMain.GUEST, NodeMain.GUEST));
        new Driver()
                .withGrid(new NGridMain(client))
                .withQueues(name -> NodeMain.endpoint(client, name))
                .serve(loop, _ -> "");
    }
}
