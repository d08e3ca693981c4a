package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.OfferOptions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reading a queue without changing it. */
class QueueReadTest extends Contract {
    @Case(queue = "peek() element() browse(long,int) size() sizeAsLong() isEmpty()")
    void readsSeeTheReadyElementsInQueueOrder() throws InterruptedException {
        queue.add("leased");
        assertThat(receive()).hasSize(1);
        queue.offerDelayed("delayed", HOUR);
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.peek()).isNull();
        assertAllThrow(NoSuchElementException.class, queue::element);

        queue.addAll(List.of("a", "b"));
        peer.queue(name, Codecs.string()).offer("urgent", OfferOptions.NONE.withPriority(9));

        assertThat(List.of(queue.peek(), queue.element())).containsOnly("urgent");
        assertThat(queue.browse(1, 1)).containsExactly("a");
        assertThat(queue.size()).isEqualTo(3);
        assertThat(queue.sizeAsLong()).isEqualTo(3);
        assertThat(queue.isEmpty()).isFalse();
        assertAllThrow(
                IllegalArgumentException.class,
                () -> queue.browse(-1, 1),
                () -> queue.browse(0, 0),
                () -> queue.browse(0, 10_001));
    }

    @Case(queue = "iterator() spliterator() stream() parallelStream()")
    void iterationUsesTheOrderOfOffersAndOmitsLaterOnes() {
        queue.add("a");
        queue.offer("urgent", OfferOptions.NONE.withPriority(9));
        Iterator<String> iterator = queue.iterator();
        Spliterator<String> spliterator = queue.spliterator();
        List<Stream<String>> streams =
                List.of(queue.stream(), queue.parallelStream(), StreamSupport.stream(spliterator, false));

        queue.add("later");

        assertThat(spliterator.getExactSizeIfKnown()).isEqualTo(-1);
        assertThat(iterator).toIterable().containsExactly("a", "urgent");
        streams.forEach(stream -> assertThat(stream).containsExactly("a", "urgent"));
    }

    @Case(
            queue = "toArray() toArray(Object[]) toArray(IntFunction) forEach(Consumer)"
                    + " contains(Object) containsAll(Collection)")
    void collectionMethodsSeeAllElements() {
        queue.addAll(List.of("a", "b"));
        List<String> visited = new ArrayList<>();
        queue.forEach(visited::add);

        assertThat(visited).containsExactly("a", "b");
        assertThat(queue.toArray()).containsExactly("a", "b");
        assertThat(queue.toArray(new String[3])).containsExactly("a", "b", null);
        assertThat(queue.toArray(String[]::new)).containsExactly("a", "b");
        assertThat(List.of(queue.contains("b"), queue.containsAll(visited))).containsOnly(true);
        assertThat(List.of(queue.contains("c"), queue.contains(null), queue.containsAll(List.of("a", "c"))))
                .containsOnly(false);
    }

    @Case(queue = "name() equals(Object) hashCode()")
    void queuesCompareByIdentity() {
        int hash = queue.hashCode();
        queue.add("secret");

        assertThat(queue.hashCode()).isEqualTo(hash);
        assertThat(Stream.of(queue, queue(name)).map(queue::equals)).containsExactly(true, false);
        assertThat(queue.name()).isEqualTo(name);
        assertThat(queue.toString()).contains(name).doesNotContain("secret");
    }
}
