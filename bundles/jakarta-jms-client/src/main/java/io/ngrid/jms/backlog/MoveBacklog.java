package io.ngrid.jms.backlog;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.util.List;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.policy.JmsDefaultPrefetchPolicy;

/** Reads the arguments, connects to both systems, and moves one queue after another. */
public final class MoveBacklog {
    private static final String USAGE = "usage: ngrid-move-backlog BROKER NODES QUEUE[=NEW_NAME]...";
    private static final String HELP = USAGE + """


            Moves the messages of queues from ActiveMQ or Artemis to NGrid. Stop their producers and consumers first.
            If it is interrupted, rerun it at any time. It keeps its state in the queue ngrid.backlog.

              BROKER  the old broker's AMQP port, such as amqp://old-broker:5672
              NODES   NGrid's AMQP servers, such as amqp://node-1:5672,amqp://node-2:5672

            The logins are in the variables BROKER_USER, BROKER_PASSWORD, NGRID_USER and NGRID_PASSWORD.
            The status is 0 if all queues were moved, 1 if not, and 2 for invalid arguments.""";

    /** Both systems admit it once, so a run starts only when the previous one has released its messages. */
    private static final String CLIENT_ID = "ngrid-move-backlog";

    private MoveBacklog() {}

    public static void main(String[] args) {
        // The executable jar has no logger, and SLF4J would warn about that.
        System.getProperties().putIfAbsent("slf4j.internal.verbosity", "ERROR");
        List<String> arguments = List.of(args);
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.println(HELP);
            return;
        }
        try {
            System.exit(run(arguments) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println("ngrid-move-backlog: " + e.getMessage() + "\n" + USAGE);
            System.exit(2);
        } catch (JMSException e) {
            System.err.println("ngrid-move-backlog: " + e.getMessage());
            System.exit(1);
        }
    }

    private static boolean run(List<String> arguments) throws JMSException {
        List<String> queues = queues(arguments);
        JmsConnectionFactory oldFactory = new JmsConnectionFactory(arguments.get(0));
        // ActiveMQ would reorder prefetched messages after interruptions, and large ones would fill the memory.
        ((JmsDefaultPrefetchPolicy) oldFactory.getPrefetchPolicy()).setAll(0);
        oldFactory.setLocalMessageExpiry(false); // it would leave an expired message in the queue
        NGridConnectionFactory newFactory = new NGridConnectionFactory(arguments.get(1));
        boolean complete = true;
        try (Connection ngrid = connect("NGrid", "NGRID", newFactory::createConnection);
                JmsConnection broker =
                        (JmsConnection) connect("the old broker", "BROKER", oldFactory::createConnection)) {
            // Otherwise forwarded messages get the address prefixes of ActiveMQ.
            broker.setQueuePrefix(null);
            broker.setTopicPrefix(null);
            for (String queue : queues) {
                String[] names = queue.split("=", -1);
                complete &= new QueueMove(names[0], names[names.length - 1]).run(broker, ngrid);
            }
        }
        System.out.println("Check the old broker's counts: it hides messages that are scheduled or held by consumers.");
        return complete;
    }

    private static List<String> queues(List<String> arguments) {
        if (arguments.size() < 3) {
            throw new IllegalArgumentException("Name the old broker, NGrid's nodes and at least one queue.");
        } else if (!arguments.get(0).matches("amqps?://.+")) {
            // A failover address would repeat messages within a batch.
            throw new IllegalArgumentException("The old broker's address must start with amqp:// or amqps://.");
        }
        List<String> queues = arguments.subList(2, arguments.size());
        for (String queue : queues) {
            if (!queue.matches("[^=-][^=]*(=[^=]+)?")) {
                throw new IllegalArgumentException("'" + queue + "' is neither QUEUE nor QUEUE=NEW_NAME.");
            }
        }
        return queues;
    }

    private interface Login {
        Connection open(String user, String password) throws JMSException;
    }

    private static Connection connect(String system, String variables, Login login) throws JMSException {
        try {
            Connection connection =
                    login.open(System.getenv(variables + "_USER"), System.getenv(variables + "_PASSWORD"));
            connection.setClientID(CLIENT_ID);
            connection.start();
            return connection;
        } catch (JMSException e) {
            String remedy = e instanceof InvalidClientIDException
                    ? "Another run is connected, or both addresses name the same system. A lost run counts for up to a minute."
                    : e instanceof JMSSecurityException
                            ? "Check " + variables + "_USER and " + variables + "_PASSWORD."
                            : "Check its address, and that the port serves AMQP 1.0.";
            throw new JMSException("Cannot connect to " + system + ": " + e.getMessage() + "\n  " + remedy);
        }
    }
}
