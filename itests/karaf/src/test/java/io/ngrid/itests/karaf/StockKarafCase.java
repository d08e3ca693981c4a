package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;

import java.io.File;
import java.util.List;
import org.apache.karaf.itests.KarafTestSupport;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.junit.After;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.CoreOptions;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.OptionUtils;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;

/** Installs and uninstalls NGrid repeatedly in a stock Karaf. The process tests check that the KAR is complete. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class StockKarafCase extends KarafTestSupport {
    {
        retry = new Retry(false); // do not retry a failed test
    }

    @Override
    @Configuration
    public Option[] config() {
        return OptionUtils.combine(
                Containers.stockKaraf(super.config()),
                CoreOptions.systemProperty("ngrid.kar").value(System.getProperty("ngrid.kar")));
    }

    /** Uses no NGrid class, which would wire the test bundle to the bundles that are uninstalled. */
    @Test
    public void repeatedInstallationLeaksNoThreads() throws Exception {
        installKar();
        assertFeatureNotInstalled("ngrid"); // installing the KAR does not install its features
        for (int i = 0; i < 3; i++) {
            installAndAssertFeature("ngrid");
            await("a node")
                    .atMost(Containers.TIMEOUT)
                    .until(() -> bundleContext.getServiceReference("io.ngrid.api.NGridNode") != null);
            assertFalse(threads().isEmpty());

            featureService.uninstallFeature("ngrid");
            assertNull(findBundleByName("io.ngrid.node"));
            await("threads have ended").atMost(Containers.TIMEOUT).until(StockKarafCase::threads, List::isEmpty);
        }
    }

    /** Otherwise Aries JMX lists all services for each registration, which takes quadratic time with many queues. */
    @Test
    public void installationDisablesTheListOfServicesInNotifications() throws Exception {
        installKar();
        installAndAssertFeature("ngrid");

        assertEquals(
                "false",
                configurationAdmin
                        .getConfiguration("org.apache.aries.jmx.framework.StateConfig", null)
                        .getProperties()
                        .get("attributeChangeNotificationEnabled"));
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("ngrid-") || name.startsWith("globalEventExecutor"))
                .toList();
    }

    private void installKar() throws Exception {
        if (featureService.getFeature("ngrid") == null) {
            executeCommand(
                    "kar:install " + new File(System.getProperty("ngrid.kar")).toURI(), new RolePrincipal("admin"));
        }
    }

    @After
    public void uninstall() throws Exception {
        if (featureService.isInstalled(featureService.getFeature("ngrid"))) {
            featureService.uninstallFeature("ngrid");
        }
    }
}
