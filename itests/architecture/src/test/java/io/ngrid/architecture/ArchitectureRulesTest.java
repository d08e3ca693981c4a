package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import io.ngrid.architecture.planted.election.core.Impure;
import io.ngrid.architecture.planted.election.core.Pure;
import io.ngrid.architecture.planted.replication.core.Stray;
import io.ngrid.architecture.planted.testing.parts.Entry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bundles obey the architecture rules, and each rule detects a deliberate violation. */
class ArchitectureRulesTest {
    private static final JavaClasses BUNDLES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/io/ngrid/testkit/"))
            .withImportOption(location -> !location.contains("/io/ngrid/testlog/"))
            .withImportOption(location -> !location.contains("/io/ngrid/jms/shaded/"))
            .importPackages("io.ngrid");
    private static final ArchitectureRules RULES = new ArchitectureRules("io.ngrid");

    private static final String PLANTED_BASE = "io.ngrid.architecture.planted";
    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages(PLANTED_BASE);
    private static final ArchitectureRules PLANTED_RULES = new ArchitectureRules(PLANTED_BASE);

    @ParameterizedTest
    @MethodSource("modules")
    void bundleHasOnlyAllowedDependencies(String module) {
        RULES.visibility(module).check(BUNDLES);
    }

    @ParameterizedTest
    @MethodSource("modules")
    void detectsForbiddenBundleDependency(String module) {
        assertThat(violations(PLANTED_RULES.visibility(module), PLANTED))
                .isNotEmpty()
                .allSatisfy(violation -> assertThat(violation).contains(PLANTED_BASE + "." + module));
    }

    /** Most examples are separate projects, whose classes the other rules do not see. */
    @Test
    void noExampleUsesTheRuntime() {
        assertThat(Manual.files("bundles/examples/.*\\.(java|xml|bnd|bndrun)"))
                .isNotEmpty()
                .noneMatch(file -> Manual.read(file).matches("(?s).*ngrid[.-]runtime.*"));
    }

    @ParameterizedTest
    @MethodSource("cores")
    void coreDependsOnlyOnApiAndSpi(String core) {
        RULES.coreVisibility(core).check(BUNDLES);
    }

    @Test
    void detectsCoreDependingOnItsComponent() {
        assertThat(violations(PLANTED_RULES.coreVisibility("replication.core"), PLANTED))
                .singleElement()
                .asString()
                .contains(Stray.class.getName());
    }

    @Test
    void detectsDependencyBetweenCores() {
        assertThat(violations(PLANTED_RULES.coreVisibility("election.core"), PLANTED))
                .singleElement()
                .asString()
                .contains(io.ngrid.architecture.planted.election.core.Stray.class.getName());
    }

    /** A module that is missing from the table would not be checked. */
    @Test
    void installerNeedsNoOtherPackage() {
        RULES.independentInstaller().check(BUNDLES);
    }

    @Test
    void managementNeedsOsgiOnlyInTwoPackages() {
        RULES.managementWithoutOsgi().check(BUNDLES);
    }

    @Test
    void everyClassBelongsToAModule() {
        assertThat(BUNDLES)
                .map(JavaClass::getPackageName)
                .allSatisfy(name -> assertThat(ArchitectureRules.VISIBLE).containsKey(name.split("\\.", 4)[2]));
        assertThat(BUNDLES.stream().map(type -> type.getPackageName().split("\\.", 4)[2]))
                .containsAll(ArchitectureRules.VISIBLE.keySet());
    }

    @ParameterizedTest
    @MethodSource("cores")
    void coreIsPure(String core) {
        RULES.purity(core).check(BUNDLES);
    }

    @ParameterizedTest
    @MethodSource("impureClasses")
    void impureCoreIsCaught(Class<?> impure) {
        JavaClasses one = new ClassFileImporter().importClasses(impure);

        assertThat(violations(PLANTED_RULES.purity("election.core"), one)).isNotEmpty();
    }

    @Test
    void impureCoreOfReplicationIsCaught() {
        assertThat(violations(PLANTED_RULES.purity("replication.core"), PLANTED))
                .singleElement()
                .asString()
                .contains(Stray.class.getName());
    }

    @ParameterizedTest
    @MethodSource("modulesExceptApi")
    void packagesAreAcyclic(String module) {
        RULES.acyclicPackages(module).check(BUNDLES);
    }

    @Test
    void detectsCycleBetweenPackageAndSubpackage() {
        assertThat(violations(PLANTED_RULES.acyclicPackages("replication"), PLANTED))
                .singleElement()
                .asString()
                .contains("Cycle detected", Stray.class.getName());
    }

    @Test
    void theWorkersCoreIsPure() {
        RULES.purity("runtime.worker.core").check(BUNDLES);
    }

    @Test
    void stateMachinesArePure() {
        RULES.stateMachinePurity().check(BUNDLES);
        RULES.heldEntryPurity().check(BUNDLES);
    }

    @Test
    void impureStateMachineIsCaught() {
        assertThat(violations(PLANTED_RULES.stateMachinePurity(), PLANTED))
                .anySatisfy(violation -> assertThat(violation).contains("currentTimeMillis"))
                .anySatisfy(violation -> assertThat(violation).contains("File"))
                .noneSatisfy(violation -> assertThat(violation).contains("DataInput.readLong"));
    }

    @Test
    void elementStorageIsHidden() {
        RULES.hiddenElementStorage().check(BUNDLES);
    }

    @Test
    void detectsExposedElementStorage() {
        assertThat(violations(PLANTED_RULES.hiddenElementStorage(), PLANTED))
                .satisfiesExactlyInAnyOrder(
                        violation -> assertThat(violation).contains("ExposedQueue.records()"),
                        violation -> assertThat(violation).contains("ExposedQueue.trees()"),
                        violation -> assertThat(violation).contains("ExposedQueue.replace("),
                        violation -> assertThat(violation).contains("ExposedQueue.bySequence()"),
                        violation -> assertThat(violation).contains("ExposedQueue.keys()"),
                        violation -> assertThat(violation).contains("ExposedQueue.index()"),
                        violation -> assertThat(violation).contains("ExposedQueue.times"),
                        violation -> assertThat(violation).contains("ExposedQueue$Log", "Iterable"));
    }

    @Test
    void onlyTheStateMachineChangesQueues() {
        RULES.readOnlyQueues().check(BUNDLES);
    }

    @Test
    void detectsQueueStateOutsideTheStateMachine() {
        assertThat(violations(PLANTED_RULES.readOnlyQueues(), PLANTED))
                .singleElement()
                .asString()
                .contains("QueueWriter");
    }

    @Test
    void sealedTypesAreDispatchedExhaustively() {
        RULES.exhaustiveDispatch().check(BUNDLES);
    }

    @Test
    void detectsDispatchThatWouldIgnoreANewSubtype() {
        assertThat(violations(PLANTED_RULES.exhaustiveDispatch(), PLANTED))
                .satisfiesExactlyInAnyOrder(
                        violation -> assertThat(violation).contains("Shapes.byChain has a chain"),
                        violation -> assertThat(violation).contains("Shapes.byDefault has a switch with a default"),
                        violation ->
                                assertThat(violation).contains("Shapes.byTotalPattern has a switch with a default"));
    }

    @Test
    void productUsesEveryClass() {
        RULES.connectedClasses().check(BUNDLES);
    }

    @Test
    void detectsUnusedClassAndClassesThatOnlyUseEachOther() {
        JavaClasses parts = new ClassFileImporter().importPackagesOf(Entry.class);

        assertThat(violations(PLANTED_RULES.connectedClasses(), parts))
                .satisfiesExactlyInAnyOrder(
                        violation -> assertThat(violation).contains("parts.OnlyTested "),
                        violation -> assertThat(violation).contains("parts.Ping "),
                        violation -> assertThat(violation).contains("parts.Pong "));
    }

    @Test
    void acceptsPureCore() {
        JavaClasses one = new ClassFileImporter().importClasses(Pure.class);

        PLANTED_RULES.purity("election.core").check(one);
    }

    private static List<String> violations(ArchRule rule, JavaClasses classes) {
        EvaluationResult result = rule.evaluate(classes);
        return result.getFailureReport().getDetails();
    }

    static Stream<String> modules() {
        return ArchitectureRules.VISIBLE.keySet().stream();
    }

    /** The API's static factories, such as {@code Codecs.kryo}, construct implementations in its subpackages. */
    static Stream<String> modulesExceptApi() {
        return modules().filter(module -> !module.equals("api"));
    }

    static Stream<String> cores() {
        return ArchitectureRules.CORES.stream();
    }

    static Stream<Class<?>> impureClasses() {
        return Stream.of(Impure.class.getDeclaredClasses());
    }
}
