package io.ngrid.node.client.queue;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Query;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A weakly consistent iterator that reads pages in the order of sequences [Q38], and omits elements offered after its creation. If an element cannot be
 * decoded, {@link #next} throws and moves past it; the element stays in the queue.
 */
final class QueueIterator<E> implements Iterator<E> {
    private static final int PAGE = 100;

    private final String queue;
    private final ClusterCalls calls;
    private final ElementDecoder<E> decoder;
    private final long end;
    private GridClient.ReadResult page;
    private List<Long> sequences;
    private int position;

    QueueIterator(String queue, ClusterCalls calls, ElementDecoder<E> decoder) {
        this.queue = queue;
        this.calls = calls;
        this.decoder = decoder;
        page = read(0);
        sequences = page.sequences();
        end = sequences.isEmpty() ? 0 : new QueueBounds(queue, calls).end(afterPage());
    }

    private long afterPage() {
        return sequences.getLast() + 1;
    }

    @Override
    public boolean hasNext() {
        int size = sequences.size();
        if (position == size && size > 0 && afterPage() < end) {
            page = read(afterPage());
            sequences = page.sequences();
            position = 0;
        }
        return position < sequences.size() && sequences.get(position) < end;
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the end of queue " + queue);
        }
        int index = position++;
        return decoder.decode(page.bodies().get(index), sequences.get(index), "left in place");
    }

    private GridClient.ReadResult read(long sequence) {
        return calls.read(new Query.BrowseFrom(queue, sequence, PAGE));
    }
}
