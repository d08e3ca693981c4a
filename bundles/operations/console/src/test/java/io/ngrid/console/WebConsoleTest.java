package io.ngrid.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NoQuorumException;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Requests;
import io.ngrid.console.http.Response;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Management;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a node that has no quorum. */
class WebConsoleTest {
    private TestConsole console;

    @BeforeEach
    void start(@TempDir Path directory) {
        console = new TestConsole(new TestCluster(directory, 2, NGridNodes::start)
                .builder(1)
                .operationTimeout(Duration.ofMillis(200))
                .build());
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void theOverviewWorksAndAChangeIsNotExecuted() {
        await().untilAsserted(() -> assertThat(console.get("overview", "")
                        .ok()
                        .at("/findings/0/severity")
                        .asText())
                .isEqualTo("CRITICAL"));

        TestConsole.Reply reply = console.post("queue/create", "queue=orders");
        assertThat(reply.error()).isEqualTo("503 unavailable");
        assertThat(reply.body().get("outcome").asText()).isEqualTo("not-executed");
    }

    @Test
    void blockedCallsAreBoundedAndLeaveTheOverviewAvailable() throws Exception {
        Semaphore entered = new Semaphore(0);
        CountDownLatch released = new CountDownLatch(1);
        console.management = Optional.of((Management) Proxy.newProxyInstance(
                Management.class.getClassLoader(), new Class<?>[] {Management.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("queues")) {
                        entered.release();
                        released.await();
                        throw new NoQuorumException("no leader");
                    }
                    return method.invoke(console.service, arguments);
                }));
        List<Callable<String>> calls = List.of(
                () -> console.get("elements", "queue=a").error(),
                () -> console.post("queue/purge", "queue=a").error());
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<String>> blocked = new ArrayList<>();
            for (Callable<String> call : calls) {
                IntStream.range(0, 8).forEach(i -> blocked.add(threads.submit(call)));
                entered.acquire(8);
                assertThat(call.call()).isEqualTo("503 busy");
            }
            console.get("overview", "").ok();

            released.countDown();
            for (Future<String> call : blocked) {
                assertThat(call.get()).isEqualTo("503 unavailable");
            }
            assertThat(calls.get(0).call()).isEqualTo("503 unavailable");
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void requestsThatWaitForASearchDoNotStarveOtherReads() throws InterruptedException {
        Semaphore entered = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        console.management = Optional.of((Management) Proxy.newProxyInstance(
                Management.class.getClassLoader(), new Class<?>[] {Management.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("searches")) {
                        entered.release();
                        released.acquire();
                    }
                    return method.invoke(console.service, arguments);
                }));
        try {
            IntStream.range(0, 16).forEach(i -> new Thread(() -> console.get("search", "search=a&wait=5000")).start());
            entered.acquire(16);

            assertThat(console.get("search", "search=a").error()).isEqualTo("503 busy");
            assertThat(console.get("elements", "queue=a").error()).isEqualTo("503 unavailable");
        } finally {
            released.release(16);
        }
    }

    @Test
    void slowLoginFormsAreBoundedAndDoNotBlockOtherClients() throws InterruptedException {
        Semaphore entered = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        Request slow = new Request(
                "POST", "/api/login", "", false, "127.0.0.1", Requests.with().headers(), () -> {
                    entered.release();
                    released.acquireUninterruptibly();
                    throw new IOException("timed out");
                });
        try {
            IntStream.range(0, 8).forEach(i -> new Thread(() -> console.handle(slow)).start());
            entered.acquire(8);
            assertThat(console.send(slow).error()).isEqualTo("503 busy");
            console.get("overview", "").ok();
        } finally {
            released.release(8);
        }
    }

    @Test
    void withoutANodeUsersCanLogInAndAreToldWhy() {
        console.management = Optional.empty();
        Request login = Requests.of(
                "POST",
                "/api/login",
                "",
                "user=viewer&password=viewer",
                "X-NGrid-Console",
                "1",
                "Content-Type",
                TestConsole.FORM);

        assertThat(console.send(login).ok().toString())
                .startsWith("{\"node\":null,\"role\":\"viewer\",\"routes\":[\"GET overview\",")
                .contains("\"POST search/start\"")
                .doesNotContain("queue/purge", "policy/changes")
                .endsWith("],\"user\":\"viewer\"}");
        assertThat(console.get("overview", "").error()).isEqualTo("503 no-node");
        assertThat(console.get("may-stop", "").ok().get("result").asText()).isEqualTo("no node is running here");
    }

    @Test
    void checksHostAndOriginEvenWithAValidLogin() {
        String admin = Requests.basic("admin", "admin");
        assertThat(console.send(Requests.with("Authorization", admin, "Origin", "http://localhost:1"))
                        .error())
                .isEqualTo("403 cross-origin");
        assertThat(console.send(Requests.with("Authorization", admin, "Host", "other.example"))
                        .error())
                .isEqualTo("421 unknown-host");
        assertThat(console.send(Requests.with("Host", "other.example")).body().toString())
                .contains("NGRID_CONSOLE_HOSTS", "ngrid.console.hosts");
    }

    @Test
    void servesOnlyThePagesFiles() {
        Map.of(
                        "", 302,
                        "/", 200,
                        "/lib/uPlot.esm.js", 200,
                        "/lib/uPlot.min.css", 200,
                        "/missing.js", 404,
                        "/lib/", 404,
                        "/../web/index.html", 404,
                        "//index.html", 404,
                        "/api/session", 401)
                .forEach((path, status) -> {
                    Response response = console.handle(Requests.of("GET", path, "", ""));
                    assertThat(response.status()).as(path).isEqualTo(status);
                    assertThat(response.headers())
                            .containsEntry("X-Content-Type-Options", "nosniff")
                            .containsEntry("Cache-Control", "no-store");
                    assertThat(response.headers().get("Content-Security-Policy"))
                            .contains("default-src 'none'", "frame-ancestors 'none'")
                            .doesNotContain("unsafe");
                });
        assertThat(console.handle(Requests.of("POST", "/", "", "")).status()).isEqualTo(405);
    }
}
