package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.util.stream.IntStream;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Data;

/** Handles serialized Java objects without loading or instantiating their classes. */
final class ObjectBodies {
    private ObjectBodies() {}

    /** @param serialized empty for a message without an object */
    static Message toMessage(byte[] serialized, Session ngrid) throws JMSException {
        JmsMessage message = (JmsMessage) ngrid.createObjectMessage();
        if (serialized.length > 0) {
            QpidMessageAccess.setBody(message, new Data(new Binary(serialized)));
        }
        return message;
    }

    /** When it converts a compressed object to AMQP, ActiveMQ takes the first byte 0xFF for the end. */
    static boolean hasFalseEnd(byte[] serialized) {
        return IntStream.range(0, serialized.length).anyMatch(i -> serialized[i] == (byte) 0xFF);
    }

    /** Returns whether an object may have been cut at its {@linkplain #hasFalseEnd false end}. */
    static boolean mayBeCutShort(byte[] serialized) {
        if (hasFalseEnd(serialized)) {
            return false;
        }
        try (ObjectInputStream stream = new Skipping(serialized)) {
            stream.readObject();
            return false;
        } catch (ClassNotFoundException e) {
            return false; // the stream reports this only after it has skipped the whole object
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return true;
        }
    }

    /** Knows only arrays of primitives, which it could not skip otherwise. */
    private static final class Skipping extends ObjectInputStream {
        Skipping(byte[] serialized) throws IOException {
            super(new ByteArrayInputStream(serialized));
            setObjectInputFilter(ObjectInputFilter.Config.createFilter("maxarray=" + serialized.length));
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
            if (description.getName().matches("\\[[BCDFIJSZ]")) {
                return Class.forName(description.getName());
            }
            throw new ClassNotFoundException(description.getName());
        }

        @Override
        protected Class<?> resolveProxyClass(String[] interfaces) throws ClassNotFoundException {
            throw new ClassNotFoundException("a proxy");
        }
    }
}
