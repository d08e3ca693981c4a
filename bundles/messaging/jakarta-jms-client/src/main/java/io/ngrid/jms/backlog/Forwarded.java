package io.ngrid.jms.backlog;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.facade.JmsMessageFacade;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsMessageFacade;
import org.apache.qpid.proton.amqp.Binary;
import org.jspecify.annotations.Nullable;

/** A message of the old broker, prepared for NGrid. Unlike other JMS messages, it keeps its ID and times when it is sent. */
final class Forwarded extends JmsMessage {
    private static final String TYPED_ENCODING = "JMS_AMQP_TYPED_ENCODING";

    /** Properties that have had their effect. They would make NGrid delay, refuse or omit the message, or misdescribe its body. */
    private static final Pattern SPENT = Pattern.compile(
            "AMQ_SCHEDULED_.*|_AMQ_SCHED_DELIVERY|_AMQ_DUPL_ID|_AMQ_LARGE_COMPRESSED|NGRID_DEDUP_.*|JMSXDeliveryCount|"
                    + TYPED_ENCODING);

    private final @Nullable Object id;
    private final long timestamp;
    private final long expiration;
    private final JmsQueue target;

    /** Takes over the content of the original. */
    Forwarded(JmsMessage original, Session session, String target) throws JMSException {
        super(((JmsMessage) withJmsType(original, session)).getFacade());
        this.target = new JmsQueue(target);
        JmsMessageFacade source = original.getFacade();
        id = source.getProviderMessageIdObject();
        timestamp = source.getTimestamp();
        expiration = source.getExpiration();
        Map<String, Object> kept = new HashMap<>();
        for (String name : source.getPropertyNames()) {
            if (!SPENT.matcher(name).matches()) {
                kept.put(name, source.getProperty(name));
            }
        }
        facade.clearProperties();
        for (Map.Entry<String, Object> property : kept.entrySet()) {
            facade.setProperty(property.getKey(), property.getValue());
        }
        facade.removeTracingAnnotation("x-opt-delivery-delay"); // despite its name, it removes any annotation
        JmsDestination replyTo = source.getReplyTo();
        if (replyTo != null) {
            replyTo.setAddress(replyTo.getAddress().replaceFirst("^(queue|topic)://", ""));
            facade.setReplyTo(replyTo);
        }
        facade.setCorrelationId(source.getCorrelationId());
        facade.setType(source.getType());
        facade.setPriority(source.getPriority());
        facade.setGroupId(source.getGroupId());
        facade.setGroupSequence(source.getGroupSequence());
    }

    int bytes() {
        return ((AmqpJmsMessageFacade) facade).encodeMessage().readableBytes();
    }

    void send(MessageProducer producer) throws JMSException {
        producer.send(this, DeliveryMode.PERSISTENT, facade.getPriority(), Message.DEFAULT_TIME_TO_LIVE);
    }

    /** Qpid JMS calls this after it has overwritten the headers, and before it encodes them. */
    @Override
    public void onSend(long timeToLive) throws JMSException {
        if (id != null) {
            facade.setProviderMessageIdObject(id);
        }
        facade.setDestination(target); // the producer's address has a prefix
        facade.setTimestamp(timestamp);
        facade.setExpiration(expiration);
        super.onSend(timeToLive);
    }

    /** Over AMQP, the map and stream messages of ActiveMQ look like object messages. This deserializes no Java object. */
    static Message withJmsType(Message message, Session session) throws JMSException {
        Object body = message instanceof ObjectMessage object && message.propertyExists(TYPED_ENCODING)
                ? object.getObject()
                : null;
        try {
            if (body instanceof Map<?, ?> entries
                    && entries.keySet().stream().allMatch(key -> key instanceof String name && !name.isEmpty())) {
                MapMessage map = session.createMapMessage();
                for (Map.Entry<?, ?> entry : entries.entrySet()) {
                    map.setObject((String) entry.getKey(), jmsValue(entry.getValue()));
                }
                return map;
            } else if (body instanceof List<?> values) {
                StreamMessage stream = session.createStreamMessage();
                for (Object value : values) {
                    stream.writeObject(jmsValue(value));
                }
                return stream;
            }
            return message;
        } catch (MessageFormatException e) {
            return message; // only an object message can hold nested values
        }
    }

    private static Object jmsValue(Object value) {
        return value instanceof Binary binary ? Binary.copy(binary).getArray() : value;
    }
}
