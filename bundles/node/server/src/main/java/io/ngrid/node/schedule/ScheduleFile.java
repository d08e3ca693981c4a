package io.ngrid.node.schedule;

import io.ngrid.api.CodecException;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Schedule;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys of an {@code io.ngrid.schedule-*.cfg} file. */
public final class ScheduleFile {
    /** The parser of the key {@code name}. */
    public static final Value<String> NAME =
            Value.text(Settings.name("map").allowed()).map(name -> Names.check("schedule", name));

    private static final Value<String> ELEMENT = Value.freeText("text of at most 8 KiB");
    private static final Value<String> ORDERING_KEY = Value.freeText(
                    "1 to " + OfferOptions.MAX_ORDERING_KEY + " characters")
            .map(key -> OfferOptions.NONE.withOrderingKey(key).orderingKey().orElseThrow());
    private static final Value<Optional<Duration>> TTL =
            Value.wordOr("none", Optional.empty(), Value.duration("1s", "3660d").map(Optional::of));

    /** The table from which the metatype and the manual are generated. */
    public static final List<ConfigKey<ScheduleFile>> KEYS = List.of(
            ConfigKey.of("name", NAME, (ScheduleFile file, String name) -> file.name = name)
                    .described("The name of the schedule. It is required."),
            ConfigKey.<ScheduleFile>readSeparately("cron")
                    .within("a cron expression or macro")
                    .described("When the element is offered, as in `30 2 * * MON-FRI` or `@daily`. It is required."),
            ConfigKey.of(
                            "dialect",
                            Value.oneOf(Schedule.Dialect.class),
                            (ScheduleFile file, Schedule.Dialect dialect) -> file.dialect = dialect)
                    .byDefault(Schedule.Dialect.UNIX)
                    .described("The [syntax](../java/cron.md#quartz-and-spring) of `cron`."),
            ConfigKey.of("zone", Occurrences.ZONE, (ScheduleFile file, ZoneId zone) -> file.zone = zone)
                    .described(
                            "The time zone of `cron`. It is required, because the default zones of the nodes could differ."),
            ConfigKey.of("queue", Settings.name("queue"), (ScheduleFile file, String queue) -> file.targets.add(queue))
                    .described("The queue that receives the element. Set either this key or `topic`."),
            ConfigKey.of(
                            "topic",
                            Settings.name("topic"),
                            (ScheduleFile file, String topic) -> file.targets.add(Names.ofTopic(topic)))
                    .described("The topic to which the element is published."),
            ConfigKey.<ScheduleFile>readSeparately("element")
                    .within(ELEMENT.allowed())
                    .described(
                            "The element, for a target with the codec `string`, `bytes`, `json` or `ngrid.amqp`. Without this key, it is the name of the schedule."),
            ConfigKey.of(
                            "element.ttl",
                            TTL,
                            (ScheduleFile file, Optional<Duration> ttl) -> file.options =
                                    ttl.map(file.options::withTimeToLive).orElse(file.options))
                    .described("The time after its offer at which an unconsumed element expires, such as `1h`."),
            ConfigKey.<ScheduleFile>readSeparately("ordering.key")
                    .within(ORDERING_KEY.allowed())
                    .described(
                            "The [ordering key](../java/ordering.md) of the elements, which keeps a job from overlapping with the previous one."),
            ConfigKey.of(
                            "missed",
                            Value.oneOf(Schedule.Missed.class),
                            (ScheduleFile file, Schedule.Missed missed) -> file.missed = missed)
                    .byDefault(Schedule.Missed.ONCE)
                    .described(
                            "After a downtime, `once` offers the latest missed occurrence, and `skip` offers none that is more than a minute late."));

    private final List<String> targets = new ArrayList<>();
    private @Nullable String name;
    private @Nullable ZoneId zone;
    private Schedule.Dialect dialect = Schedule.Dialect.UNIX;
    private OfferOptions options = OfferOptions.NONE;
    private Schedule.Missed missed = Schedule.Missed.ONCE;

    private ScheduleFile() {}

    /** @throws ConfigurationException if the file is invalid */
    public static Definition read(ConfigFile source) {
        ScheduleFile file = new ScheduleFile();
        KEYS.forEach(key -> key.reader().accept(source, file));
        Value<String> syntax = CronFields.value(file.dialect).map(CronFields::text);
        String cron = source.readFields("cron", syntax);
        String element = source.readAsTyped("element", ELEMENT);
        String orderingKey = source.readAsTyped("ordering.key", ORDERING_KEY);
        source.refuseOtherKeys();
        Schedule schedule = new Schedule(
                required(source, "name", NAME, file.name),
                required(source, "cron", syntax, cron),
                required(source, "zone", Occurrences.ZONE, file.zone),
                file.missed,
                file.dialect);
        if (file.targets.size() != 1) {
            throw source.error("queue", "or topic must be set, but not both", null);
        }
        try {
            return Definition.ofText(
                    schedule,
                    file.targets.getFirst(),
                    Objects.requireNonNullElse(element, schedule.name()),
                    orderingKey == null ? file.options : file.options.withOrderingKey(orderingKey));
        } catch (IllegalArgumentException | CodecException e) {
            throw source.error("element", "is not allowed: " + e.getMessage(), e);
        }
    }

    private static <T> T required(ConfigFile source, String key, Value<T> kind, @Nullable T value) {
        if (value == null) {
            throw source.error(key, "is missing; allowed: " + kind.allowed(), null);
        }
        return value;
    }
}
