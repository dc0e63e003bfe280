package dev.inlay.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The packages of the engines keep the levels that docs/architecture.md shows. */
@AnalyzeClasses(packages = "dev.inlay", importOptions = DoNotIncludeTests.class)
class LevelsTests {

    private static final String ENGINES = "dev.inlay.internal.";
    private static final Pattern NAME = Pattern.compile("`([a-z]+)`");

    @ArchTest
    static final ArchRule noPackagesFormACycle = slices().assignedFrom(new EnginePackages())
            .should()
            .beFreeOfCycles()
            .because("it must be possible to understand a package without those that use it");

    @ArchTest
    static final ArchRule onlyTheNetworkUsesItsLibraries = noClasses()
            .that()
            .resideInAPackage(ENGINES + ".")
            .and()
            .resideOutsideOfPackage(ENGINES + "network..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "(io\\.(grpc|netty|prometheus)|reactor\\.netty)\\..*|dev\\.inlay\\.protocol\\..*Grpc(\\$.*)?")
            .because("jobs, workflows and actors work without a network");

    @ArchTest
    static final ArchRule theDashboardWorksWithoutTheNetwork = noClasses()
            .that()
            .resideInAnyPackage("dev.inlay.dashboard..", "dev.inlay.spring.dashboard..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ENGINES + "network..", "io.grpc..", "io.netty..", "reactor.netty..");

    @ArchTest
    static void noPackageUsesOneOfAHigherLevel(JavaClasses classes) throws IOException {
        Map<String, Integer> rows = rowsOfTheTable();
        List<JavaClass> engines =
                classes.stream().filter(LevelsTests::isOfAnEngine).toList();

        assertThat(rows.keySet())
                .as("the packages in the table of levels")
                .hasSameElementsAs(engines.stream().map(LevelsTests::topPackage).toList());
        assertThat(engines.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> isOfAnEngine(use.getTargetClass()))
                        .filter(use -> rows.get(topPackage(use.getTargetClass()))
                                < rows.get(topPackage(use.getOriginClass()))))
                .isEmpty();
    }

    private static Map<String, Integer> rowsOfTheTable() throws IOException {
        List<String> table = Files.readAllLines(Path.of("../../docs/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| Level |"))
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        Map<String, Integer> rows = new HashMap<>();
        table.forEach(row -> NAME.matcher(row).results().forEach(name -> rows.put(name.group(1), table.indexOf(row))));
        return rows;
    }

    private static boolean isOfAnEngine(JavaClass type) {
        return type.getPackageName().startsWith(ENGINES);
    }

    private static String topPackage(JavaClass type) {
        return type.getPackageName().substring(ENGINES.length()).split("\\.", 2)[0];
    }

    /** The workflow engine counts as one package. */
    private record EnginePackages() implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return isOfAnEngine(type)
                    ? SliceIdentifier.of(topPackage(type).equals("workflow") ? "workflow" : type.getPackageName())
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the packages in " + ENGINES;
        }
    }
}
