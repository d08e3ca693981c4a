package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.proton.amqp.Symbol;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the facts that Qpid JMS reports only in the text of an exception. No other class may interpret such a text.
 * {@code QpidErrorTextsTest} fails if an update of the library changes the wording.
 */
final class QpidErrorTexts {
    private static final Pattern CONDITION = Pattern.compile("\\[condition = ([^\\s\\[\\]]+)]");

    private QpidErrorTexts() {}

    /**
     * Returns the AMQP error condition that the server has sent, or null if the failure has none. Qpid JMS has exception types for only
     * a few conditions, but appends each condition to the server's description.
     */
    static @Nullable Symbol condition(ProviderException failure) {
        Matcher matcher = CONDITION.matcher(String.valueOf(failure.getMessage()));
        String last = null; // the description can quote any text, such as an address
        while (matcher.find()) {
            last = matcher.group(1);
        }
        return last == null ? null : Symbol.valueOf(last);
    }

    /** Returns whether the deserialization policy has refused a class. Qpid JMS throws the same type for a missing class. */
    static boolean isForbiddenClass(JMSException failure) {
        return failure.getCause() instanceof ClassNotFoundException cause
                && String.valueOf(cause.getMessage()).startsWith("Forbidden ");
    }
}
