package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spring.ManualPage.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the procedures of docs/operate/spring-boot-kubernetes.md on real nodes with TLS. */
@Tag("hosts")
@EnabledOnOs(OS.LINUX)
class KubernetesPageTest {
    private static final ManualPage PAGE = new ManualPage("spring-boot-kubernetes.md");
    private static final List<String> PODS = List.of("shop-0", "shop-1", "shop-2");

    @TempDir
    Path directory;

    private SimulatedKubernetes kubernetes;

    @BeforeEach
    void deploy() throws Exception {
        kubernetes = new SimulatedKubernetes(directory, PAGE);
        run("kubectl apply -f shop.yaml; for pod in shop-0 shop-1 shop-2; do await_ready $pod; done");
        run("for pod in shop-0 shop-1 shop-2; do await_may_stop $pod; done");
        orders("shop-0").add("before");
    }

    @AfterEach
    void delete() {
        kubernetes.close();
    }

    @Test
    void anUpdateAndAnEvictionWaitUntilANewDiskVotes() throws Exception {
        String replaceDisk = commandsWith("pvc data-shop-1");
        int promotion = replaceDisk.indexOf("ngrid shop-0 cluster/promote");
        run(replaceDisk.substring(0, promotion));

        try (Script update = start(commandsWith("kubectl apply"));
                Script eviction = kubernetes.startPreStopHook("shop-2")) {
            await().untilAsserted(() -> assertThat(update.output())
                    .containsPattern("(?s)(\"error\":\"needed\".*?shop-1 is a learner with a new disk.*?){2}"));
            assertThat(kubernetes.stopped).containsExactly("shop-1");
            assertThat(eviction.process().isAlive()).isTrue();
            for (String pod : PODS) {
                ActuatorApplication instance = kubernetes.pod(pod);
                assertThat(instance.get("may-stop").status()).isEqualTo(pod.equals("shop-1") ? 200 : 409);
                assertThat(instance.statusOf(instance.management() + "/actuator/health"))
                        .isEqualTo(200);
                assertThat(List.of("startupProbe", "livenessProbe", "readinessProbe"))
                        .allMatch(probe -> kubernetes.probe(pod, probe) == 200);
            }
            orders("shop-2").add("between");
        }

        assertThat(run(replaceDisk.substring(promotion))).contains("shop-1 is a voter now");
        run(commandsWith("kubectl apply"));

        assertThat(kubernetes.stopped).containsExactly("shop-1", "shop-0", "shop-1", "shop-2");
        orders("shop-1").add("after");
        assertThat(orders("shop-2")).containsExactly("before", "between", "after");
    }

    @Test
    void anInstanceIsAddedRemovedAndAddedAgain() throws Exception {
        for (int round = 0; round < 2; round++) {
            run(commandsWith("--replicas=4"));
            await().until(() -> voters() == 4);
            assertThat(orders("shop-3")).containsExactly("before");

            run(commandsWith("--replicas=3"));
            await().until(() -> voters() == 3);
            run(commandsWith("pvc data-shop-3"));
        }
        await().untilAsserted(() -> assertThat(
                        kubernetes.pod("shop-1").get("events?filter=http").body())
                .contains(
                        "\"action\":\"node-promote\",\"target\":\"shop-3\",\"succeeded\":true",
                        "\"action\":\"node-remove\",\"target\":\"shop-3\",\"succeeded\":true"));
    }

    private NGridNode node(String pod) {
        return kubernetes.pod(pod).context().getBean(NGridNode.class);
    }

    private DistributedQueue<String> orders(String pod) {
        return node(pod).queue("orders", Codecs.string());
    }

    private int voters() {
        return ((NodeAdmin) node("shop-0")).status().voters().size();
    }

    private static String commandsWith(String text) throws IOException {
        List<String> blocks =
                PAGE.blocks("sh").stream().filter(block -> block.contains(text)).toList();
        assertThat(blocks).hasSize(1);
        return blocks.get(0);
    }

    private Script start(String commands) throws IOException {
        return Script.start(directory, commandsWith("ngrid() {") + commands);
    }

    private String run(String commands) throws IOException, InterruptedException {
        try (Script script = start(commands)) {
            return script.awaitSuccess();
        }
    }
}
