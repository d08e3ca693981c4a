package io.ngrid.services;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Dictionary;
import java.util.List;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.SynchronousConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Preserves the text of {@link MergedDeclarations}. A synchronous listener runs before the one with which Karaf overwrites the file. */
@Component(service = SynchronousConfigurationListener.class, immediate = true)
public final class OriginalFiles implements SynchronousConfigurationListener {
    private static final Logger LOG = LoggerFactory.getLogger(OriginalFiles.class);

    private final ConfigurationAdmin admin;

    @Activate
    public OriginalFiles(@Reference ConfigurationAdmin admin) {
        this.admin = admin;
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getType() != ConfigurationEvent.CM_UPDATED || !event.getPid().startsWith("io.ngrid.")) {
            return;
        }
        try {
            Dictionary<String, Object> properties =
                    admin.getConfiguration(event.getPid(), null).getProperties();
            if (properties != null) {
                ConfigFile file = new ConfigFile(FrameworkUtil.asMap(properties));
                MergedDeclarations.preserve(file);
                logOverriddenKeys(file);
            }
        } catch (IOException e) {
            LOG.warn(
                    "cannot copy the file of {}, which has several declarations: {}",
                    Printable.of(event.getPid()),
                    e.toString());
        }
    }

    /** A stock Karaf removes the ignored lines before a finding can report them. */
    private static void logOverriddenKeys(ConfigFile file) {
        String source = file.source();
        boolean hasText = source.endsWith(".cfg") && !file.otherKeys().isEmpty(); // reading an empty file would wait
        List<String> keys = hasText ? ConfigFile.overriddenKeys(Path.of(source)) : List.of();
        if (!keys.isEmpty()) {
            LOG.warn(
                    "{} has different values for {}, and only the last line of a key applies",
                    Printable.of(source),
                    Printable.of(String.join(" and ", keys)));
        }
    }
}
