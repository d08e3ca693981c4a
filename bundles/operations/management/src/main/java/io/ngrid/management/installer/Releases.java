package io.ngrid.management.installer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.features.ConfigFileInfo;
import org.apache.karaf.features.Dependency;
import org.apache.karaf.features.DeploymentEvent;
import org.apache.karaf.features.DeploymentListener;
import org.apache.karaf.features.Feature;
import org.apache.karaf.features.FeatureState;
import org.apache.karaf.features.FeaturesService;
import org.apache.karaf.features.FeaturesService.Option;
import org.apache.karaf.features.Repository;
import org.apache.karaf.kar.KarService;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;
import org.osgi.util.tracker.ServiceTracker;

/** The releases of NGrid in Karaf. Each is a feature repository named {@code ngrid-VERSION}, which usually comes from a KAR. */
final class Releases {
    private static final String PREFIX = "ngrid-";

    private static final String CORE = "ngrid-core";
    private static final long SERVICE_MILLIS = 120_000;

    private final BundleContext context;

    Releases(BundleContext context) {
        this.context = context;
    }

    /** Waits for the service, because the container may be starting. The bundle holds it until it stops. */
    private <T> T service(Class<T> type) throws InterruptedException {
        ServiceTracker<T, T> tracker = new ServiceTracker<>(context, type, null);
        tracker.open();
        T service = tracker.waitForService(SERVICE_MILLIS);
        if (service == null) {
            throw new IllegalStateException("Karaf's " + type.getSimpleName() + " is not running");
        }
        return service;
    }

    private FeaturesService features() throws InterruptedException {
        return service(FeaturesService.class);
    }

    private List<Repository> all() throws Exception {
        return Stream.of(features().listRepositories())
                .filter(repository -> String.valueOf(repository.getName()).startsWith(PREFIX)
                        && feature(repository, CORE).isPresent())
                .toList();
    }

    private Repository of(String version) throws Exception {
        return find(version)
                .orElseThrow(() -> new IllegalStateException(
                        "Karaf has no feature repository " + PREFIX + version + "; the log may have the reason"));
    }

    private Optional<Repository> find(String version) throws Exception {
        return all().stream()
                .filter(repository -> repository.getName().equals(PREFIX + version))
                .findAny();
    }

    private static Optional<Feature> feature(Repository repository, String name) {
        return Stream.of(repository.getFeatures())
                .filter(feature -> feature.getName().equals(name))
                .findAny();
    }

    /**
     * The IDs of the installed features. It includes those that others have brought, because Karaf could choose any version for them.
     * Only the core is left out if the feature {@code ngrid} determines its version.
     */
    Set<String> installed() throws Exception {
        FeaturesService service = features();
        Set<String> ids = new TreeSet<>();
        for (Repository repository : all()) {
            boolean pinned =
                    feature(repository, "ngrid").filter(service::isInstalled).isPresent();
            for (Feature feature : repository.getFeatures()) {
                if (service.isInstalled(feature)
                        && (!pinned || !feature.getName().equals(CORE) || service.isRequired(feature))) {
                    ids.add(feature.getId());
                }
            }
        }
        if (ids.isEmpty()) {
            throw new IllegalStateException("NGrid was not installed as a feature");
        }
        return ids;
    }

    /** The features with these IDs. */
    List<Feature> features(Set<String> ids) throws Exception {
        return all().stream()
                .flatMap(release -> Stream.of(release.getFeatures()))
                .filter(feature -> ids.contains(feature.getId()))
                .toList();
    }

    /** The locations of the bundles that the installed features of others list, and that have been uninstalled. */
    Set<String> uninstalledBundles() throws Exception {
        return Stream.of(features().listInstalledFeatures())
                .flatMap(feature -> feature.getBundles().stream())
                .filter(bundle -> !bundle.isDependency())
                .map(bundle -> bundle.getLocation().strip())
                .filter(location -> !location.startsWith(Bundles.OURS) && context.getBundle(location) == null)
                .collect(Collectors.toSet());
    }

    /** Returns a part of the running release that Karaf could not install again, if there is one. */
    Optional<String> lostPart(String version) throws Exception {
        if (find(version).isEmpty()) {
            return Optional.of("the feature repository " + PREFIX + version);
        }
        Set<String> locations = bundles(version);
        locations.retainAll(
                new Bundles(context).ours().stream().map(Bundles::source).toList());
        locations.add(uri(version).toString());
        for (String location : locations) {
            try {
                open(location).close();
            } catch (IOException e) {
                return Optional.of(location);
            }
        }
        return Optional.empty();
    }

    /** Replaces an earlier KAR of this version, which may be the broken one of a failed attempt. Its features stay installed. */
    void add(String version, Path kar) throws Exception {
        remove(version);
        service(KarService.class).install(kar.toUri());
    }

    /** Whether a feature of this release is installed. */
    boolean isInUse(String version) throws Exception {
        return find(version).stream()
                .flatMap(release -> Stream.of(release.getFeatures()))
                .anyMatch(features()::isInstalled);
    }

    /** The same features in another version. */
    Set<String> replacements(Set<String> ids, String version) throws Exception {
        Repository release = of(version);
        requireNoOtherVersion(release);
        Set<String> replacements = new TreeSet<>();
        for (String id : ids) {
            String name = id.substring(0, id.indexOf('/'));
            replacements.add(feature(release, name)
                    .orElseThrow(
                            () -> new IllegalStateException("it has no feature " + name + "; uninstall that first"))
                    .getId());
        }
        return replacements;
    }

    /** Karaf would satisfy an application's feature that excludes the new version by running both versions. */
    private void requireNoOtherVersion(Repository release) throws Exception {
        FeaturesService service = features();
        for (Feature dependent : service.listInstalledFeatures()) {
            if (feature(release, dependent.getName()).isPresent()) {
                continue;
            }
            for (Dependency dependency : dependent.getDependencies()) {
                Optional<Feature> wanted = feature(release, dependency.getName());
                if (wanted.isPresent() && dependency.hasVersion() && !accepts(dependency, wanted.get())) {
                    throw new IllegalStateException(
                            "the feature " + dependent.getId() + " accepts only " + dependency.getName() + " "
                                    + dependency.getVersion() + "; give it a range such as [1.5,2)");
                }
            }
        }
    }

    /** For a range, Karaf's lookup returns only the highest match. */
    private boolean accepts(Dependency dependency, Feature feature) throws Exception {
        return dependency.getVersion().matches("[\\[(].*")
                ? new VersionRange(dependency.getVersion()).includes(Version.parseVersion(feature.getVersion()))
                : Stream.of(features().getFeatures(dependency.getName(), dependency.getVersion()))
                        .anyMatch(accepted -> accepted.getId().equals(feature.getId()));
    }

    /** The locations of the bundles that one release has and another lacks. */
    Set<String> bundlesOnlyIn(String version, String other) throws Exception {
        Set<String> locations = bundles(version);
        locations.removeAll(bundles(other));
        return locations;
    }

    private Set<String> bundles(String version) throws Exception {
        Set<String> locations = new TreeSet<>();
        for (Feature feature : of(version).getFeatures()) {
            Stream.concat(
                            feature.getBundles().stream(),
                            feature.getConditional().stream().flatMap(part -> part.getBundles().stream()))
                    .map(bundle -> bundle.getLocation().strip())
                    .filter(location -> location.startsWith(Bundles.OURS))
                    .forEach(locations::add);
        }
        return locations;
    }

    /** Karaf forgets the bundles that an unfinished deployment has installed, so it would never start or uninstall them. */
    void removeUnlessInstalled(Set<String> ids, Set<String> locations) throws InterruptedException, BundleException {
        FeaturesService service = features();
        if (ids.stream().allMatch(id -> service.getState(id) == FeatureState.Uninstalled)) {
            new Bundles(context).uninstall(locations);
        }
    }

    void simulate(Set<String> ids) throws Exception {
        features().installFeatures(ids, EnumSet.of(Option.Upgrade, Option.Simulate));
    }

    URI uri(String version) throws Exception {
        return of(version).getURI();
    }

    /** Fails if {@link #install} could not hide the releases that outrank this one. */
    void requireRemovableAbove(String version) throws Exception {
        for (URI higher : above(uri(version))) {
            Optional<Repository> other = naming(higher);
            if (other.isPresent()) {
                throw new IllegalStateException(
                        "the feature repository " + other.get().getURI() + " names " + higher
                                + ", so Karaf would run both versions; remove that line");
            }
        }
    }

    private Optional<Repository> naming(URI release) throws Exception {
        return Stream.of(features().listRepositories())
                .filter(other -> List.of(other.getRepositories()).contains(release))
                .findAny();
    }

    private List<URI> above(URI release) throws Exception {
        Version limit = version(features().createRepository(release));
        return all().stream()
                .filter(other -> outranks(version(other), limit))
                .map(Repository::getURI)
                .toList();
    }

    /** Karaf takes a bundle that two releases share from the one whose version is higher as text, so it also prefers 1.9 to 1.10. */
    private static boolean outranks(Version other, Version wanted) {
        return other.compareTo(wanted) > 0 || other.toString().compareTo(wanted.toString()) > 0;
    }

    private static Version version(Repository release) {
        return Version.parseVersion(feature(release, CORE).orElseThrow().getVersion());
    }

    /**
     * Replaces the installed features with those of a release.
     *
     * @param omittedFiles the paths of the files that Karaf must not write
     * @param beforeStart runs when the new bundles are installed, before Karaf starts any bundle
     */
    void install(URI release, Set<String> ids, Set<String> omittedFiles, Runnable beforeStart) throws Exception {
        FeaturesService service = features();
        service.addRepository(release);
        List<URI> higher = above(release);
        if (!higher.isEmpty()) {
            // Karaf would resolve dependencies without a version to a higher release, and run it beside this one.
            hide(higher, requirements(ids));
        }
        try {
            for (Feature feature : features(ids)) {
                FeatureFiles.omit(feature, omittedFiles);
            }
            deploy(() -> service.installFeatures(ids, EnumSet.of(Option.Upgrade)), beforeStart);
        } finally {
            service.refreshRepository(release);
        }
    }

    /** Those of the features that {@code feature:stop} has stopped. */
    Set<String> stopped(Set<String> ids) throws InterruptedException {
        FeaturesService service = features();
        return ids.stream()
                .filter(id -> service.getState(id) == FeatureState.Resolved)
                .collect(Collectors.toSet());
    }

    /** Stops features. That is a deployment too, which starts the bundles of all others. */
    void stop(Set<String> ids, Runnable beforeStart) throws Exception {
        Map<String, FeatureState> states =
                ids.stream().collect(Collectors.toMap(id -> id, id -> FeatureState.Resolved));
        deploy(
                () -> features()
                        .updateFeaturesState(Map.of(FeaturesService.ROOT_REGION, states), EnumSet.noneOf(Option.class)),
                beforeStart);
    }

    private void deploy(Step deployment, Runnable beforeStart) throws Exception {
        FeaturesService service = features();
        DeploymentListener listener = event -> {
            if (event == DeploymentEvent.BUNDLES_RESOLVED) {
                beforeStart.run();
            }
        };
        service.registerListener(listener);
        try {
            deployment.run();
        } finally {
            service.unregisterListener(listener);
        }
    }

    /**
     * Removes repositories, even if their features are installed. The only call that does so also deploys requirements in the background,
     * without a result, so that part is simulated.
     */
    private void hide(List<URI> hidden, Map<String, Set<String>> requirements) throws Exception {
        Set<URI> repositories = new HashSet<>();
        Stream.of(features().listRequiredRepositories()).forEach(repository -> repositories.add(repository.getURI()));
        repositories.removeAll(hidden);
        features().updateReposAndRequirements(repositories, requirements, EnumSet.of(Option.Simulate));
    }

    private Map<String, Set<String>> requirements(Set<String> ids) throws InterruptedException {
        Map<String, Set<String>> regions = features().listRequirements();
        Set<String> root = regions.computeIfAbsent(FeaturesService.ROOT_REGION, region -> new HashSet<>());
        for (String id : ids) {
            String[] parts = id.split("/", 2);
            root.removeIf(requirement -> requirement.startsWith("feature:" + parts[0] + "/"));
            root.add("feature:" + parts[0] + "/[" + parts[1] + "," + parts[1] + "]");
        }
        return regions;
    }

    /** Keeps a release that another repository names. The repository goes first, or the KAR would try to uninstall features. */
    void remove(String version) throws Exception {
        Optional<URI> uri = find(version).map(Repository::getURI);
        if (uri.isPresent()) {
            if (naming(uri.get()).isPresent()) {
                return;
            }
            try {
                features().removeRepository(uri.get(), false);
            } catch (
                    IllegalStateException required) { // also thrown for a requirement that has nothing to do with NGrid
                Map<String, Set<String>> others = features().listRequirements();
                others.values()
                        .forEach(region -> region.removeIf(requirement ->
                                requirement.startsWith("feature:ngrid") && requirement.contains("/[" + version + ",")));
                hide(List.of(uri.get()), others);
            }
        }
        KarService kars = service(KarService.class);
        if (kars.list().contains(Plan.karName(version))) {
            kars.uninstall(Plan.karName(version));
        }
    }

    /** The content of the access lists that a release ships, by file name. */
    Map<String, String> accessLists(URI release) throws Exception {
        Map<String, String> lists = new TreeMap<>();
        for (Feature feature : features().createRepository(release).getFeatures()) {
            for (ConfigFileInfo file : feature.getConfigurationFiles()) {
                String name = file.getFinalname().substring(file.getFinalname().lastIndexOf('/') + 1);
                if (name.contains(".acl.")) {
                    try (InputStream in = open(file.getLocation())) {
                        lists.put(name, new String(in.readAllBytes(), UTF_8));
                    }
                }
            }
        }
        return lists;
    }

    private static InputStream open(String location) throws IOException {
        return URI.create(location.strip()).toURL().openStream();
    }
}
