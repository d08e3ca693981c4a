package io.ngrid.management.content;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.ListBudget;
import java.util.List;

/** Turns browsed elements into text as their pages arrive, which ends a browse that is too large before it has read them all. */
public record BrowsingCodec(String storedCodec, ListBudget budget) implements Codec<String> {
    public static List<String> browse(Catalog catalog, QueueSettings queue, long offset, int max) {
        ListBudget budget = new ListBudget("elements of queue " + queue.name());
        try {
            return catalog.open(queue, new BrowsingCodec(queue.codec(), budget)).browse(offset, max);
        } catch (CodecException e) {
            budget.check(); // the queue reports every exception of a codec as an unreadable element
            throw e;
        }
    }

    /** It differs from the stored name, or the node would use this codec to show the fields of elements. */
    @Override
    public String name() {
        return "ngrid.browsing";
    }

    @Override
    public String decode(byte[] body) {
        return budget.add(Contents.text(storedCodec, body));
    }

    @Override
    public byte[] encode(String text) {
        throw new UnsupportedOperationException("browsing writes no elements");
    }
}
