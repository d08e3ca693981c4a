package io.ngrid.benchmarks.peers.driver;

import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.Endpoint;
import io.ngrid.benchmarks.processes.node.JmsEndpoint;
import io.ngrid.benchmarks.processes.node.NodeMain;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;

/** An application that uses NGrid's JMS factory with default options. */
public final class JmsMain {
    private JmsMain() {}

    /** Takes the comma-separated addresses of the servers. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        ConnectionFactory factory = new NGridConnectionFactory(arguments[0], NodeMain.GUEST, NodeMain.GUEST);
        new Driver().withQueues(name -> open(factory, name)).serve(loop, words -> "");
    }

    private static Endpoint open(ConnectionFactory factory, String name) {
        try {
            return new JmsEndpoint(factory, name);
        } catch (JMSException e) {
            throw new IllegalStateException("cannot open " + name, e);
        }
    }
}
