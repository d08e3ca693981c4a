package io.ngrid.management.installer;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the {@link Progress} in JMX, whether or not a node runs. The installer registers its copy of this class while it replaces the
 * bundles, and the management bundle registers its own at other times.
 */
public final class ProgressBean {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressBean.class);

    private static final String NAME = "io.ngrid:type=Installation";

    /** The attributes of the MBean. */
    public interface Attributes {
        /** The steps of the latest installation. */
        String[] getProgress();
    }

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final Progress progress;

    /** Registers nothing yet. */
    public ProgressBean(Progress progress) {
        this.progress = progress;
    }

    /** Registers the MBean, unless it exists or there has been no installation. */
    public void register() {
        if (Files.exists(progress.file())) {
            change(name -> server.registerMBean(new Bean(guarded(name)), name));
        }
    }

    private Attributes guarded(ObjectName name) {
        return () -> {
            AccessLists.check(name, "getProgress", null, null);
            return progress.lines().toArray(String[]::new);
        };
    }

    /** Replaces the MBean of the management bundle, which is about to stop. */
    void takeOver() {
        change(server::unregisterMBean);
        register();
    }

    /** Unregisters the MBean, unless it belongs to the other bundle. */
    public void unregister() {
        change(name -> {
            if (Bean.class.getClassLoader().equals(server.getClassLoaderFor(name))) {
                server.unregisterMBean(name);
            }
        });
    }

    private static final class Bean extends StandardMBean {
        Bean(Attributes attributes) {
            super(attributes, Attributes.class, false);
        }

        @Override
        protected String getDescription(MBeanInfo info) {
            return "The latest installation of a release in this container.";
        }

        @Override
        protected String getDescription(MBeanAttributeInfo info) {
            return "The steps, each with its time. The last one starts with OK or FAILED.";
        }
    }

    private interface Change {
        void apply(ObjectName name) throws JMException;
    }

    private static void change(Change change) {
        try {
            change.apply(new ObjectName(NAME));
        } catch (InstanceAlreadyExistsException | InstanceNotFoundException e) {
            // The other bundle has made this change.
        } catch (JMException e) {
            LOG.warn("JMX may not show the progress of the installation", e);
        }
    }
}
