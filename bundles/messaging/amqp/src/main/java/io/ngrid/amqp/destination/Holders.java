package io.ngrid.amqp.destination;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a claim in the cluster.
 *
 * @param terms what all holders of a shared claim must agree on, or {@value #EXCLUSIVE}
 * @param queue the queue that the holders share, or {@value #NO_QUEUE} until the first one has prepared it
 * @param tokens one for each holder, as {@code SERVER/NUMBER}
 */
record Holders(String terms, String queue, List<String> tokens) {
    static final String EXCLUSIVE = "exclusive";
    static final String NO_QUEUE = "?";

    static Holders parse(@Nullable String text) {
        List<String> words = text == null ? List.of() : List.of(text.split(" ", -1));
        return words.size() < 3
                ? new Holders(EXCLUSIVE, NO_QUEUE, List.of())
                : new Holders(words.get(0), words.get(1), words.subList(2, words.size()));
    }

    static String server(String token) {
        return token.substring(0, Math.max(0, token.indexOf('/')));
    }

    Holders withTokens(List<String> changed) {
        return new Holders(terms, queue, changed);
    }

    String text() {
        return terms + " " + queue + " " + String.join(" ", tokens);
    }
}
