package io.ngrid.benchmarks.peers.driver;

import io.ngrid.api.NGridClient;
import io.ngrid.benchmarks.cluster.CommandLoop;
import java.util.ArrayList;
import java.util.List;

/** Many clients in one process. A command is the number of clients to add, and the reply is the number of all that can serve. */
public final class IdleMain {
    private IdleMain() {}

    /** Takes the same arguments as {@link NGridJob}. */
    public static void main(String[] arguments) throws Exception {
        List<NGridClient> clients = new ArrayList<>();
        new CommandLoop().run(words -> {
            for (int missing = Integer.parseInt(words[0]); missing > 0; missing--) {
                NGridClient client = NGridJob.connect(arguments);
                clients.add(client);
                NGridJob.jobs(client).put("last", client.name()); // only a client that has written has a session
            }
            return String.valueOf(clients.stream().filter(NGridClient::canServe).count());
        });
        System.exit(0); // the cluster is discarded, so nothing needs closing
    }
}
