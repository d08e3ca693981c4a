package io.ngrid.jms.backlog;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the arguments, connects to both systems, and moves one queue after another. */
public final class MoveBacklog {
    private static final String USAGE =
            "usage: ngrid-move-backlog [--client DIRECTORY] [--resume] BROKER NODES QUEUE[=NEW_NAME]...";
    private static final String HELP = USAGE + """


            Moves the messages of queues from ActiveMQ or Artemis to NGrid. Stop their producers and consumers first.
            If it is interrupted, rerun it with --resume at any time. It keeps its state in the queue ngrid.backlog.

              --client DIRECTORY  reads with the broker's own client, from jars such as those in /opt/activemq/lib.
                                  Without it, the command uses AMQP, which is safe only for the messages of AMQP clients.
                                  The broker converts all others, and the command stops where that could lose one.
              --resume            deletes the originals of the messages that an interrupted run has copied
              BROKER              tcp://old-broker:61616 with --client, or else amqp://old-broker:5672
              NODES               NGrid's AMQP servers, such as amqp://node-1:5672,amqp://node-2:5672

            Each queue ends as "done" if the broker counts no message in it, as "not verified" if that count is
            unavailable, or as "INCOMPLETE". After a rehearsal, run ngrid:queue-purge ngrid.backlog.

            The logins are in the variables BROKER_USER, BROKER_PASSWORD, NGRID_USER and NGRID_PASSWORD.
            The status is 0 if all queues are done, 1 if a move has failed, 2 for invalid arguments, and 3 if the
            worst result is "not verified".""";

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
            System.exit(run(Arguments.parse(arguments)).exitStatus);
        } catch (IllegalArgumentException e) {
            Errors.print("ngrid-move-backlog: " + e.getMessage() + "\n" + USAGE);
            System.exit(2);
        } catch (JMSException | RuntimeException e) {
            Errors.print("ngrid-move-backlog: " + e.getMessage());
            System.exit(1);
        }
    }

    private static QueueMove.Outcome run(Arguments arguments) throws JMSException {
        Path client = arguments.client();
        Broker broker = client == null ? new AmqpBroker(arguments.broker()) : new OwnClient(client, arguments.broker());
        // Each send waits, so that an error names the message that NGrid has refused.
        String nodes = arguments.nodes() + (arguments.nodes().contains("?") ? "&" : "?") + "jms.forceSyncSend=true";
        NGridConnectionFactory factory = new NGridConnectionFactory(nodes);
        QueueMove.Outcome outcome = QueueMove.Outcome.DONE;
        try (Connection ngrid = connect("NGrid", "NGRID", "AMQP 1.0", factory::createConnection);
                Connection old = connect("the old broker", "BROKER", broker.protocol(), broker::connect)) {
            for (String queue : arguments.queues()) {
                String[] names = queue.split("=", -1);
                outcome = outcome.orWorse(
                        new QueueMove(broker, names[0], names[names.length - 1], arguments).run(old, ngrid));
            }
        }
        System.out.println("Check the old broker for scheduled messages: it delivers them only when they are due.");
        return outcome;
    }

    private interface Login {
        Connection open(@Nullable String user, @Nullable String password) throws JMSException;
    }

    private static Connection connect(String system, String variables, String protocol, Login login)
            throws JMSException {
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
                            : "Check its address, and that the port serves " + protocol + ".";
            throw new JMSException("Cannot connect to " + system + ": " + e.getMessage() + "\n  " + remedy);
        }
    }
}
