package io.ngrid.services;

import io.ngrid.api.MapSettings;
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

/** Receives the io.ngrid.map-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = MapFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + MapFile.PID)
@Designate(ocd = MapFile.Keys.class, factory = true)
public final class MapFile extends DeclaredFiles<MapSettings> {
    static final String PID = "io.ngrid.map";

    /** Repeats {@link Settings#MAP} for the OSGi metatype, which is generated from annotations. A test compares them. */
    @ObjectClassDefinition(
            id = PID,
            name = "NGrid map",
            description = "A map that is replicated to all nodes. It is created with the settings of the first"
                    + " node that declares it.")
    @interface Keys {
        @AttributeDefinition(description = "Name of the map: letters, digits, dot, underscore, hyphen.")
        String name();

        @AttributeDefinition(
                name = "key.codec",
                description =
                        "Codec of the keys: string, bytes, kryo, json, ngrid.amqp, or the name of a codec service.")
        String key_codec() default "string";

        @AttributeDefinition(
                name = "key.classes",
                required = false,
                description = "Class names for the codec of the keys, separated by commas; for json,"
                        + " their type first. Only append.")
        String key_classes() default "";

        @AttributeDefinition(
                name = "value.codec",
                description =
                        "Codec of the values: string, bytes, kryo, json, ngrid.amqp, or the name of a codec service.")
        String value_codec() default "string";

        @AttributeDefinition(
                name = "value.classes",
                required = false,
                description = "Class names for the codec of the values, separated by commas; for json,"
                        + " their type first. Only append.")
        String value_classes() default "";

        @AttributeDefinition(
                required = false,
                description = "Time to live of entries that are put without one, such as 1h; none for no expiry.")
        String ttl() default "";
    }

    @Activate
    public MapFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.maps(), Settings.MAP::read, new RefusedFiles(bundle));
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
