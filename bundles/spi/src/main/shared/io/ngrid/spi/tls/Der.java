package io.ngrid.spi.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** An ASN.1 value in DER encoding. The JDK has no public API for it. */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_IDENTIFIER = 0x06;
    static final int SEQUENCE = 0x30;
    static final int CONTEXT_0 = 0xa0;
    private static final int LONG_FORM = 0x80;

    private final int tag;
    private final byte[] content;

    Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    static Der sequence(Der... values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Der value : values) {
            out.writeBytes(value.encoded());
        }
        return new Der(SEQUENCE, out.toByteArray());
    }

    static Der read(byte[] encoded) throws GeneralSecurityException {
        return read(ByteBuffer.wrap(encoded));
    }

    private static Der read(ByteBuffer in) throws GeneralSecurityException {
        require(in.remaining() >= 2);
        int tag = Byte.toUnsignedInt(in.get());
        int length = Byte.toUnsignedInt(in.get());
        if (length >= LONG_FORM) {
            int bytes = length - LONG_FORM;
            require(bytes > 0 && bytes < Integer.BYTES && bytes <= in.remaining());
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = (length << 8) | Byte.toUnsignedInt(in.get());
            }
        }
        require(length <= in.remaining());
        byte[] content = new byte[length];
        in.get(content);
        return new Der(tag, content);
    }

    private static void require(boolean condition) throws GeneralSecurityException {
        if (!condition) {
            throw new GeneralSecurityException("its DER encoding is incomplete or invalid");
        }
    }

    int tag() {
        return tag;
    }

    byte[] content() {
        return content;
    }

    String hex() {
        return HexFormat.of().formatHex(content);
    }

    List<Der> children() throws GeneralSecurityException {
        List<Der> children = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(content);
        while (in.hasRemaining()) {
            children.add(read(in));
        }
        return children;
    }

    Der child(int index) throws GeneralSecurityException {
        List<Der> children = children();
        require(index < children.size());
        return children.get(index);
    }

    byte[] encoded() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < LONG_FORM) {
            out.write(content.length);
        } else {
            int bytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / 8;
            out.write(LONG_FORM + bytes);
            for (int i = bytes - 1; i >= 0; i--) {
                out.write(content.length >>> (8 * i));
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
