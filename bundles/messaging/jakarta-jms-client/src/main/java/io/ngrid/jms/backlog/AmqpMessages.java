package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.provider.amqp.AmqpConsumer;
import org.apache.qpid.jms.provider.amqp.message.AmqpCodec;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsMessageFacade;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsObjectMessageFacade;
import org.apache.qpid.jms.provider.amqp.message.AmqpMessageIdHelper;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.codec.DecoderImpl;
import org.apache.qpid.proton.codec.ReadableBuffer;

/** Decodes what an old broker delivers over AMQP, and refuses the known results of faulty conversions. */
final class AmqpMessages {
    static final String IS_COMPRESSED = "is compressed, and Artemis does not expand it for AMQP";

    private static final String OPENWIRE_ID = ".+(:\\d+){3}";

    private AmqpMessages() {}

    static JmsMessage decode(AmqpConsumer consumer, byte[] encoded, boolean fromActiveMq) throws JMSException {
        String id = null;
        try {
            List<Object> body = new ArrayList<>();
            ReadableBuffer buffer = ReadableBuffer.ByteBufferReader.wrap(encoded);
            DecoderImpl decoder = AmqpCodec.getDecoder();
            decoder.setMaxDecodeDepth(consumer.getMaxDecodeDepth());
            decoder.setBuffer(buffer);
            while (buffer.hasRemaining()) {
                Object section = decoder.readObject();
                if (section instanceof Properties properties) {
                    id = AmqpMessageIdHelper.toMessageIdString(properties.getMessageId());
                } else if (section instanceof Data || section instanceof AmqpValue || section instanceof AmqpSequence) {
                    body.add(section);
                }
            }
            if (body.size() > 1) {
                throw new DoubtfulMessageException(id, "has several body sections, of which JMS keeps only one");
            }
            AmqpJmsMessageFacade facade = AmqpCodec.decodeMessage(consumer, buffer.rewind());
            if (Boolean.TRUE.equals(facade.getProperty(ArtemisSource.COMPRESSED))) {
                throw new DoubtfulMessageException(id, IS_COMPRESSED);
            }
            if (facade instanceof AmqpJmsObjectMessageFacade
                    && !body.isEmpty()
                    && body.getFirst() instanceof Data data) {
                byte[] object = Binary.copy(data.getValue()).getArray();
                if (object.length == 0) {
                    facade.clearBody(); // Qpid JMS would fail to read it, instead of returning null
                } else if (fromActiveMq && ObjectBodies.mayBeCutShort(object)) {
                    throw new DoubtfulMessageException(
                            id, "has an incomplete object; ActiveMQ cuts compressed ones short for AMQP");
                }
            }
            if (fromActiveMq && body.isEmpty() && id != null && id.matches(OPENWIRE_ID)) {
                // ActiveMQ gives even an empty bytes message a body, so this is a plain message or a blob.
                throw new DoubtfulMessageException(
                        id, "has no body, so it may be a BlobMessage, whose address ActiveMQ omits for AMQP");
            }
            JmsMessage message = facade.asJmsMessage();
            message.onDispatch();
            return message;
        } catch (IOException | RuntimeException e) {
            throw new DoubtfulMessageException(id, "cannot be decoded (" + e.getMessage() + ")");
        }
    }
}
