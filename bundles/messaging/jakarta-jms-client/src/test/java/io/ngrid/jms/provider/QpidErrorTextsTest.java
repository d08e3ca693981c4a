package io.ngrid.jms.provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.UUID;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.amqp.AmqpSupport;
import org.apache.qpid.jms.util.ClassLoadingAwareObjectInputStream;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Qpid JMS itself creates all exceptions here, so that a change of its wording fails a test. */
class QpidErrorTextsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "amqp:precondition-failed",
                "amqp:resource-locked",
                "amqp:internal-error",
                "amqp:not-found",
                "amqp:link:message-size-exceeded"
            })
    void findsTheConditionWhateverTheDescriptionQuotes(String name) {
        Symbol condition = Symbol.valueOf(name);
        for (String description :
                new String[] {null, "", "two\nlines", "a [condition = amqp:other]", "[condition = a"}) {
            assertThatObject(QpidErrorTexts.condition(failure(new ErrorCondition(condition, description))))
                    .isEqualTo(condition);
        }
    }

    @Test
    void linkThatEndsWithoutAnErrorHasNoCondition() {
        assertThatObject(QpidErrorTexts.condition(failure(new ErrorCondition())))
                .isNull();
    }

    @Test
    void distinguishesAForbiddenClassFromAMissingOne() throws IOException {
        assertThat(QpidErrorTexts.isForbiddenClass(failureToRead("java.util.UUID")))
                .isTrue();
        assertThat(QpidErrorTexts.isForbiddenClass(failureToRead("missing.Record")))
                .isFalse();
    }

    private static ProviderException failure(ErrorCondition error) {
        return AmqpSupport.convertToNonFatalException(null, null, error);
    }

    /** @param className replaces the name of UUID in a serialized object, so it must have the same length */
    private static JMSException failureToRead(String className) throws IOException {
        ByteArrayOutputStream serialized = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(serialized)) {
            out.writeObject(new UUID(1, 2));
        }
        byte[] body = serialized
                .toString(ISO_8859_1)
                .replace("java.util.UUID", className)
                .getBytes(ISO_8859_1);
        try (var in = new ClassLoadingAwareObjectInputStream(new ByteArrayInputStream(body), type -> false)) {
            return JmsExceptionSupport.createMessageFormatException(
                    assertThrows(ClassNotFoundException.class, in::readObject));
        }
    }
}
