package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Records what Qpid JMS sends to a server. */
final class Conversation {
    /** The last character of this text in the destinations' names can be replaced, so that replays do not meet. */
    static final String NAME = "fuzzed-0";

    /** What a client does with its session. */
    interface Script {
        void run(Session session) throws JMSException;
    }

    private Conversation() {}

    static List<List<byte[]>> recordAll(AmqpCluster cluster) throws Exception {
        long wait = Timeouts.HANG.toMillis();
        return List.of(
                record(cluster, Session.CLIENT_ACKNOWLEDGE, session -> {
                    var queue = session.createQueue("queue-" + NAME);
                    var message = session.createMapMessage();
                    message.setString("item", "tea");
                    message.setIntProperty("amount", 3);
                    message.setStringProperty("JMSXGroupID", "group");
                    session.createProducer(queue).send(message, DeliveryMode.PERSISTENT, 7, wait);
                    session.createBrowser(queue).getEnumeration().nextElement();
                    var consumer = session.createConsumer(queue, "amount > 1 AND JMSXGroupID LIKE 'g%'");
                    consumer.receive(wait).acknowledge();
                    consumer.close();
                }),
                record(cluster, Session.SESSION_TRANSACTED, session -> {
                    var queue = session.createQueue("transacted/" + NAME);
                    session.createProducer(null).send(queue, session.createTextMessage("text"));
                    session.commit();
                    session.createConsumer(queue).receive(wait);
                    session.commit();
                }),
                record(cluster, Session.AUTO_ACKNOWLEDGE, session -> {
                    var topic = session.createTopic("topic-" + NAME);
                    var subscriber = session.createSharedDurableConsumer(topic, NAME, "kind IS NULL");
                    var message = session.createTextMessage("text");
                    message.setJMSReplyTo(session.createTemporaryQueue());
                    session.createProducer(topic).send(message);
                    subscriber.receive(wait);
                    subscriber.close();
                    session.unsubscribe(NAME);
                }));
    }

    /** Returns the protocol headers and the frames. */
    private static List<byte[]> record(AmqpCluster cluster, int mode, Script script) throws Exception {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket server = new Socket(InetAddress.getLoopbackAddress(), cluster.port(1))) {
            FutureTask<Boolean> application = new FutureTask<>(() -> {
                try (var jms = cluster.jms("amqp://127.0.0.1:" + proxy.getLocalPort(), AmqpCluster.USER)) {
                    script.run(jms.createSession(mode));
                }
                return true;
            });
            new Thread(application).start();
            try (Socket client = proxy.accept()) {
                Thread up = copy(client, server, sent);
                var _ = copy(server, client, new ByteArrayOutputStream());
                application.get();
                up.join();
            }
        }
        List<byte[]> frames = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(sent.toByteArray());
        while (bytes.hasRemaining()) {
            byte[] frame = new byte[bytes.get(bytes.position()) == 'A' ? 8 : bytes.getInt(bytes.position())];
            bytes.get(frame);
            frames.add(frame);
        }
        return frames;
    }

    private static Thread copy(Socket from, Socket to, ByteArrayOutputStream record) {
        Thread thread = new Thread(() -> {
            byte[] buffer = new byte[4_096];
            try {
                to.setTcpNoDelay(true);
                for (int n = from.getInputStream().read(buffer);
                        n > 0;
                        n = from.getInputStream().read(buffer)) {
                    record.write(buffer, 0, n);
                    to.getOutputStream().write(buffer, 0, n);
                }
            } catch (IOException e) {
                // The conversation has ended.
            }
        });
        thread.start();
        return thread;
    }
}
