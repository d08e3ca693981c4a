package io.ngrid.node.client;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.queue.QueueProfile;
import org.jspecify.annotations.Nullable;

/** Reduces a creation to what a handle asks of a queue or map that exists: its codecs and classes. Other settings are declarations [Q57]. */
public final class Opening {
    private Opening() {}

    /**
     * Returns the reduced creation.
     *
     * @param existing the settings of a queue. A creation must repeat its capacity and policy, which it cannot change. Null for a map
     */
    static Action of(Action creation, @Nullable QueueSettings existing) {
        if (creation instanceof CatalogAction.CreateQueue queue) {
            return existing == null ? creation : new CatalogAction.CreateQueue(of(queue.settings(), existing));
        }
        MapSettings map = ((CatalogAction.CreateMap) creation).settings();
        return new CatalogAction.CreateMap(
                new MapSettings(map.name(), map.keyCodec(), map.keyClasses(), map.valueCodec(), map.valueClasses()));
    }

    /** Reduces the creation of an object that exists, which would otherwise add settings to it [K8]. Returns any other action unchanged. */
    public static Action ofExisting(Action action, CatalogView catalog) {
        if (action instanceof CatalogAction.CreateQueue create) {
            QueueProfile existing = catalog.queue(create.settings().name());
            return existing == null ? action : of(action, existing.settings());
        }
        return action instanceof CatalogAction.CreateMap create
                        && catalog.map(create.settings().name()) != null
                ? of(action, null)
                : action;
    }

    /** Whether a creation has a value that an existing object would adopt. */
    static boolean hasOptionalValues(Action creation) {
        QueueSettings own = creation instanceof CatalogAction.CreateQueue queue ? queue.settings() : null;
        return !of(creation, own).equals(creation);
    }

    static QueueSettings of(QueueSettings own, QueueSettings existing) {
        return new QueueSettings(
                own.name(),
                own.codec(),
                own.classes(),
                existing.capacity(),
                existing.fullPolicy(),
                DeliverySettings.UNSET);
    }
}
