package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.NGridNode;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Keeps the suite complete. */
class CoverageTest {
    @ParameterizedTest
    @EnumSource
    void everyMethodHasACase(Api api) {
        Set<String> claimed = ReflectionSupport.streamAllClassesInPackage(
                        getClass().getPackageName(), Contract.class::isAssignableFrom, name -> name.endsWith("Test"))
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Case.class))
                .flatMap(method -> Api.claimedBy(method).stream())
                .collect(Collectors.toSet());

        assertThat(api.methods().map(api::signature).filter(method -> !claimed.contains(method)))
                .as("methods without a @Case")
                .isEmpty();
    }

    private interface Claim {
        @Case(node = "lock(String,Duration)")
        void test();
    }

    @Test
    @ExtendWith(SharedNodes.class)
    void callingAnotherOverloadDoesNotSatisfyAClaim(Nodes nodes) throws NoSuchMethodException {
        Method test = Claim.class.getMethod("test");
        CallRecorder calls = new CallRecorder();
        NGridNode node = calls.recording(nodes.leader.plain());

        node.lock("a");
        assertThatThrownBy(() -> calls.verifyClaimsOf(test)).hasMessageContaining("NGridNode.lock(String,Duration)");

        node.lock("a", DistributedLock.MAX_LEASE);
        calls.verifyClaimsOf(test);
    }
}
