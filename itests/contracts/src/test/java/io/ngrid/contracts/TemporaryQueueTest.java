package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.TemporaryQueue;

/** The ownership of temporary queues. */
class TemporaryQueueTest extends Contract {
    @Case(node = "temporaryQueue(Codec)")
    void temporaryQueueIsOpenedByNameAndNeverRecreated() {
        TemporaryQueue<String> replies = node.temporaryQueue(Codecs.string());
        DistributedQueue<String> sender = node.queue(replies.queue().name(), Codecs.string());
        sender.add("reply");
        assertThat(replies.queue().poll()).isEqualTo("reply");
        assertThat(node.queues()).isEmpty();

        replies.close();
        replies.close();
        assertThat(replies.isOpen()).isFalse();
        assertThatThrownBy(() -> sender.add("late"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("no longer exists");
    }

    @Case(node = "resumeTemporaryQueue(String,Codec)")
    void abandonedQueueRemainsWithItsOtherOwner() {
        TemporaryQueue<String> first = peer.temporaryQueue(Codecs.string());
        String shared = first.queue().name();
        try (TemporaryQueue<String> second = node.resumeTemporaryQueue(shared, Codecs.string())) {
            first.abandon();
            first.close();

            assertThat(first.isOpen()).isFalse();
            assertThat(second.queue().offer("a")).isTrue();
        }
        node.catchUp();
        assertThat(node.queueSettings(shared)).isEmpty();
        assertThat(node.resumeTemporaryQueue(shared, Codecs.string()).isOpen()).isFalse();
    }
}
