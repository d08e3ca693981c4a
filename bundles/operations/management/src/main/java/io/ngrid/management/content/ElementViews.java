package io.ngrid.management.content;

import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Holder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Presents the elements of a queue to an operator. */
public final class ElementViews {
    private static final Holder UNKNOWN = new Holder("", -1);

    private final NodeAdmin view;

    public ElementViews(NodeAdmin view) {
        this.view = view;
    }

    /** Returns the views of a page of elements, in the same order, with at most {@code maxLength} characters of each content. */
    public List<ElementView> show(QueueSettings queue, List<QueueElement<byte[]>> elements, int maxLength) {
        Map<Long, Holder> holders = holders(queue.name(), elements);
        return elements.stream()
                .map(element -> show(queue, element, holders.getOrDefault(element.sequence(), UNKNOWN), maxLength))
                .toList();
    }

    /** Asks each node once. */
    private Map<Long, Holder> holders(String queue, List<QueueElement<byte[]>> elements) {
        Map<Long, Holder> holders = new HashMap<>();
        elements.stream()
                .filter(element -> element.state() == ElementState.IN_FLIGHT
                        && element.node().isPresent())
                .collect(Collectors.groupingBy(
                        element -> element.node().orElseThrow(),
                        Collectors.mapping(QueueElement::sequence, Collectors.toList())))
                .forEach((node, sequences) -> holders.putAll(view.holders(node, queue, sequences)));
        return holders;
    }

    private ElementView show(QueueSettings queue, QueueElement<byte[]> element, Holder holder, int maxLength) {
        byte[] body = element.bytes();
        MessageTypes types =
                MessageTypes.of(queue.codec(), body, element.attachment().orElse(null));
        types.properties().keySet().retainAll(element.headers().keySet());
        return new ElementView(
                element.sequence(),
                element.state(),
                element.attempts(),
                element.age().map(Duration::toMillis).orElse(-1L),
                element.remaining().map(Duration::toMillis).orElse(-1L),
                element.node().orElse(""),
                element.reason().or(element::lastError).orElse(""),
                Contents.show(queue.codec(), body, () -> view.describeElement(queue.name(), body), maxLength),
                element.orderingKey().orElse(""),
                element.jobId().map(JobId::id).orElse(""),
                element.headers(),
                element.priority(),
                element.timeToLive().map(Duration::toMillis).orElse(-1L),
                element.blockedBy().orElse(-1),
                holder.consumer(),
                holder.heldMillis(),
                types.message(),
                types.properties());
    }
}
