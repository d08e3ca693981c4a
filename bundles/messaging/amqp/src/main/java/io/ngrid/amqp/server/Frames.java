package io.ngrid.amqp.server;

import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Encoder;

/** Encodes the frames that the server writes without the engine: before it exists, and after it may have failed. */
final class Frames {
    private Frames() {}

    /** Encodes a frame on channel 0. */
    static byte[] encode(int type, Object performative) {
        ProtonBuffer frame = ProtonBufferAllocator.defaultAllocator().allocate(64);
        frame.writeInt(0).writeByte((byte) 2).writeByte((byte) type).writeShort((short) 0);
        Encoder encoder = type == FrameReader.SASL ? CodecFactory.getSaslEncoder() : CodecFactory.getEncoder();
        encoder.writeObject(frame, encoder.newEncoderState(), performative);
        byte[] bytes = new byte[frame.getReadableBytes()];
        frame.setInt(0, bytes.length).readBytes(bytes, 0, bytes.length);
        return bytes;
    }
}
