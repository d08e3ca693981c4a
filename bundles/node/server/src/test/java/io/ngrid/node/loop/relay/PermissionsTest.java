package io.ngrid.node.loop.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.JobId;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.Outboxes;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What each call of a client needs [K5]. */
class PermissionsTest {
    private static final byte[] KEY = {1};
    private static final DeliveryRef DELIVERY = new DeliveryRef("orders", 1, 1, 1);
    private static final Action OFFER = new QueueAction.Offer("orders", List.of(KEY));
    private static final JobId JOB = JobId.of("job");
    private static final Action PUT = put("prices");
    private static final LockAction.Acquire ACQUIRE = acquire("import");

    private static Action put(String map) {
        return new MapAction.Put(map, KEY, KEY, MapAction.Condition.ALWAYS, 0);
    }

    private static LockAction.Acquire acquire(String lock) {
        return new LockAction.Acquire(lock, new UUID(0, 1), "", 1);
    }

    private static Arguments needs(Object call, String... grants) {
        return Arguments.of(call, Set.of(grants));
    }

    static Stream<Arguments> calls() {
        QueueSettings orders = QueueSettings.of("orders", "string");
        return Stream.of(
                needs(OFFER, "SEND orders"),
                needs(new QueueAction.Offer("topic:news", List.of(KEY)), "SEND topic:news"),
                needs(new QueueAction.Poll("orders", 1), "CONSUME orders"),
                needs(new QueueAction.Poll("orders", -1), "CONSUME orders"),
                needs(new DeliveryAction.Receive("orders", 1, 1), "CONSUME orders"),
                needs(new DeliveryAction.Ack(DELIVERY), "CONSUME orders"),
                needs(new DeliveryAction.AddDeadLetters("orders", List.of(KEY), ""), "CONSUME orders"),
                needs(new QueueAction.Clear("orders"), "MANAGE orders"),
                needs(new DeliveryAction.Redrive("orders", 1), "MANAGE orders"),
                needs(new ElementAction.Cancel("orders", 1), "MANAGE orders"),
                needs(OptionActions.offer("orders", KEY, OfferOptions.NONE.keeping(JOB)), "SEND orders"),
                needs(new Query.Job("orders", Envelope.digest(JOB)), "CONSUME orders"),
                needs(new ElementAction.Delete("orders", 1), "MANAGE orders"),
                needs(new ElementAction.Pause("orders", true), "MANAGE orders"),
                needs(new ElementAction.Move("orders", 1, 1, "other", KEY), "MANAGE orders", "SEND other"),
                needs(PUT, "WRITE prices"),
                needs(new MapAction.ClearMap("prices"), "WRITE prices"),
                needs(put(Outboxes.MAP), "WRITE ngrid.outbox"),
                needs(
                        new CatalogAction.CreateMap(MapSettings.of(Outboxes.MAP, "string", "bytes")),
                        "WRITE ngrid.outbox"),
                needs(new LockAction.Await(ACQUIRE, true), "LOCK import"),
                needs(new LockAction.Release("import", 1), "LOCK import"),
                needs(
                        new CompositeAction.Atomically(
                                List.of(new CompositeAction.Condition("stock", KEY, 0)),
                                List.of(
                                        OFFER,
                                        PUT,
                                        new DeliveryAction.Ack(DELIVERY),
                                        new LockAction.Check("import", 1))),
                        "READ stock",
                        "SEND orders",
                        "WRITE prices",
                        "CONSUME orders",
                        "LOCK import"),
                needs(new CompositeAction.Idempotent("billing", 1, OFFER), "SEND billing", "SEND orders"),
                needs(new CatalogAction.CreateQueue(orders), "CREATE orders"),
                needs(
                        new CatalogAction.CreateQueue(orders.with(DeliverySettings.UNSET.withTopic("news"))),
                        "CREATE orders",
                        "CONSUME topic:news"),
                needs(
                        new CatalogAction.CreateQueue(orders.with(DeliverySettings.UNSET.withDeadLetters("other"))),
                        "CREATE orders",
                        "CREATE other"),
                needs(
                        new CatalogAction.CreateMap(MapSettings.of("prices", "string", "string")),
                        "CREATE prices",
                        "READ prices"),
                needs(new Query.Get("prices", KEY), "READ prices"),
                needs(new Query.Browse("orders", 0, 1), "CONSUME orders"),
                needs(new Query.StackTrace("orders", 1), "CONSUME orders"),
                needs(new Query.QueueSize("orders"), "SEND orders"),
                needs(new Query.QueueSize("")),
                needs(Request.Write.PROBE),
                needs(new DeliveryAction.Receive("orders", 0, 1)));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void callNeedsExactlyItsGrants(Object call, Set<String> grants) {
        assertThat(denial(call, grants::contains)).isNull();
        for (String missing : grants) {
            assertThat(denial(call, grant -> grants.contains(grant) && !grant.equals(missing)))
                    .as("without %s", missing)
                    .contains("user billing lacks the permission", "role.ROLE.");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SEND, false, false",
        "CONSUME, false, false",
        "MANAGE, false, true",
        "SEND CONSUME, true, true",
        "SEND MANAGE, true, true"
    })
    void removingAJobNeedsSendAndConsumeOrManage(String uses, boolean mayReplace, boolean mayCancel) {
        Predicate<String> granted = grant -> uses.contains(grant.replace(" orders", ""));

        assertThat(denial(OptionActions.offer("orders", KEY, OfferOptions.NONE.replacing(JOB)), granted) == null)
                .isEqualTo(mayReplace);
        assertThat(denial(OptionActions.cancel("orders", JOB), granted) == null).isEqualTo(mayCancel);
    }

    static Stream<Object> refusedCalls() {
        QueueSettings orders = QueueSettings.of("orders", "string");
        return Stream.of(
                put("ngrid.schedules"),
                new Query.Get("ngrid.amqp.claims", KEY),
                new MapAction.ClearMap(Outboxes.MAP),
                acquire("ngrid.backup"),
                new QueueAction.Offer("topic:ngrid.amqp.temporary", List.of(KEY)),
                new QueueAction.Poll(Names.ofTemporary(new UUID(0, 1)), 1),
                new CompositeAction.Atomically(List.of(), List.of(OFFER, put("ngrid.schedules"))),
                new LockAction.Break("import", 0),
                new LockAction.RaiseTokens(1),
                new RestoreAction.RaiseNumbers(1),
                new CatalogAction.DefineQueue(orders.with(DeliverySettings.UNSET.withTopic("news")), true),
                new CatalogAction.DefineQueue(orders, false),
                new CatalogAction.DeleteQueue("orders", "", true),
                new CatalogAction.DeleteMap("prices", true));
    }

    @ParameterizedTest
    @MethodSource("refusedCalls")
    void noPatternPermits(Object call) {
        assertThat(denial(call, _ -> true)).contains("client");
    }

    @Test
    void writingIncludesReading() {
        assertThat(denial(new Query.Get("prices", KEY), "WRITE prices"::equals)).isNull();
    }

    private static @Nullable String denial(Object call, Predicate<String> granted) {
        Permissions permissions = new Permissions("billing", (use, name) -> granted.test(use + " " + name));
        try {
            if (call instanceof Query query) {
                permissions.check(query);
            } else {
                permissions.check((Action) call, GridState.EMPTY);
            }
            return null;
        } catch (Permissions.Denied denied) {
            return denied.getMessage();
        }
    }
}
