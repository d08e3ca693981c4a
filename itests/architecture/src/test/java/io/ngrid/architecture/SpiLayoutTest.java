package io.ngrid.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The source directories of spi are compiled together, so the compiler does not check the dependencies between them. */
class SpiLayoutTest {
    private static final String SOURCES = "bundles/spi/src/main/";
    private static final JavaClasses SPI = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.ngrid.spi");

    @ParameterizedTest
    @CsvSource({"copied, contracts", "copied, shared", "contracts, shared"})
    void directoryDoesNotUse(String directory, String forbidden) {
        independence(directory, forbidden).check(SPI);
    }

    @Test
    void detectsDependency() {
        assertThat(independence("contracts", "copied").evaluate(SPI).hasViolation())
                .isTrue();
    }

    @Test
    void eachPackageIsInExactlyOneDirectory() {
        assertThat(Manual.files(SOURCES + "(?!(contracts|shared|copied)/).*\\.java"))
                .isEmpty();
        assertThat(Stream.of("contracts", "shared", "copied").flatMap(directory -> packages(directory).stream()))
                .doesNotHaveDuplicates();
    }

    @Test
    void bundlesEmbedExactlyTheCopiedPackages() {
        Pattern spiPackage = Pattern.compile("io\\.ngrid\\.spi[\\w.*]*");

        assertThat(Manual.files("bundles/.*/bnd\\.bnd").stream()
                        .flatMap(file -> Manual.read(file).replace("\\\n", "").lines())
                        .filter(line -> line.startsWith("-conditionalpackage"))
                        .flatMap(line -> spiPackage.matcher(line).results().map(MatchResult::group)))
                .hasSameElementsAs(packages("copied"));
    }

    private static ArchRule independence(String directory, String forbidden) {
        return noClasses()
                .that()
                .resideInAnyPackage(packages(directory).toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(forbidden).toArray(String[]::new));
    }

    private static Set<String> packages(String directory) {
        String root = SOURCES + directory + "/";
        return Manual.files(root + ".*\\.java").stream()
                .map(file ->
                        Manual.name(file.getParent()).substring(root.length()).replace('/', '.'))
                .collect(toSet());
    }
}
