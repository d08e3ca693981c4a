package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.provider.amqp.AmqpConnection;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsMessageFacade;
import org.apache.qpid.proton.amqp.messaging.Section;

/** Encodes and decodes messages through private members of Qpid JMS. This jar contains that library, so its version is known. */
final class QpidMessageAccess {
    private QpidMessageAccess() {}

    static void setBody(JmsMessage message, Section body) {
        try {
            method("setBody", Section.class).invoke(message.getFacade(), body);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Qpid JMS cannot take a serialized object", e);
        }
    }

    /** Returns a consumer without a link, because Qpid JMS decodes a message only for a consumer. */
    static AmqpConsumer consumer(Session session, String queue) throws JMSException {
        AmqpConnection connection;
        try {
            connection =
                    (AmqpConnection) method("getConnection").invoke(((JmsMessage) session.createMessage()).getFacade());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Qpid JMS cannot decode a stored message", e);
        }
        JmsConsumerInfo info = new JmsConsumerInfo(new JmsConsumerId("stored", 0, 0), null);
        info.setDestination(new JmsQueue(queue));
        return new AmqpConsumer(null, info, null) {
            @Override
            public AmqpConnection getConnection() {
                return connection;
            }

            @Override
            public int getMaxDecodeDepth() {
                return connection.getMaxDecodeDepth();
            }

            @Override
            public int getZeroWidthArrayElementLimit() {
                return connection.getZeroWidthArrayElementLimit();
            }
        };
    }

    private static Method method(String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = AmqpJmsMessageFacade.class.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
