package io.ngrid.services;

import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.Settings;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** Receives the io.ngrid.queue-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = QueueFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + QueueFile.PID)
@Designate(ocd = QueueFile.Keys.class, factory = true)
public final class QueueFile extends DeclaredFiles<QueueSettings> {
    static final String PID = "io.ngrid.queue";

    /** Repeats {@link Settings#QUEUE} for the OSGi metatype, which is generated from annotations. A test compares them. */
    @ObjectClassDefinition(
            id = PID,
            name = "NGrid queue",
            description = "A queue that is replicated to all nodes. It is created with the settings of the first"
                    + " node that declares it.")
    @interface Keys {
        @AttributeDefinition(description = "Name of the queue: letters, digits, dot, underscore, hyphen.")
        String name();

        @AttributeDefinition(
                description =
                        "Codec of the elements: string, bytes, kryo, json, ngrid.amqp, or the name of a codec service.")
        String codec() default "string";

        @AttributeDefinition(
                required = false,
                description = "Class names for the codec of the elements, separated by commas; for json,"
                        + " their type first. Only append.")
        String classes() default "";

        @AttributeDefinition(required = false, description = "Maximum number of elements; none for no limit.")
        String capacity() default "";

        @AttributeDefinition(
                name = "full.policy",
                description = "What happens to an offer when the queue is full.",
                options = {@Option("reject"), @Option("drop-oldest")})
        String full_policy() default "reject";

        @AttributeDefinition(
                name = "capacity.bytes",
                required = false,
                description = "Maximum total size of the elements, such as 512MB; none for no limit.")
        String capacity_bytes() default "";

        @AttributeDefinition(
                name = "element.ttl",
                required = false,
                description = "Time after which an unconsumed element expires, such as 1h; none for no expiry.")
        String element_ttl() default "";

        @AttributeDefinition(
                name = "max.deliveries",
                description = "Attempts before an element becomes a dead letter; 0 for no limit.")
        String max_deliveries() default "20";

        @AttributeDefinition(
                name = "dead.letters",
                required = false,
                description = "Name of the dead-letter queue; by default this queue's name followed by .dlq.")
        String dead_letters() default "";

        @AttributeDefinition(
                name = "dead.letters.max",
                required = false,
                description = "Maximum number of dead letters, beyond which the oldest are dropped; none for no limit.")
        String dead_letters_max() default "";

        @AttributeDefinition(
                description = "With strict, the elements of one receive must be settled before more are delivered.",
                options = {@Option("normal"), @Option("strict")})
        String order() default "normal";

        @AttributeDefinition(
                name = "dedup.window",
                description = "How long the deduplication key of an offer is remembered, such as 1h.")
        String dedup_window() default "5m";

        @AttributeDefinition(required = false, description = "Name of the topic that this queue subscribes to.")
        String topic() default "";

        @AttributeDefinition(
                required = false,
                description = "Publications of the topic that enter this queue, such as region=eu|us, type=order.")
        String filter() default "all";

        @AttributeDefinition(
                name = "redelivery.delay",
                required = false,
                description =
                        "Pause after the second failed delivery to a JMS or AMQP client; none for that of the server.")
        String redelivery_delay() default "";

        @AttributeDefinition(
                name = "redelivery.delay.max",
                required = false,
                description = "Limit up to which that pause doubles; none for that of the server.")
        String redelivery_delay_max() default "";

        @AttributeDefinition(
                name = "redelivery.delay.first",
                required = false,
                description =
                        "Pause after the first failed delivery to a JMS or AMQP client; none for that of the server.")
        String redelivery_delay_first() default "";

        @AttributeDefinition(
                name = "expiry.policy",
                description = "What happens to an expired element.",
                options = {@Option("drop"), @Option("dead-letter")})
        String expiry_policy() default "drop";

        @AttributeDefinition(
                required = false,
                description =
                        "Pattern of the policy that the queue follows; with none, ngrid:policy-apply keeps its settings.")
        String policy() default "";
    }

    private final GridObjects<TopicSettings> topics;

    @Activate
    public QueueFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.queues(), Settings.QUEUE::read, new RefusedFiles(bundle));
        topics = grid.topics();
    }

    /** A subscription that names no codec has the codec and classes of its topic. */
    @Override
    Supplier<@Nullable QueueSettings> completion(QueueSettings settings, ConfigFile content) {
        String name = settings.deliveries().topic();
        if (name == null || !content.delivered("codec").isEmpty()) {
            return () -> settings;
        }
        GridObject<TopicSettings> topic = topics.object(name);
        return () -> inherit(settings, topic.known());
    }

    private static @Nullable QueueSettings inherit(
            QueueSettings queue, GridObject.@Nullable Effective<TopicSettings> topic) {
        if (topic == null) {
            return null;
        }
        TopicSettings file = topic.file(); // only it has this container's names for renamed classes
        TopicSettings from =
                file != null && file.codec().equals(topic.settings().codec()) ? file : topic.settings();
        return new QueueSettings(
                queue.name(), from.codec(), from.classes(), queue.capacity(), queue.fullPolicy(), queue.deliveries());
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
