package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the class lists of a handle's codecs to its creation, and checks them against the cluster's. The state machine accepts
 * only a prefix or an extension of the recorded list, at every feature level, so it decides races between handles.
 */
final class ClassListResolver {
    private static final Logger LOG = LoggerFactory.getLogger(ClassListResolver.class);

    private final GridClient client;
    private final Action create;
    final RecordedSettings.Lookup lookup;
    private final List<String> codecNames;
    private final List<ClassList> lists = new ArrayList<>();
    private final boolean declared;
    private volatile @Nullable Object checkedVersion;

    /** Comparing the settings costs far more than the part of an atomic step that needs the result. */
    private volatile @Nullable Object recordedVersion;

    /** Takes the codec of a queue, or the key and value codecs of a map; none for a handle that does not decode. */
    ClassListResolver(GridClient client, Action create, Codec<?>... codecs) {
        this.client = client;
        this.create = create;
        if (create instanceof CatalogAction.CreateMap action) {
            MapSettings map = action.settings();
            lookup = new RecordedSettings.Lookup(client, true, map.name());
            codecNames = List.of(map.keyCodec(), map.valueCodec());
            if (codecs.length > 0) {
                lists.add(ClassList.of("key.classes", map.keyCodec(), map.keyClasses(), codecs[0]));
                lists.add(ClassList.of("value.classes", map.valueCodec(), map.valueClasses(), codecs[1]));
            }
        } else {
            QueueSettings queue = ((CatalogAction.CreateQueue) create).settings();
            lookup = new RecordedSettings.Lookup(client, false, queue.name());
            codecNames = List.of(queue.codec());
            if (codecs.length > 0) {
                lists.add(ClassList.of("classes", queue.codec(), queue.classes(), codecs[0]));
            }
        }
        declared = lists.stream().allMatch(ClassList::isDeclared);
    }

    /** Whether the local state has the object with the codecs and classes of this handle. */
    boolean isRecordedLocally() {
        Object version = lookup.localSettings(); // first, so that a concurrent change cannot be taken for checked
        if (version != null && version == recordedVersion) {
            return true;
        }
        try {
            Action own = declared ? create : resolve(lookup.local());
            boolean recorded =
                    client.hasCreated(Opening.of(own, version instanceof QueueSettings queue ? queue : null));
            recordedVersion = recorded ? version : null;
            return recorded;
        } catch (ConfigurationException e) {
            return false; // the local state may be stale, so proposal() decides
        }
    }

    /** Whether a list that was set or extended after this handle's first operation contradicts its codecs. */
    boolean conflictsLocally() {
        try {
            if (!declared) {
                checkLocally();
            }
            return false;
        } catch (ConfigurationException e) {
            return true;
        }
    }

    /** Throws a ConfigurationException if the local state has a class of these codecs at another position. */
    void checkLocally() {
        Object version = lookup.localSettings();
        if (version != checkedVersion) {
            resolve(lookup.local());
            checkedVersion = version;
        }
    }

    /** The creation to propose; fails with a ConfigurationException if a class is at another position. */
    CompletableFuture<Action> proposal(long timeoutNanos) {
        return declared
                ? CompletableFuture.completedFuture(create)
                : lookup.current(timeoutNanos).thenApply(this::resolve);
    }

    private Action resolve(RecordedSettings recorded) {
        if (lists.isEmpty() || (recorded.exists() && !recorded.codecs().equals(codecNames))) {
            return create; // the state machine rejects a different codec
        }
        List<String> warnings = new ArrayList<>();
        List<List<String>> resolved = new ArrayList<>();
        for (int i = 0; i < lists.size(); i++) {
            resolved.add(lists.get(i).resolve(recorded, recorded.classesOf(i, codecNames.get(i)), warnings::add));
        }
        for (String warning : warnings) {
            if (client.warnings().isNew(warning)) {
                LOG.warn("{}", Printable.of(warning));
            }
        }
        return create instanceof CatalogAction.CreateMap map
                ? new CatalogAction.CreateMap(map.settings().withClasses(resolved.get(0), resolved.get(1)))
                : new CatalogAction.CreateQueue(
                        ((CatalogAction.CreateQueue) create).settings().withClasses(resolved.get(0)));
    }
}
