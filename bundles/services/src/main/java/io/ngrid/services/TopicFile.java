package io.ngrid.services;

import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.Settings;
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

/** Receives the io.ngrid.topic-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = TopicFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + TopicFile.PID)
@Designate(ocd = TopicFile.Keys.class, factory = true)
public final class TopicFile extends DeclaredFiles<TopicSettings> {
    static final String PID = "io.ngrid.topic";

    /** Repeats {@link Settings#TOPIC} for the OSGi metatype, which is generated from annotations. A test compares them. */
    @ObjectClassDefinition(
            id = PID,
            name = "NGrid topic",
            description = "A topic that delivers each publication to all its subscriptions. It is created with the"
                    + " settings of the first node that declares it.")
    @interface Keys {
        @AttributeDefinition(description = "Name of the topic: letters, digits, dot, underscore, hyphen.")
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

        @AttributeDefinition(
                name = "dedup.window",
                description = "How long the deduplication key of a publication is remembered, such as 1h.")
        String dedup_window() default "5m";
    }

    @Activate
    public TopicFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.topics(), Settings.TOPIC::read, new RefusedFiles(bundle));
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
