package io.ngrid.amqp.checker;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The property that identifies a message. The proxy fills in the number of each transfer, which tells exactly which one an application is handling.
 *
 * @param message the number of its {@link History.Send}
 * @param transfer the number of its {@link History.Transfer}
 */
record Label(int message, int transfer) {
    static final String PROPERTY = "label";

    private static final Pattern FORM = Pattern.compile("<#(\\d{5}):(\\d{5})#>");

    static Optional<Label> find(String text) {
        Matcher found = FORM.matcher(text);
        return found.find()
                ? Optional.of(new Label(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))))
                : Optional.empty();
    }

    String text() {
        return String.format(Locale.ROOT, "<#%05d:%05d#>", message, transfer);
    }
}
