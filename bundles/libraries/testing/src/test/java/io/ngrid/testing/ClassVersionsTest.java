package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.StoredAs;
import io.ngrid.json.JsonCodecs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two versions of an application use the same maps and queues. */
@Timeout(120)
class ClassVersionsTest {
    interface Old {
        record Account(long balance) {}

        record Bank(Account main, Optional<Account> spare, Map<String, Account> named, List<Account> all) {}

        class Ledger {
            public List<Entry> entries = new ArrayList<>();
        }

        class Entry {
            public long cents;
        }
    }

    interface New {
        record Account(long balance, boolean blocked) {}

        record Bank(
                Account main, Optional<Account> spare, Map<String, Account> named, List<Account> all, Owner owner) {}

        record Owner(String name, List<Account> accounts) {}

        class Ledger {
            public List<Entry> entries = new ArrayList<>();
        }

        class Entry {
            public long cents;
            public String note = "";
        }
    }

    @AutoClose
    private final TestNode grid = TestNode.start();

    private static <T> Codec<T> codec(String name, Class<T> type, Class<?>... parts) {
        Codec<T> codec = name.equals("json")
                ? JsonCodecs.of(type)
                : Codecs.kryo(
                        type.getClassLoader(),
                        Stream.concat(Stream.of(type), Stream.of(parts)).toArray(Class<?>[]::new));
        return Codecs.withClassNames(
                codec,
                IntStream.range(0, codec.registeredClassNames().size())
                        .mapToObj(i -> "com.acme.Class" + i)
                        .toList());
    }

    private <T> DistributedMap<String, T> map(String codec, Class<T> type, Class<?>... parts) {
        return grid.map("values", Codecs.string(), codec(codec, type, parts));
    }

    private static Old.Account plus(Old.Account account, long amount) {
        return new Old.Account(account.balance() + amount);
    }

    private static Old.Account sum(Old.Account one, Old.Account other) {
        return plus(one, other.balance());
    }

    private static New.Account blocked(long balance) {
        return new New.Account(balance, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "kryo"})
    void everyUpdateKeepsANewField(String codec) {
        DistributedMap<String, New.Account> current = map(codec, New.Account.class);
        DistributedMap<String, Old.Account> old = map(codec, Old.Account.class);
        current.put("ann", blocked(0));
        List<Runnable> updates = List.of(
                () -> old.compute("ann", (_, was) -> was == null ? null : plus(was, 1)),
                () -> old.computeIfPresent("ann", (_, was) -> plus(was, 1)),
                () -> old.merge("ann", new Old.Account(1), ClassVersionsTest::sum),
                () -> old.merge("ann", new Old.Account(1), ClassVersionsTest::sum, Expiry.KEEP),
                () -> old.replaceAll((_, was) -> plus(was, 1)),
                () -> old.entrySet().forEach(entry -> entry.setValue(plus(entry.getValue(), 1))));

        for (int i = 0; i < updates.size(); i++) {
            updates.get(i).run();
            assertThat(current.get("ann")).isEqualTo(blocked(i + 1));
        }

        old.put("ann", new Old.Account(1));
        assertThat(current.get("ann")).isEqualTo(new New.Account(1, false));
        current.put("ann", blocked(0));
        assertThat(old.compute("ann", (_, _) -> null)).isNull();
        assertThat(current).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "kryo"})
    void nestedObjectsKeepTheirNewFields(String codec) {
        DistributedMap<String, New.Bank> current = map(codec, New.Bank.class, New.Account.class, New.Owner.class);
        New.Owner owner = new New.Owner("ann", List.of(blocked(7), blocked(8)));
        current.put(
                "bank",
                new New.Bank(
                        blocked(1),
                        Optional.of(blocked(2)),
                        Map.of("a", blocked(3)),
                        List.of(blocked(4), new New.Account(5, false), blocked(6)),
                        owner));

        map(codec, Old.Bank.class, Old.Account.class).computeIfPresent("bank", (_, bank) -> {
            Map<String, Old.Account> named = new HashMap<>(bank.named());
            named.replaceAll((_, account) -> plus(account, 10));
            named.put("b", new Old.Account(0));
            return new Old.Bank(
                    plus(bank.main(), 10),
                    bank.spare().map(account -> plus(account, 10)),
                    named,
                    List.of(new Old.Account(9), bank.all().get(2), bank.all().get(1)));
        });

        assertThat(current.get("bank"))
                .isEqualTo(new New.Bank(
                        blocked(11),
                        Optional.of(blocked(12)),
                        Map.of("a", blocked(13), "b", new New.Account(0, false)),
                        List.of(new New.Account(9, false), blocked(6), new New.Account(5, false)),
                        owner));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "kryo"})
    void anElementThatIsModifiedInPlaceKeepsItsNewField(String codec) {
        DistributedMap<String, New.Ledger> current = map(codec, New.Ledger.class, New.Entry.class);
        New.Ledger ledger = new New.Ledger();
        ledger.entries.add(new New.Entry());
        ledger.entries.getFirst().note = "tea";
        current.put("ledger", ledger);

        map(codec, Old.Ledger.class, Old.Entry.class).replaceAll((_, stored) -> {
            stored.entries.getFirst().cents = 5;
            stored.entries.addFirst(new Old.Entry());
            return stored;
        });

        assertThat(current.values())
                .flatExtracting(each -> each.entries)
                .extracting(entry -> entry.cents + entry.note)
                .containsExactly("0", "5tea");
    }

    record Payment(long cents) {}

    record Renamed(long amount) {}

    record Annotated(@StoredAs("cents") long amount) {}

    @Test
    void anElementWithARenamedKryoFieldIsADeadLetterUntilTheClassHasTheAnnotation() {
        grid.queue("payments", codec("kryo", Payment.class)).add(new Payment(3600));
        List<Object> handled = new ArrayList<>();

        grid.runUntilIdle(grid.queue("payments", codec("kryo", Renamed.class)), payment -> handled.add(payment));
        assertThat(handled).isEmpty();

        DistributedQueue<Annotated> payments = grid.queue("payments", codec("kryo", Annotated.class));
        assertThat(payments.redrive(10)).isEqualTo(1);
        assertThat(payments.poll()).isEqualTo(new Annotated(3600));
    }
}
