package io.ngrid.amqp.message;

import io.ngrid.spi.selector.Cursor;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** The kinds of sections of a message, and the positions of the fields that the server uses. */
enum Section {
    HEADER(0x70, 0, "amqp:header:list"),
    DELIVERY_ANNOTATIONS(0x71, 1, "amqp:delivery-annotations:map"),
    ANNOTATIONS(0x72, 2, "amqp:message-annotations:map"),
    PROPERTIES(0x73, 3, "amqp:properties:list"),
    APPLICATION_PROPERTIES(0x74, 4, "amqp:application-properties:map"),
    DATA(0x75, 5, "amqp:data:binary"),
    SEQUENCE(0x76, 5, "amqp:amqp-sequence:list"),
    VALUE(0x77, 5, "amqp:amqp-value:*"),
    FOOTER(0x78, 6, "amqp:footer:map");

    static final int SLOTS = 7;

    // The fields of the header.
    static final int DURABLE = 0;
    static final int PRIORITY = 1;
    static final int TTL = 2;
    static final int FIRST_ACQUIRER = 3;
    static final int DELIVERY_COUNT = 4;

    // The fields of the properties.
    static final int MESSAGE_ID = 0;
    static final int USER_ID = 1;
    static final int TO = 2;
    static final int SUBJECT = 3;
    static final int REPLY_TO = 4;
    static final int CORRELATION_ID = 5;
    static final int CONTENT_TYPE = 6;
    static final int CONTENT_ENCODING = 7;
    static final int EXPIRY_TIME = 8;
    static final int CREATION_TIME = 9;
    static final int GROUP_ID = 10;
    static final int GROUP_SEQUENCE = 11;

    /** The number of fields of the longest list that the specification defines. */
    static final int MAX_FIELDS = 13;

    private static final Section[] ALL = values();

    final int code;

    /** The place in a message. The kinds of body share one. */
    final int slot;

    final String symbol;

    Section(int code, int slot, String symbol) {
        this.code = code;
        this.slot = slot;
        this.symbol = symbol;
    }

    static @Nullable Section of(@Nullable Object descriptor) {
        int code = descriptor instanceof BigInteger number && number.bitLength() < 8 ? number.intValue() : -1;
        for (Section section : ALL) {
            if (section.code == code || section.symbol.equals(descriptor)) {
                return section;
            }
        }
        return null;
    }

    boolean isMap() {
        return symbol.endsWith(":map");
    }

    /** Whether the section can have a value with this format code. */
    boolean accepts(int format) {
        return format == Cursor.NULL
                || switch (this) {
                    case VALUE -> true;
                    case DATA -> Cursor.isBinary(format);
                    case HEADER, PROPERTIES, SEQUENCE -> Cursor.isList(format);
                    default -> Cursor.isMap(format);
                };
    }
}
