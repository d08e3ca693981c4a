package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.FeatureLevel;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every method just after a restart, on a node that has missed the latest writes. A test node is alone, so it misses none. */
@ExtendWith(SharedNodes.class)
@Tag("faults")
class RestartTest {
    private static final Set<String> IDENTITIES = Set.of("NGridNode.id()", "DistributedQueue.hashCode()");

    private static Map<String, Object> expected;

    @BeforeAll
    static void callOnTheLeader(Nodes nodes) {
        expected = outcomes(nodes.leader.subject(Handle.PLAIN), prepareEach(nodes, Handle.PLAIN));
    }

    @ParameterizedTest
    @EnumSource
    void everyMethodReturnsWhatItDoesOnTheLeader(Handle handle, Nodes nodes) {
        Subject subject = nodes.subject(handle, nodes.restarting);
        stop(nodes, handle);
        Map<String, SampleCalls> missed = prepareEach(nodes, handle);
        subject.restart();
        Map<String, Object> actual = outcomes(subject, missed);

        assertSoftly(softly -> actual.forEach((method, outcome) -> {
            softly.assertThat(outcome).as(method).isInstanceOf(String.class);
            if (!LocalMethods.READS.contains(method) && !IDENTITIES.contains(method)) {
                softly.assertThat(outcome).as(method).isEqualTo(expected.get(method));
            }
        }));
    }

    @ParameterizedTest
    @EnumSource
    void localReadsAreCurrentAfterCatchUp(Handle handle, Nodes nodes) {
        Subject subject = nodes.subject(handle, nodes.restarting);
        String name = nodes.newName();
        stop(nodes, handle);
        SampleCalls.prepare(nodes.leaderOf(handle), name);
        subject.restart();
        NGridNode node = subject.node();

        node.catchUp();

        assertThat(subject.map(name, Codecs.string()).getLocal(SampleCalls.OLD)).isEqualTo(SampleCalls.OLD);
        assertThat(node.queueSettings(name)).isPresent();
        assertThat(node.queues()).extracting(QueueSettings::name).contains(name);
        assertThat(node.topics()).extracting(TopicSettings::name).contains(name);
        assertThat(node.maps()).extracting(MapSettings::name).contains(name);
        assertThat(node.featureLevel()).isEqualTo(FeatureLevel.LATEST);
    }

    private static void stop(Nodes nodes, Handle handle) {
        if (handle != Handle.TEST_NODE) {
            nodes.restarting.stop();
        }
    }

    /** Each method gets separate objects, so that all calls can start concurrently after one restart. */
    private static Map<String, SampleCalls> prepareEach(Nodes nodes, Handle handle) {
        nodes.deleteAll(handle);
        return Concurrently.map(
                SampleCalls.signaturesExcept(LocalMethods.UNSUPPORTED),
                method -> SampleCalls.prepare(nodes.leaderOf(handle), nodes.newName()));
    }

    private static Map<String, Object> outcomes(Subject subject, Map<String, SampleCalls> prepared) {
        return Concurrently.map(
                prepared.keySet(), method -> prepared.get(method).outcome(subject, method));
    }
}
