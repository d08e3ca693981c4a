package io.ngrid.console.auth;

import static io.ngrid.console.http.Requests.basic;
import static io.ngrid.console.http.Requests.status;
import static io.ngrid.console.http.Requests.via;
import static io.ngrid.console.http.Requests.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticatorTest {
    private static final String PASSWORD = "sé:cret";
    private static final String REMOTE = "192.0.2.1";
    private static final Request PAGE = with("X-NGrid-Console", "1");

    private final AtomicLong now = new AtomicLong(-1_000_000);
    private final Map<String, Set<String>> roles = new HashMap<>(Map.of("alice", Set.of("viewer", "manager", "ssh")));
    private boolean outage;
    private final Authenticator authenticator = new Authenticator(
            (user, password, address) -> {
                if (outage) {
                    throw new Realm.OutageException(new IllegalStateException("no directory"));
                }
                return Optional.ofNullable(roles.get(user))
                        .filter(found -> password.equals(PASSWORD) || password.equals("karaf") || password.isEmpty());
            },
            now::get);

    @Test
    void basicLoginGivesTheHighestRole() {
        assertThat(authenticator.authenticate(with("Authorization", basic("alice", PASSWORD))))
                .isEqualTo(new User("alice", Role.MANAGER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Basic", "Basic !", "Basic YWxpY2U=", "Basic YWxpY2U6", "Bearer x"})
    void rejectsMalformedCredentialsAndEmptyPasswords(String header) {
        assertThat(statusOf(with("Authorization", header))).isEqualTo(401);
    }

    @Test
    void challengesOnlyOtherClientsForBasicAuthentication() {
        assertThatThrownBy(() -> authenticator.authenticate(with()))
                .isInstanceOfSatisfying(
                        HttpException.class,
                        e -> assertThat(e.response().headers().get("WWW-Authenticate"))
                                .startsWith("Basic"));
        assertThatThrownBy(() -> authenticator.authenticate(
                        with("X-NGrid-Console", "1", "Authorization", basic("alice", PASSWORD))))
                .isInstanceOfSatisfying(
                        HttpException.class,
                        e -> assertThat(e.response().headers().get("WWW-Authenticate"))
                                .startsWith("Cookie"));
    }

    @Test
    void theShippedLoginIsAWrongPasswordForOtherMachines() {
        roles.put("karaf", Set.of("admin"));
        Request shipped = with("Authorization", basic("karaf", "karaf"));
        Request changed = with("Authorization", basic("karaf", PASSWORD));

        assertThat(statusOf(shipped)).isEqualTo(200);
        assertThat(statusOf(via(REMOTE, false, changed))).isEqualTo(200);
        assertThat(refusal(via(REMOTE, false, shipped)))
                .usingRecursiveComparison()
                .isEqualTo(refusal(via(REMOTE, false, with("Authorization", basic("karaf", "wrong")))));
        assertThat(status(() -> authenticator.logIn(via(REMOTE, false, PAGE), "karaf", "karaf")))
                .isEqualTo(401);
    }

    private Response refusal(Request request) {
        return assertThrows(HttpException.class, () -> authenticator.authenticate(request))
                .response();
    }

    @ParameterizedTest
    @CsvSource({"Forwarded,for=192.0.2.1", "X-Forwarded-For,127.0.0.1", "X-Real-IP,192.0.2.1", "Via,1.1 proxy"})
    void aLocalProxyDoesNotPassTheShippedLogin(String header, String value) {
        roles.put("karaf", Set.of("admin"));

        assertThat(statusOf(with("Authorization", basic("karaf", "karaf"), header, value)))
                .isEqualTo(401);
        assertThat(statusOf(with("Authorization", basic("karaf", PASSWORD), header, value)))
                .isEqualTo(200);
    }

    @Test
    void aSessionOfTheShippedLoginWorksOnlyOnLoopback() {
        roles.put("karaf", Set.of("admin"));
        String cookie = authenticator.logIn(PAGE, "karaf", "karaf").cookie().split(";", 2)[0];
        Request session = with("X-NGrid-Console", "1", "Cookie", cookie);

        assertThat(statusOf(via(REMOTE, false, session))).isEqualTo(401);
        assertThat(statusOf(session)).isEqualTo(200);
        assertThat(statusOf(via(REMOTE, false, session("alice")))).isEqualTo(200);
    }

    @Test
    void aUserWithoutARoleGetsNoSession() {
        roles.put("bob", Set.of("ssh"));
        assertThat(status(() -> session("bob"))).isEqualTo(403);
    }

    @Test
    void theCookieIsProtectedAndDiffersByPort() {
        assertThat(cookie(PAGE)).matches("ngrid-\\w+=[0-9a-f]{64}; HttpOnly; SameSite=Strict");
        assertThat(cookie(via("127.0.0.1", true, PAGE))).endsWith("; Secure");
        assertThat(cookie(with("X-NGrid-Console", "1", "Origin", "https://localhost:8181")))
                .endsWith("; Secure");
        assertThat(cookie(with("X-NGrid-Console", "1", "Host", "localhost:8182")))
                .doesNotStartWith(cookie(PAGE).split("=", 2)[0]);
    }

    @Test
    void sessionsNeedThePagesHeader() {
        Request withoutHeader = with("Cookie", session("alice").header("Cookie"));
        assertThat(statusOf(withoutHeader)).isEqualTo(401);
        assertThat(status(() -> authenticator.logOut(withoutHeader))).isEqualTo(403);
        assertThat(status(() -> cookie(with()))).isEqualTo(403);
    }

    @Test
    void logoutAndANewLoginEndASession() {
        Request first = session("alice");
        Request second = session("alice");
        assertThat(authenticator.logOut(first)).endsWith("Max-Age=0");
        assertThat(List.of(statusOf(first), statusOf(second))).containsExactly(401, 200);

        cookie(second);
        assertThat(statusOf(second)).isEqualTo(401);
    }

    @Test
    void aSessionFollowsTheRealm() {
        Request session = session("alice");
        roles.put("alice", Set.of("viewer"));
        now.addAndGet(Sessions.RECHECK_MILLIS);
        assertThat(authenticator.authenticate(session).role()).isEqualTo(Role.VIEWER);

        roles.remove("alice");
        now.addAndGet(Sessions.RECHECK_MILLIS);
        assertThat(statusOf(session)).isEqualTo(401);
        roles.put("alice", Set.of("viewer"));
        assertThat(statusOf(session)).isEqualTo(401);
    }

    @Test
    void anOutageOfTheRealmKeepsSessionsAndStillLimitsGuesses() {
        Request session = session("alice");
        now.addAndGet(Sessions.RECHECK_MILLIS);
        outage = true;

        Request guess = with("Authorization", basic("alice", "guess"));
        assertThat(IntStream.range(0, 6).map(i -> statusOf(session))).containsOnly(503);
        assertThat(IntStream.range(0, 6).map(i -> statusOf(guess))).containsExactly(503, 503, 503, 503, 503, 429);

        outage = false;
        assertThat(statusOf(session)).isEqualTo(200);
    }

    @Test
    void sessionsExpire() {
        Request idle = session("alice");
        Request active = session("alice");
        for (int i = 1; i < 2 * Sessions.LIFETIME_MILLIS / Sessions.IDLE_MILLIS; i++) {
            now.addAndGet(Sessions.IDLE_MILLIS / 2);
            assertThat(statusOf(active)).isEqualTo(200);
            if (i == 2) {
                assertThat(statusOf(idle)).isEqualTo(401);
            }
        }
        now.addAndGet(Sessions.IDLE_MILLIS / 2);
        assertThat(statusOf(active)).isEqualTo(401);
    }

    @Test
    void aUserDisplacesOnlyTheirOwnSessions() {
        roles.put("bob", Set.of("viewer"));
        Request bob = session("bob");
        List<Request> own = Stream.generate(() -> session("alice"))
                .limit(Sessions.MAX_PER_USER + 1)
                .toList();

        assertThat(Stream.of(bob, own.get(0), own.get(1)).map(this::statusOf)).containsExactly(200, 401, 200);
    }

    @Test
    void theNumberOfSessionsIsBounded() {
        Sessions sessions = new Sessions(now::get);
        List<SessionToken> tokens = IntStream.rangeClosed(0, Sessions.MAX)
                .mapToObj(i -> sessions.open(new User("user-" + i, Role.VIEWER), PASSWORD))
                .toList();

        assertThat(sessions.user(tokens.get(0), REMOTE, (name, password) -> Optional.empty()))
                .isEmpty();
        assertThat(sessions.user(tokens.get(1), REMOTE, (name, password) -> Optional.empty()))
                .isPresent();
    }

    @Test
    void wrongPasswordsDelayOnlyThatUserAtThatAddress() {
        roles.put("bob", Set.of("viewer"));
        Request session = session("alice");
        Request right = with("Authorization", basic("alice", PASSWORD));
        for (int i = 0; i < 5; i++) {
            assertThat(statusOf(right)).isEqualTo(200);
            assertThat(statusOf(with("Authorization", basic("Alice ", "wrong"))))
                    .isEqualTo(401);
        }

        assertThatThrownBy(() -> authenticator.authenticate(right))
                .isInstanceOfSatisfying(
                        HttpException.class,
                        e -> assertThat(e.response().headers()).containsEntry("Retry-After", "10"));
        assertThat(Stream.of(session, via("127.0.0.2", false, right), with("Authorization", basic("bob", PASSWORD)))
                        .map(this::statusOf))
                .containsOnly(200);
        now.addAndGet(10_000);
        assertThat(statusOf(right)).isEqualTo(200);
        assertThat(statusOf(with("Authorization", basic("alice", "wrong")))).isEqualTo(401);
        assertThat(statusOf(right)).isEqualTo(429);
    }

    @Test
    void failuresOfManyUsersDelayTheAddress() {
        for (int i = 0; i < 50; i++) {
            assertThat(statusOf(with("Authorization", basic("user-" + i, "wrong"))))
                    .isEqualTo(401);
        }
        Request right = with("Authorization", basic("alice", PASSWORD));
        assertThat(statusOf(right)).isEqualTo(429);
        now.addAndGet(1_000);
        assertThat(statusOf(right)).isEqualTo(200);
    }

    @Test
    void theThrottleForgetsTheOldestAddresses() {
        LoginThrottle throttle = new LoginThrottle(now::get);
        IntStream.range(0, 5).forEach(i -> throttle.failed("first", "alice"));
        assertThat(throttle.waitMillis("first", "alice")).isPositive();

        IntStream.range(0, LoginThrottle.MAX_TRACKED).forEach(i -> throttle.failed("address-" + i, "alice"));
        assertThat(throttle.waitMillis("first", "alice")).isZero();
    }

    @Test
    void aRealmThatHangsOccupiesABoundedNumberOfThreads() throws InterruptedException {
        Semaphore entered = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        Authenticator hanging = new Authenticator(
                (user, password, address) -> {
                    entered.release();
                    released.acquireUninterruptibly();
                    return Optional.of(Set.of("viewer"));
                },
                now::get);
        Runnable login = () -> hanging.authenticate(with("Authorization", basic("alice", PASSWORD)));
        try {
            IntStream.range(0, 16).forEach(i -> new Thread(login).start());
            entered.acquire(16);
            assertThat(status(login)).isEqualTo(503);
        } finally {
            released.release(16);
        }
    }

    private String cookie(Request request) {
        return authenticator.logIn(request, "alice", PASSWORD).cookie();
    }

    private Request session(String user) {
        String cookie = authenticator.logIn(PAGE, user, PASSWORD).cookie().split(";", 2)[0];
        return with("X-NGrid-Console", "1", "Cookie", "other=1; " + cookie);
    }

    private int statusOf(Request request) {
        return status(() -> authenticator.authenticate(request));
    }
}
