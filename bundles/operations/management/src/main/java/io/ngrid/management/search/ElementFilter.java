package io.ngrid.management.search;

import io.ngrid.api.ElementState;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.content.AmqpBodies;
import io.ngrid.management.content.Contents;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.SearchOperations.Field;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.view.ElementStore;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Decides whether an element meets the conditions of a search. Thread-safe. */
final class ElementFilter {
    private final NodeAdmin view;
    private final QueueSettings queue;
    private final Set<ElementGroup> groups;
    private final Set<Field> fields;
    private final String cause;
    private final @Nullable SearchText text;
    private final AtomicLong undecoded = new AtomicLong();

    ElementFilter(NodeAdmin view, QueueSettings queue, Query query) {
        this.view = view;
        this.queue = queue;
        groups = query.groups().isEmpty() ? EnumSet.allOf(ElementGroup.class) : query.groups();
        fields = query.fields().isEmpty() ? EnumSet.allOf(Field.class) : query.fields();
        cause = query.cause();
        text = query.text().isEmpty() ? null : new SearchText(query.text());
    }

    /** The states of the elements that can match. */
    Set<ElementState> states() {
        if (!cause.isEmpty() && groups.contains(ElementGroup.DEAD)) {
            return EnumSet.of(ElementState.DEAD);
        }
        Set<ElementState> states = EnumSet.noneOf(ElementState.class);
        groups.forEach(group -> states.add(group.state()));
        return states;
    }

    /** Tests an element that is in one of the {@link #states}. */
    boolean matches(ElementStore.Entry entry) {
        return isInGroups(entry)
                && (cause.isEmpty() || (entry.dead() && cause.equals(Causes.of(entry.element()))))
                && (text == null || contains(entry.element(), text));
    }

    private boolean isInGroups(ElementStore.Entry entry) {
        return entry.element().state() != ElementState.DELAYED
                || groups.contains(ElementGroup.DELAYED)
                || groups.contains(entry.blocked() ? ElementGroup.BLOCKED : ElementGroup.SCHEDULED)
                || (entry.dead() && groups.contains(ElementGroup.DEAD));
    }

    private boolean contains(QueueElement<byte[]> element, SearchText text) {
        return (fields.contains(Field.KEY)
                        && element.orderingKey().filter(text::isIn).isPresent())
                || (fields.contains(Field.JOB)
                        && element.jobId().filter(job -> text.isIn(job.id())).isPresent())
                || (fields.contains(Field.REASON)
                        && element.reason()
                                .or(element::lastError)
                                .filter(text::isInContent)
                                .isPresent())
                || (fields.contains(Field.HEADER) && isInHeaders(element.headers(), text))
                || (fields.contains(Field.CONTENT) && isInContent(element.bytes(), text));
    }

    private static boolean isInHeaders(Map<String, String> headers, SearchText text) {
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (text.isInContent(header.getKey() + "=" + header.getValue())) {
                return true;
            }
        }
        return false;
    }

    private boolean isInContent(byte[] body, SearchText text) {
        if (queue.codec().equals(Contents.AMQP)) {
            Content shown = AmqpBodies.show(body);
            boolean binary = shown.format() == Content.Format.HEX;
            return (!binary && text.isInContent(shown.text()))
                    || ((binary || text.isHexadecimal()) && text.isInContent(body));
        }
        if (Contents.isText(queue.codec())) {
            return text.isInContent(body);
        }
        // The fields take precedence, because binary data can contain a short text by chance.
        Optional<String> decoded = view.describeElement(queue.name(), body);
        if (decoded.isPresent()) {
            return text.isInContent(decoded.get()) || (text.isHexadecimal() && text.isInContent(body));
        }
        undecoded.incrementAndGet();
        return text.isInContent(body) || (queue.codec().equals("kryo") && text.isInKryo(body));
    }

    /** Why the result may be wrong; empty if it is exact. */
    String caveat() {
        long count = undecoded.get();
        return count == 0
                ? ""
                : "The content of " + Units.count(count, "element")
                        + " was searched only as bytes, because no application on this node"
                        + " decodes it with codec " + queue.codec()
                        + ", or its fields exceed 1 MiB. Values other than strings may be missed"
                        + " or match by chance. For an exact result, search on a node where an application has opened the queue.";
    }
}
