package io.ngrid.node.client;

import io.ngrid.node.state.Answer;
import io.ngrid.node.state.Query;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Weakly consistent: reads pages, and omits elements that were offered after its creation.
 * An element that cannot be decoded throws from {@link #next}, stays
 * where it is, and is passed over.
 */
final class QueueIterator<E> implements Iterator<E> {
    private static final int PAGE = 100;

    private final String queue;
    private final ClusterCalls door;
    private final ElementDecoder<E> decoder;
    private final long end;
    private GridClient.Read page;
    private Answer.Elements elements;
    private int position;

    QueueIterator(String queue, ClusterCalls door, ElementDecoder<E> decoder) {
        this.queue = queue;
        this.door = door;
        this.decoder = decoder;
        page = read(0);
        elements = Failures.expect(Answer.Elements.class, page);
        end = elements.sequences().isEmpty() ? 0 : new QueueBounds(queue, door).end(afterPage());
    }

    private long afterPage() {
        return elements.sequences().get(elements.sequences().size() - 1) + 1;
    }

    @Override
    public boolean hasNext() {
        int size = elements.sequences().size();
        if (position == size && size > 0 && afterPage() < end) {
            page = read(afterPage());
            elements = Failures.expect(Answer.Elements.class, page);
            position = 0;
        }
        return position < elements.sequences().size() && elements.sequences().get(position) < end;
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the end of queue " + queue);
        }
        int index = position++;
        return decoder.decode(page.bodies().get(index), elements.sequences().get(index), "left in place");
    }

    private GridClient.Read read(long sequence) {
        return door.read(new Query.BrowseFrom(queue, sequence, PAGE));
    }
}
