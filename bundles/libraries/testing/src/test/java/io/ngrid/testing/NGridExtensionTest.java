package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.ngrid.api.Codecs;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

class NGridExtensionTest {
    private static final Set<TestNode> NODES = ConcurrentHashMap.newKeySet();

    @ExtendWith(NGridExtension.class) // the field takes precedence
    static class Parallel {
        @RegisterExtension
        static final NGridExtension NGRID = new NGridExtension(config -> config.cluster("shop"));

        @BeforeEach
        void offer(TestNode grid) {
            NODES.add(grid);
            grid.queue("orders", Codecs.string()).add(grid.node().cluster());
        }

        @RepeatedTest(4)
        void seesOnlyItsElement(TestNode grid) {
            assertThat(grid.queue("orders", Codecs.string())).containsExactly("shop");
        }

        @Test
        void fails() {
            throw new IllegalStateException("planted");
        }
    }

    @ExtendWith(NGridExtension.class)
    static class Shared {
        @BeforeAll
        static void open(TestNode grid) {}

        @Test
        void neverRuns() {}
    }

    @Test
    void eachTestHasANodeThatIsClosedAfterwards() {
        assertThat(run(Parallel.class).failed().list())
                .singleElement()
                .asString()
                .contains("planted");
        assertThat(NODES).hasSize(5).noneMatch(grid -> grid.node().canServe());
    }

    @Test
    void explainsThatNodesAreNotShared() {
        assertThat(run(Shared.class).failed().list()).singleElement().asString().contains("TestNode.start()");
    }

    private static Events run(Class<?> tests) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .selectors(selectClass(tests))
                .execute()
                .allEvents();
    }
}
