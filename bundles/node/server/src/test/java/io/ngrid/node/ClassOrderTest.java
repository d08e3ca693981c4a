package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class list takes effect on every node as soon as its queue or map exists, even on a follower that has not applied it. */
class ClassOrderTest {
    record Debit(long cents) {}

    record Credit(long cents) {}

    record Charge(long cents) {}

    @Test
    void otherNodesRejectOtherClassesButAcceptDeclaredRenames(@TempDir Path directory) {
        ClassLoader loader = getClass().getClassLoader();
        Codec<Object> right = Codecs.kryo(loader, Debit.class, Credit.class);
        Codec<Object> swapped = Codecs.kryo(loader, Credit.class, Debit.class);
        Codec<Object> other = Codecs.kryo(loader, Charge.class, Credit.class);
        Codec<Object> renamed = Codecs.withClassNames(other, right.registeredClassNames());
        try (TestCluster nodes = new TestCluster(directory, 3, NGridNodes::start).start()) {
            for (int round = 0; round < 9; round++) {
                String name = "bookings-" + round;
                NGridNode writer = nodes.all().get(round / 3);
                NGridNode reader = nodes.all().get(round % 3);

                writer.queue(name, right).offer(new Debit(5));
                assertThatThrownBy(reader.queue(name, swapped)::poll).isInstanceOf(ConfigurationException.class);
                assertThatThrownBy(reader.queue(name, other)::poll).isInstanceOf(ConfigurationException.class);
                writer.map(name, right, right).put(new Debit(1), new Debit(5));
                assertThat(reader.map(name, renamed, renamed).get(new Charge(1)))
                        .isEqualTo(new Charge(5));
                assertThat(reader.queue(name, right).poll()).isEqualTo(new Debit(5));
            }
        }
    }
}
